package io.kay.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.query.InvalidQueryException;

/**
 * The words of a condition, and its skeleton in the syntax of Spring's expression language. The skeleton has no
 * character of the text: {@code price < 9.99 and not sold} becomes {@code v == v and ! v}. So it can name no class or
 * method, no field's name is a keyword, and numbers stay exact.
 */
final class Tokens {

    static final String WORD = "(?i:size)\\([\\p{L}\\p{N}_$.]++\\)|[\\p{L}\\p{N}_$.:+-]++";
    static final String OPERATORS = "=, !=, <, <=, >, >=, in, between, contains, starts with, ends with, like, ilike,"
            + " is null or is empty";

    private static final String QUOTED = "(?:'[^']*+')++|(?:\"[^\"]*+\")++";
    private static final Pattern OPERAND = Pattern.compile(QUOTED + "|" + WORD);
    /** The groups are the map, the key, and the component with its dot. */
    static final Pattern ENTRY = Pattern.compile("([\\p{L}\\p{N}_$.]++)\\s*+\\[\\s*+(" + QUOTED + "|" + WORD
            + ")\\s*+]((?:\\.[\\p{L}\\p{N}_$.]*+)?+)");
    private static final Pattern KEY = Pattern.compile("(?s)\\s*+\\[.*]");
    private static final Pattern NOT = Pattern.compile("(?i)!|not(?=[\\s(])");
    private static final Pattern AND = Pattern.compile("(?i)&&|and\\b");
    private static final Pattern OR = Pattern.compile("(?i)\\|\\||or\\b");
    private static final Pattern COMPARISON = Pattern.compile("(?i)[<>!=]=|<>|[<>=]|(?:is(?:\\s+not)?"
            + "|(?:not\\s+)?(?:in|between|contains|i?like|starts\\s*with|ends\\s*with))\\b");

    /** A part of the text, and the number of its first character, from 1. */
    record Token(String text, int position) {

        boolean isQuoted() {
            return text.startsWith("'") || text.startsWith("\"");
        }

        String value() {
            String quote = text.substring(0, 1);
            return isQuoted() ? text.substring(1, text.length() - 1).replace(quote + quote, quote) : text;
        }

        String keyword() {
            return text.toLowerCase(Locale.ROOT).replaceAll("\\s", "");
        }

        /** Another spelling at the same place. */
        Token spelt(String other) {
            return new Token(other, position);
        }

        /** Gives a mistake that the schema finds the place of this token. */
        <T> T placed(Supplier<T> check) {
            try {
                return check.get();
            } catch (InvalidQueryException e) {
                throw e.at(position);
            }
        }

        InvalidQueryException wrong(String message, @Nullable String field) {
            return new InvalidQueryException(message, field).at(position);
        }
    }

    private final String text;
    private final StringBuilder skeleton = new StringBuilder();
    private final NavigableMap<Integer, Token> byPlaceInSkeleton = new TreeMap<>();
    /** What closes each open parenthesis in the skeleton. */
    private final Deque<String> open = new ArrayDeque<>();
    private Token last = new Token("", 1);
    private int at;

    /** The field of the comparison that is being read, if its operator has been read. */
    private @Nullable String field;
    private String operator = "";
    private int negations;

    Tokens(String text, int maxDepth) {
        this.text = text;
        boolean afterOperand = false;
        while (skipSpace()) {
            afterOperand = afterOperand ? readOperator() : readOperand();
            if (open.size() > maxDepth || negations > maxDepth) {
                throw last.wrong("The condition is nested more than " + maxDepth + " deep; nest it less", null);
            }
        }
        if (!afterOperand) {
            throw missingOperand();
        }
        if (!open.isEmpty()) {
            throw wrong("A parenthesis is still open; add )");
        }
    }

    String skeleton() {
        return skeleton.toString();
    }

    /** The token behind a place in the skeleton. */
    Token at(int place) {
        return byPlaceInSkeleton.floorEntry(Math.max(0, place)).getValue();
    }

    /** Returns whether an operand is complete. */
    private boolean readOperand() {
        if (field == null && take(NOT, "!")) {
            negations++;
            return false;
        }
        boolean list = operator.endsWith("in");
        boolean range = operator.endsWith("between");
        operator = "";
        negations = 0;
        if (range) {
            if (!(takeValue("{v") && take(AND, ",") && takeValue("v}"))) {
                throw wrong(Objects.requireNonNullElse(Slips.afterComparison(text.substring(at)),
                        "Expected two bounds, as in " + field + " between 1 and 5"));
            }
        } else if ((list || field == null) && take('(', list ? "{" : "(")) {
            open.push(list ? "}" : ")");
            return list && skipSpace() && text.charAt(at) == ')';
        } else if (list) {
            throw wrong("Expected values in parentheses, as in " + field + " in (1, 2)");
        } else if (!(field == null ? take(ENTRY, "v") || take(OPERAND, "v") : takeValue("v"))) {
            throw missingOperand();
        }
        return true;
    }

    private boolean takeValue(String symbol) {
        if (!take(RelativeTime.SPACED, symbol)) {
            return take(OPERAND, symbol);
        }
        var _ = RelativeTime.offset(last, field); // what follows a wrong amount would hide the cause
        return true;
    }

    /** Returns whether an operand is still complete. */
    private boolean readOperator() {
        Token before = last;
        if (field != null && RelativeTime.lacksSign(before, text.substring(at))) {
            throw wrong("Expected + or - after now, as in now + 15m; in a URL, write + as %2B");
        }
        if (!open.isEmpty() && take(')', open.getFirst())) {
            open.pop();
            return true;
        } else if ("}".equals(open.peek())) {
            if (!take(',', ",")) {
                throw wrong("Expected a comma or ) in the values of " + field);
            }
        } else if (take(AND, "and") || take(OR, "or")) {
            field = null;
        } else if (field != null) {
            throw wrong(Objects.requireNonNullElse(Slips.afterComparison(text.substring(at)),
                    "Expected 'and', 'or' or the end after the comparison of " + field));
        } else {
            field = before.isQuoted() ? "a field" : KEY.matcher(before.text()).replaceFirst("[…]");
            if (!take(COMPARISON, "==")) {
                throw wrong(Objects.requireNonNullElse(Slips.afterComparison(text.substring(at)),
                        "Expected a comparison after " + field + "; use " + OPERATORS));
            }
            operator = last.keyword();
        }
        return false;
    }

    private InvalidQueryException missingOperand() {
        if (text.startsWith("'", at) || text.startsWith("\"", at)) {
            return wrong("A text does not end; close its quote, and write a quote inside it twice");
        }
        return wrong(field == null ? "Expected the name of a field, 'not' or ("
                : "Expected a value for " + field + ", such as 3, OPEN or 'pear'");
    }

    private InvalidQueryException wrong(String message) {
        return new InvalidQueryException(message, field).at(at + 1);
    }

    private boolean skipSpace() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return at < text.length();
    }

    private boolean take(Pattern pattern, String symbol) {
        Matcher matcher = pattern.matcher(text);
        return skipSpace() && matcher.region(at, text.length()).lookingAt() && add(matcher.end(), symbol);
    }

    private boolean take(char sign, String symbol) {
        return text.charAt(at) == sign && add(at + 1, symbol);
    }

    private boolean add(int end, String symbol) {
        last = new Token(text.substring(at, end), at + 1);
        byPlaceInSkeleton.put(skeleton.length(), last);
        skeleton.append(symbol).append(' ');
        at = end;
        return true;
    }
}
