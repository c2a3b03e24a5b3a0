package io.kay.imports.read;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.LimitExceededException;
import io.kay.internal.message.Decimals;

/**
 * Reads the numbers of one file, and never rounds. Most show their decimal sign: {@code 19,99}, {@code 1.234,5} and
 * {@code 1,234,567} have one meaning. {@code 1,234} has two, and needs the option or a format that has a usual sign.
 */
final class Numbers {

    static final char NO_SIGN = 0;

    private static final Pattern NUMBER = Pattern.compile("([-+]?)([\\d.,'\\u2019\\h]++)([eE][-+]?\\d++)?");
    private static final Pattern GROUPED = Pattern.compile("[1-9]\\d{0,2}([.,'\\u2019\\h])\\d{3}(?:\\1\\d{3})*+");
    private static final int LONG_DIGITS = 19;
    /** So many digits survive in any normal float, or double. */
    private static final int FLOAT_DIGITS = 6;
    private static final int DOUBLE_DIGITS = 15;

    private final char option;
    private char usual = NO_SIGN;
    /** The usual sign, once a number with two meanings was read by it. */
    private char assumed = NO_SIGN;
    private boolean showsPoint;
    private boolean showsComma;

    Numbers(@Nullable Character decimalSign) {
        option = decimalSign == null ? NO_SIGN : decimalSign;
    }

    /** Sets the decimal sign that the format of the next row has as a rule. */
    void usualSign(char sign) {
        usual = sign;
    }

    /** Stops a file in which one number was read by the usual sign and another shows the other sign, in any order. */
    void requireOneSign(long line) {
        if ((assumed == '.' && showsComma) || (assumed == ',' && showsPoint)) {
            throw new UnreadableFileException(line, "up to here, the file has numbers with a decimal "
                    + (assumed == '.' ? "comma, and others such as 1.234" : "point, and others such as 1,234")
                    + " that can be read in two ways", "set the option decimalSign, or write all numbers alike");
        }
    }

    /** The number as Java and JSON write it. */
    String plain(String text, boolean whole) {
        int end = text.length();
        int start = text.startsWith("-") ? 1 : 0;
        int mark = digitsEnd(text, start);
        if (mark > start && mark == end) {
            return text;
        }
        if (mark > start && isMark(text.charAt(mark)) && mark + 1 < end && digitsEnd(text, mark + 1) == end) {
            char found = text.charAt(mark);
            boolean twoMeanings = end - mark == 4 && mark - start <= 3 && text.charAt(start) != '0';
            if (signOf(found, twoMeanings, whole) == found) {
                return text.replace(',', '.');
            }
        }
        return ungrouped(withLeadingMinus(text), whole);
    }

    private static boolean isMark(char c) {
        return c == '.' || c == ',';
    }

    private static int digitsEnd(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            at++;
        }
        return at;
    }

    /** Accountants write (12.50) and 12.50-. */
    private static String withLeadingMinus(String text) {
        if (text.startsWith("(") && text.endsWith(")")) {
            return "-" + text.substring(1, text.length() - 1);
        }
        return text.endsWith("-") ? "-" + text.substring(0, text.length() - 1) : text.replace('\u2212', '-');
    }

    private String ungrouped(String text, boolean whole) {
        Matcher parts = NUMBER.matcher(text);
        if (!parts.matches()) {
            throw text.chars().anyMatch(Character::isDigit) ? notANumber(whole)
                    : new BadValue("is not a number", "write one, or name it in the option emptyWord if it means none");
        }
        String digits = parts.group(2);
        String exponent = parts.group(3) == null ? "" : parts.group(3);
        int last = Math.max(digits.lastIndexOf('.'), digits.lastIndexOf(','));
        int point = -1;
        if (last >= 0) {
            char found = digits.charAt(last);
            boolean repeated = digits.indexOf(found) < last;
            boolean grouped = exponent.isEmpty() && GROUPED.matcher(digits).matches();
            if (repeated && !grouped) {
                throw notANumber(whole);
            }
            point = digits.indexOf(signOf(repeated ? other(found) : found, grouped && !repeated, whole));
        }
        String integer = point < 0 ? digits : digits.substring(0, point);
        String fraction = point < 0 ? "" : digits.substring(point + 1);
        if (GROUPED.matcher(integer).matches()) {
            integer = integer.replaceAll("\\D", "");
        }
        String all = integer + fraction;
        if (all.isEmpty() || digitsEnd(all, 0) < all.length()) {
            throw notANumber(whole);
        }
        return parts.group(1) + (integer.isEmpty() ? "0" : integer) + (fraction.isEmpty() ? "" : "." + fraction)
                + exponent;
    }

    private static char other(char sign) {
        return sign == '.' ? ',' : '.';
    }

    private char signOf(char found, boolean twoMeanings, boolean whole) {
        if (option != NO_SIGN) {
            return option;
        }
        if (!twoMeanings) {
            showsPoint |= found == '.';
            showsComma |= found == ',';
        } else if (found == usual && !whole) {
            assumed = found;
        } else {
            throw new BadValue("is ambiguous: its " + (found == '.' ? "point" : "comma")
                    + " may be a decimal sign or a thousands separator", "set the option decimalSign");
        }
        return found;
    }

    private BadValue notANumber(boolean whole) {
        String way = "write it as 1234" + (whole ? "" : (option == NO_SIGN ? '.' : option) + "5") + ", without a unit";
        return option == NO_SIGN ? new BadValue("is not a number", way)
                : new BadValue("is not a number with the decimal sign '" + option + "'",
                        way + ", or change the option decimalSign");
    }

    static long whole(String plain, long least, long greatest) {
        int start = plain.startsWith("-") ? 1 : 0;
        boolean small = plain.length() < LONG_DIGITS && digitsEnd(plain, start) == plain.length();
        long value = small ? Long.parseLong(plain) : exactLong(decimal(plain), least, greatest);
        if (value < least || value > greatest) {
            throw outside(least, greatest);
        }
        return value;
    }

    private static long exactLong(BigDecimal number, long least, long greatest) {
        if (number.precision() - number.scale() > LONG_DIGITS) {
            throw outside(least, greatest);
        }
        if (number.scale() < 0) {
            throw rounded();
        }
        if (number.stripTrailingZeros().scale() > 0) {
            throw new BadValue("is not a whole number", "round it, or declare the component as BigDecimal");
        }
        try {
            return number.longValueExact();
        } catch (ArithmeticException _) {
            throw outside(least, greatest);
        }
    }

    static BadValue rounded() {
        return new BadValue("has an exponent in place of its last digits, as when a spreadsheet rounds a long number",
                "write all digits: format the column as text before you fill it");
    }

    private static BadValue outside(long least, long greatest) {
        return new BadValue("does not fit: the component holds " + least + " to " + greatest,
                "correct it, or declare a wider type");
    }

    static BigDecimal decimal(String plain) {
        try {
            BigDecimal number = new BigDecimal(plain);
            Decimals.bound(number, "");
            return number;
        } catch (NumberFormatException | LimitExceededException _) {
            throw new BadValue("has more than 616 digits, or an exponent beyond 32,767", "round it");
        }
    }

    /** The nearest double, or float, provided that it has all the digits that are written. */
    static double binary(String plain, boolean single) {
        double value = single ? Float.parseFloat(plain) : Double.parseDouble(plain);
        boolean normal = Double.isFinite(value) && Math.abs(value) >= (single ? Float.MIN_NORMAL : Double.MIN_NORMAL);
        if (normal && plain.length() <= (single ? FLOAT_DIGITS : DOUBLE_DIGITS)) {
            return value;
        }
        BigDecimal written = decimal(plain).stripTrailingZeros();
        if (Double.isInfinite(value) || (!prints(value, single, written) && !roundsTo(value, written))) {
            throw new BadValue(
                    (Double.isInfinite(value) ? "does not fit into a " : "would lose digits as a ")
                            + (single ? "float" : "double"),
                    "round it, or declare the component as BigDecimal");
        }
        return value;
    }

    private static boolean prints(double value, boolean single, BigDecimal written) {
        return written.compareTo(single ? new BigDecimal(Float.toString((float) value))
                : BigDecimal.valueOf(value)) == 0;
    }

    /** C's %.17g writes the double 0.1 as 0.10000000000000001. */
    private static boolean roundsTo(double value, BigDecimal written) {
        return written.compareTo(
                new BigDecimal(value).round(new MathContext(written.precision(), RoundingMode.HALF_EVEN))) == 0;
    }
}
