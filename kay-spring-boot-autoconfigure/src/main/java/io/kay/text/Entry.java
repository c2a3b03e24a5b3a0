package io.kay.text;

import java.util.List;
import java.util.regex.Matcher;

import org.jspecify.annotations.Nullable;

import io.kay.query.Condition;
import io.kay.query.Condition.AllOf;
import io.kay.query.Condition.AnyOf;
import io.kay.query.Condition.Comparison;
import io.kay.query.Condition.Not;
import io.kay.query.FieldPath;
import io.kay.query.Operator;
import io.kay.query.QuerySchema;
import io.kay.text.Tokens.Token;

/**
 * One entry of a map, such as {@code stock['pear']} or {@code lines[17].count}. A comparison is first checked as one
 * of all the map's values, so that no message repeats the key.
 *
 * @param component empty, or with its dot
 * @param place the token of the whole name
 */
record Entry(QuerySchema schema, FieldPath keys, String key, String component, Token place) {

    /** Null if the name has no brackets. */
    static @Nullable Entry of(QuerySchema schema, Spellings spellings, Token name) {
        Matcher parts = Tokens.ENTRY.matcher(name.text());
        if (!parts.matches()) {
            return null;
        }
        FieldPath keys = name.placed(() -> schema.keys(parts.group(1)));
        Token key = spellings.of(keys, new Token(parts.group(2), name.position() + parts.start(2)));
        if (keys.isText() && !key.isQuoted()) {
            String map = keys.stored().name();
            throw key.wrong("The keys of " + map + " are texts; put this one in quotes, as in " + map + "['pear']",
                    map);
        }
        var _ = key.placed(() -> schema.checked(Condition.of(keys.name(), Operator.IN, key.value())));
        PossibleValues.requireStorable(keys, key);
        return new Entry(schema, keys, key.value(), parts.group(3), name);
    }

    FieldPath values() {
        return place.placed(() -> schema.values(keys.stored(), component));
    }

    /** As the schema reads it. */
    String name() {
        return keys.stored().name() + "['" + key.replace("'", "''") + "']" + component;
    }

    /** Whether a value is the word null, rather than a constant of that name. */
    boolean isNull(Token value) {
        return value.keyword().equals("null")
                && (isWholeRecord() || values().value().constants().stream().noneMatch("null"::equalsIgnoreCase));
    }

    private boolean isWholeRecord() {
        return component.isEmpty() && !keys.stored().holdsPlainValues();
    }

    /** The map has no such entry, or its value is absent or the id of nobody. */
    <A> Condition<A> absent() {
        Condition<A> absent = Condition.<A>of(keys.name(), Operator.IN, key).not();
        boolean mayBeNull = isWholeRecord() ? schema.unlisted().contains(keys.stored().name() + ".value")
                : QuerySchema.whyNeverNull(values()).isEmpty();
        return mayBeNull ? absent.or(Condition.of(name(), Operator.NULL)) : absent;
    }

    /** Narrows a condition on any of the values to this entry. */
    <A> Condition<A> only(Condition<A> any) {
        return switch (any) {
            case Comparison<A> one -> new Comparison<>(name(), one.operator(), one.values());
            case AnyOf<A> some -> new AnyOf<>(only(some.parts()));
            case AllOf<A> all -> new AllOf<>(only(all.parts()));
            case Not<A> not -> only(not.part()).not();
        };
    }

    private <A> List<Condition<A>> only(List<Condition<A>> parts) {
        return parts.stream().map(this::only).toList();
    }
}
