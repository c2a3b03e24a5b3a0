package io.kay.text;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.text.Tokens.Token;

/** Reads times such as {@code now}, {@code now - 1h} and {@code now + 1h30m}. */
final class RelativeTime {

    /** An amount takes all that may be meant as one, so that a wrong unit is reported as such. */
    private static final String AMOUNT = "(?:[\\p{L}\\p{N}.:]++(?:\\s++(?!(?i:and|or)\\b)(?=[\\p{L}\\p{N}]))?+)*+";

    /** The forms that are more than one word. None of them can be a constant or a number. */
    static final Pattern SPACED = Pattern
            .compile("(?i:now)(?=\\(\\)|\\s++[+-]|[+-]\\s|[+-][\\p{Alnum}]++\\s++[+-])(?:\\(\\))?+(?:\\s*+[+-]\\s*+"
                    + AMOUNT + ")*+");

    private static final Pattern NOW = Pattern.compile("(?i)now(?:\\(\\))?+\\s*+(?=[+-]|$)");
    private static final Pattern TERM = Pattern.compile("([+-])\\s*+([^+-]*+)");
    private static final Pattern PART = Pattern.compile("(\\d{1,15})\\s*+(\\p{L}++)\\s*+");
    private static final Map<String, Duration> UNITS = Map.of("ms", Duration.ofMillis(1), "s", Duration.ofSeconds(1),
            "m", Duration.ofMinutes(1), "min", Duration.ofMinutes(1), "h", Duration.ofHours(1), "d",
            Duration.ofDays(1), "w", Duration.ofDays(7));
    private static final int MAX_YEARS = 1000;
    private static final Duration MAX = Duration.ofDays(366L * MAX_YEARS);

    private RelativeTime() {}

    static boolean isOne(Token value) {
        return NOW.matcher(value.value()).lookingAt();
    }

    /** A server reads the + in a URL as a space. */
    static boolean lacksSign(Token value, String rest) {
        return value.keyword().equals("now") && Character.isDigit(rest.charAt(0));
    }

    /** How long after now it is. */
    static Duration offset(Token value, @Nullable String field) {
        Duration sum = Duration.ZERO;
        Matcher term = TERM.matcher(value.text().substring(0, value.text().length() - (value.isQuoted() ? 1 : 0)));
        while (term.find()) {
            Token amount = new Token(term.group(2).strip(), value.position() + term.start(2));
            Duration length = length(amount, field);
            if (length.compareTo(MAX) > 0) {
                throw amount.wrong("This is too far from now; use at most " + MAX_YEARS + " years", field);
            }
            sum = term.group(1).equals("-") ? sum.minus(length) : sum.plus(length);
        }
        return sum;
    }

    private static Duration length(Token amount, @Nullable String field) {
        try {
            return Duration.parse(amount.text());
        } catch (DateTimeParseException _) {
            return inUnits(amount, field);
        }
    }

    private static Duration inUnits(Token amount, @Nullable String field) {
        Duration sum = Duration.ZERO;
        Matcher part = PART.matcher(amount.text());
        int at = 0;
        do {
            boolean found = part.region(at, amount.text().length()).lookingAt();
            // To some, M means months.
            Duration unit = found && !part.group(2).equals("M") ? UNITS.get(part.group(2).toLowerCase(Locale.ROOT))
                    : null;
            if (unit == null) {
                throw amount.wrong("Expected a whole number and one of the units ms, s, m (minutes), h, d or w, as in"
                        + " now - 1h or now + 1h30m; write months and years as days", field);
            }
            sum = sum.plus(unit.multipliedBy(Math.min(Long.parseLong(part.group(1)), MAX.dividedBy(unit) + 1)));
            at = part.end();
        } while (at < amount.text().length());
        return sum;
    }
}
