package io.kay.text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.springframework.expression.ParseException;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.InlineList;
import org.springframework.expression.spel.ast.OpAnd;
import org.springframework.expression.spel.ast.OpEQ;
import org.springframework.expression.spel.ast.OpOr;
import org.springframework.expression.spel.ast.OperatorNot;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.standard.SpelExpressionParser;

import io.kay.api.Internal;
import io.kay.internal.row.FieldKind;
import io.kay.query.Condition;
import io.kay.query.FieldPath;
import io.kay.query.InvalidQueryException;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.QueryParts;
import io.kay.query.QuerySchema;
import io.kay.text.Tokens.Token;

/**
 * Reads conditions such as {@code speed < 3 and flow = JAMMED}, and orders such as {@code speed desc, plate}. Spring's
 * expression parser builds the tree of a condition; nothing is evaluated. Any thread.
 *
 * <p>That parser gets placeholders, and sees no character of the text. Enum constants may be written in any case; if
 * two differ only by case, one must be spelt exactly. Without the entry of a map, only {@code is null} and negations
 * such as {@code !=} hold for it. For a date or a time without a zone, {@code now} is in UTC.
 *
 * <p>A text is refused where it would silently match something else, or nothing:
 * <ul>
 * <li>{@code price in (19,99)}: write {@code 19.99} for one number, and {@code (19, 99)} for two.
 * <li>{@code price between 5 and 1}: the lower bound comes first.
 * <li>{@code =}, {@code in} or an element with a value that the field cannot hold, such as 1.5 for an {@code int}, or a
 *     text beyond the field's length.
 * <li>{@code is null} of a field that is not nullable, an alarm or an id: compare with its initial value, as in
 *     {@code note = ''}.
 * </ul>
 */
public final class QueryText {

    /** The most characters of a text. */
    public static final int MAX_LENGTH = 2000;

    /** The most parentheses inside each other. */
    public static final int MAX_DEPTH = 20;

    private static final SpelExpressionParser PARSER = new SpelExpressionParser();
    private static final Pattern KEY = Pattern.compile("\\s*+(" + Tokens.WORD + ")(?:[\\s,]++((?i)asc|desc)\\b)?\\s*+");
    private static final Pattern WHERE = Pattern.compile("(?i)\\s*+(where|select)(?![\\p{L}\\p{N}_$.])");
    private static final Pattern ORDER_BY = Pattern.compile("(?i)\\s*+(order)\\s++by\\b");

    private final QuerySchema schema;
    private final Tokens tokens;
    private final Spellings spellings;

    private QueryText(Query<?> query, String text) {
        requireShort(text);
        Slips.requirePlainSigns(text);
        refuseStart(WHERE, text, query.schema(),
                "Leave out 'where', and all before it; begin with the condition itself, as in speed < 3");
        this.schema = query.schema();
        this.tokens = new Tokens(text, MAX_DEPTH);
        this.spellings = new Spellings(query::now);
    }

    /**
     * {@return a query with one more condition} {@code now} is the time of this call by the clock of the query's
     * system, however often the query runs. So a query with {@code now} cannot be watched.
     *
     * <p>All domains, and all pages of a cursor or an export, get that instant. In a test it is the virtual time. At
     * the endpoint, a result that several requests share has the {@code now} of the request that started it, and each
     * picture of a stream has a new one.
     *
     * @param <A> the actor type
     * @param query any
     * @param text the condition; null or blank for none
     * @throws InvalidQueryException with the position, if the text is wrong
     */
    public static <A> Query<A> where(Query<A> query, @Nullable String text) {
        if (text == null || text.isBlank()) {
            return query;
        }
        QueryText reader = new QueryText(query, text);
        Query<A> narrowed = query.where(reader.condition());
        return reader.spellings.namesNow() ? QueryParts.namingNow(narrowed) : narrowed;
    }

    /**
     * {@return a condition with its times and enum constants written out} It means the same on any machine at any time.
     *
     * @param query gives the fields and the clock
     * @param text the condition
     * @throws InvalidQueryException with the position, if the text is wrong
     */
    @Internal
    public static String writtenOut(Query<?> query, String text) {
        QueryText reader = new QueryText(query, text);
        var _ = reader.condition();
        String written = reader.spellings.applyTo(text);
        if (written.length() > MAX_LENGTH) {
            throw new InvalidQueryException("With an instant for each now, the text has " + written.length()
                    + " characters; use at most " + MAX_LENGTH, null).at(text.length());
        }
        return written;
    }

    private <A> Condition<A> condition() {
        try {
            return condition(PARSER.parseRaw(tokens.skeleton()).getAST());
        } catch (ParseException e) {
            throw notAComparison(tokens.at(e.getPosition()));
        }
    }

    /**
     * {@return a query with more keys of its order}
     *
     * @param <A> the actor type
     * @param query any
     * @param text fields between commas, each with an optional {@code asc} or {@code desc}; null or blank for none
     * @throws InvalidQueryException with the position, if the text is wrong
     */
    public static <A> Query<A> orderBy(Query<A> query, @Nullable String text) {
        if (text == null || text.isBlank()) {
            return query;
        }
        requireShort(text);
        Slips.requirePlainSigns(text);
        refuseStart(ORDER_BY, text, query.schema(), "Leave out 'order by'; begin with the field, as in speed desc");
        Query<A> ordered = query;
        Matcher key = KEY.matcher(text);
        for (int at = 0; at <= text.length(); at = key.end() + 1) {
            if (!key.region(at, text.length()).lookingAt()) {
                throw new InvalidQueryException("Expected the name of a field to order by", null).at(at + 1);
            }
            String field = key.group(1);
            try {
                ordered = ordered.orderBy(new Ordering<>(field, "desc".equalsIgnoreCase(key.group(2))));
            } catch (InvalidQueryException e) {
                throw e.at(key.start(1) + 1);
            }
            if (key.end() < text.length() && text.charAt(key.end()) != ',') {
                throw new InvalidQueryException("Expected asc, desc or a comma after " + field, field)
                        .at(key.end() + 1);
            }
        }
        return ordered;
    }

    private static void requireShort(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new InvalidQueryException("The text has " + text.length() + " characters; use at most " + MAX_LENGTH,
                    null).at(MAX_LENGTH + 1);
        }
    }

    /** Refuses the word by which SQL begins a clause, unless a field has that name. */
    private static void refuseStart(Pattern word, String text, QuerySchema schema, String advice) {
        Matcher start = word.matcher(text);
        if (start.lookingAt() && !schema.has(start.group(1))) {
            throw new InvalidQueryException(advice, null).at(start.start(1) + 1);
        }
    }

    private <A> Condition<A> condition(SpelNode node) {
        return switch (node) {
            case OpAnd _ -> this.<A>condition(node.getChild(0)).and(condition(node.getChild(1)));
            case OpOr _ -> this.<A>condition(node.getChild(0)).or(condition(node.getChild(1)));
            case OperatorNot _ -> this.<A>condition(node.getChild(0)).not();
            case OpEQ _ -> comparison(node.getChild(0), token(node), node.getChild(1));
            default -> {
                Entry entry = Entry.of(schema, spellings, name(node));
                FieldPath field = entry == null ? field(node) : entry.values();
                if (field.kind() != FieldKind.BOOLEAN || field.isWhole()) {
                    throw token(node).wrong(field.name() + " is not a boolean; compare it by " + Tokens.OPERATORS,
                            field.name());
                }
                yield Condition.of(entry == null ? field.name() : entry.name(), Operator.IN, true);
            }
        };
    }

    private <A> Condition<A> comparison(SpelNode left, Token operator, SpelNode right) {
        if (left instanceof OperatorNot) { // as in SQL, "not" covers the whole comparison
            return this.<A>comparison(left.getChild(0), operator, right).not();
        }
        String word = operator.keyword();
        Entry entry = Entry.of(schema, spellings, name(left));
        Condition<A> condition;
        if (entry == null) {
            condition = comparison(field(left), word, right);
        } else if (word.matches("is(not)?|[=!]?=|<>") && entry.isNull(token(right))) {
            condition = entry.absent();
        } else {
            condition = entry.only(comparison(entry.values(), word, right));
        }
        return word.contains("not") || word.equals("!=") || word.equals("<>") ? condition.not() : condition;
    }

    /** Without the negation that the word may have. */
    private <A> Condition<A> comparison(FieldPath field, String word, SpelNode right) {
        Token value = right instanceof InlineList ? token(right) : spellings.of(field, token(right));
        return switch (word.replace("not", "")) {
            case "<" -> compare(field, Operator.LESS, value);
            case "<=" -> compare(field, Operator.AT_MOST, value);
            case ">" -> compare(field, Operator.GREATER, value);
            case ">=" -> compare(field, Operator.AT_LEAST, value);
            case "contains" -> field.part() == FieldPath.Part.COLLECTION ? member(field, value)
                    : compare(field, Operator.CONTAINS, value);
            case "like" -> compare(field, Operator.LIKE, value);
            case "ilike" -> compare(field, Operator.LIKE_IGNORING_CASE, value);
            case "startswith" -> checked(field, Operator.LIKE, value, Operator.escape(literal(field, value)) + "%");
            case "endswith" -> checked(field, Operator.LIKE, value, "%" + Operator.escape(literal(field, value)));
            case "between" -> several(field, Operator.BETWEEN, right);
            case "in" -> several(field, Operator.IN, right);
            default -> equality(field, word, value);
        };
    }

    private <A> Condition<A> several(FieldPath field, Operator operator, SpelNode list) {
        List<Token> values = IntStream.range(0, list.getChildCount())
                .mapToObj(i -> spellings.of(field, token(list.getChild(i))))
                .toList();
        values.forEach(value -> compare(field, Operator.IN, value)); // for the position of a wrong one
        Condition<A> condition = checked(field, operator, token(list), values.stream().map(Token::value).toArray());
        if (operator == Operator.IN) {
            PossibleValues.requireSeparate(field, values);
            values.forEach(value -> PossibleValues.requireStorable(field, value));
        } else if (condition instanceof Condition.Comparison<A> range) {
            PossibleValues.requireAscending(field, values.getFirst(), range.values());
        }
        return condition;
    }

    private <A> Condition<A> member(FieldPath collection, Token written) {
        FieldPath members = written.placed(() -> schema.members(collection));
        Token value = spellings.of(members, written);
        Condition<A> condition = compare(collection, Operator.CONTAINS, value);
        if (value.keyword().equals("null") || schema.has(value.text())) {
            var _ = literal(members, value);
        }
        PossibleValues.requireStorable(members, value);
        return condition;
    }

    private <A> Condition<A> equality(FieldPath field, String word, Token value) {
        if (!field.value().constants().contains(value.text())) {
            if (value.keyword().equals("null")) {
                Condition<A> isNull = checked(field, Operator.NULL, value);
                QuerySchema.whyNeverNull(field).ifPresent(why -> {
                    throw value.wrong(why, field.name());
                });
                return isNull;
            } else if (value.keyword().equals("empty") && word.startsWith("is")) {
                return checked(field, Operator.EMPTY, value);
            }
        }
        Condition<A> condition = compare(field, Operator.IN, value);
        PossibleValues.requireStorable(field, value);
        return condition;
    }

    private <A> Condition<A> compare(FieldPath field, Operator operator, Token value) {
        return checked(field, operator, value, literal(field, value));
    }

    /** A bare word could be meant as another field, or as a number, and would silently match nothing. */
    private static String literal(FieldPath field, Token value) {
        if (field.isText() && !value.isQuoted()) {
            throw value.wrong(field.name() + " is a text; put its value in quotes, such as 'pear'", field.name());
        }
        return value.value();
    }

    private <A> Condition<A> checked(FieldPath field, Operator operator, Token place, Object... values) {
        return place.placed(() -> schema.checked(Condition.of(field.name(), operator, values)));
    }

    private FieldPath field(SpelNode node) {
        Token name = name(node);
        return name.placed(() -> schema.path(name.text().replaceFirst("(?i)^size\\(", "size(")));
    }

    private Token name(SpelNode node) {
        Token name = token(node);
        if (!(node instanceof PropertyOrFieldReference) || name.isQuoted()) {
            throw notAComparison(name);
        }
        return name;
    }

    private Token token(SpelNode node) {
        return tokens.at(node.getStartPosition());
    }

    private static InvalidQueryException notAComparison(Token token) {
        return token.wrong("Expected a field, a comparison and a value, as in speed < 3", null);
    }
}
