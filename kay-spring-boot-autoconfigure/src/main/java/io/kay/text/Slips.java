package io.kay.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.query.InvalidQueryException;

/** Names the causes of mistakes that come from word processors, from SQL and from other ways to write numbers. */
final class Slips {

    private static final Pattern QUOTED_OR_SIGN = Pattern.compile("'[^']*+'|\"[^\"]*+\"|[^\\p{Alnum}\\s]");
    private static final Pattern CLAUSE = Pattern.compile("(?i)(order\\s+by|group\\s+by|limit|offset)\\b");
    private static final Pattern ESCAPE = Pattern.compile("(?i)escape\\b");
    private static final Pattern TIME = Pattern.compile("\\d\\d:\\d\\d");
    private static final Pattern COMMA_AND_DIGIT = Pattern.compile(",\\d");

    static final String NUMBERS = "write a number with a decimal point and without groups, as in 19.99 or 1500";

    private Slips() {}

    /** Refuses the first character outside quotes that looks right and is not. */
    static void requirePlainSigns(String text) {
        Matcher part = QUOTED_OR_SIGN.matcher(text);
        while (part.find()) {
            String cause = ofSign(text.codePointAt(part.start()));
            if (cause != null) {
                throw new InvalidQueryException(cause, null).at(part.start() + 1);
            }
        }
    }

    private static @Nullable String ofSign(int sign) {
        if ("‘’‚‛“”„‟«»‹›´′″".indexOf(sign) >= 0) {
            return "This is a curly (typographic) quote; use straight quotes, as in 'pear'";
        } else if ("−–—‐‑".indexOf(sign) >= 0) {
            return "This is a typographic dash or minus; use the hyphen -";
        } else if ("≤≥≠".indexOf(sign) >= 0) {
            return "This is a mathematical sign; use <=, >= or !=";
        } else if (sign == '`') {
            return "This is a backtick; write a field without quotes, and a text as 'pear'";
        } else if (sign == ';') {
            return "A semicolon (;) neither ends nor joins anything here; remove it";
        } else if (Character.isSpaceChar(sign) && !Character.isWhitespace(sign)) {
            return "This is a no-break space (U+%04X); use an ordinary space".formatted(sign);
        } else if (Character.getType(sign) == Character.FORMAT) {
            return "This is an invisible character (U+%04X); remove it".formatted(sign);
        }
        return null;
    }

    /** Why the rest of a text cannot follow a whole comparison; null if no cause is known. */
    static @Nullable String afterComparison(String rest) {
        if (COMMA_AND_DIGIT.matcher(rest).lookingAt()) {
            return "A comma cannot be part of a number; " + NUMBERS + ", and several values as in (1, 2)";
        } else if (CLAUSE.matcher(rest).lookingAt()) {
            return "A condition has no order by, group by, limit or offset; give these apart from it";
        } else if (ESCAPE.matcher(rest).lookingAt()) {
            return "A pattern has no escape clause; the backslash always escapes, as in like '100\\%'";
        } else if (rest.startsWith("[")) {
            return "An entry of a map stands before the comparison, with one key in brackets, as in stock['pear'] > 3";
        } else if (TIME.matcher(rest).lookingAt()) {
            return "An instant has no space; write it with T and its zone, as in 2030-01-31T12:00:00Z";
        }
        return null;
    }
}
