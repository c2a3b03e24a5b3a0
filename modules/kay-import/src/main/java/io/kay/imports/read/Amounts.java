package io.kay.imports.read;

import java.util.regex.Pattern;

/** Reads the numbers of one component, which may have a currency sign as long as it is always the same. */
final class Amounts {

    /** Without the cent, which is a hundredth of what the component is likely to count. */
    private static final String SIGN = "[\\p{Sc}&&[^\\u00A2\\uFFE0]]";
    private static final String FIGURE = "[-+\\u2212(]?+[\\d.,'\\u2019\\h]++[-)]?+\\h*+";
    private static final Pattern AMOUNT =
            Pattern.compile("[-+\\u2212(]?+" + SIGN + "\\h*+" + FIGURE + "|" + FIGURE + SIGN
                    + "\\)?");

    private final Numbers numbers;
    private char currency;

    Amounts(Numbers numbers) {
        this.numbers = numbers;
    }

    static boolean isAmount(String text) {
        return AMOUNT.matcher(text).matches();
    }

    /** The number as Java and JSON write it. */
    String plain(String text, boolean whole) {
        int at = 0;
        while (at < text.length() && Character.getType(text.charAt(at)) != Character.CURRENCY_SYMBOL) {
            at++;
        }
        if (at == text.length() || !isAmount(text)) {
            return numbers.plain(text, whole);
        }
        if (currency != 0 && currency != text.charAt(at)) {
            throw new BadValue("has another currency sign than an earlier value of its column",
                    "convert it, or move the currencies into a column of their own");
        }
        currency = text.charAt(at);
        // Money seldom has three decimals, so the usual sign of the format does not settle 1.234, as for a whole number.
        return numbers.plain(Names.trim(text.substring(0, at)) + Names.trim(text.substring(at + 1)), true);
    }
}
