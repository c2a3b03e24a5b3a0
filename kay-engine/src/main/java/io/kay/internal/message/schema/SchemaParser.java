package io.kay.internal.message.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.kay.SnapshotException;
import io.kay.internal.row.FieldKind;

/**
 * Parses the schema of a codec.
 *
 * <pre>
 * schema    = (word | word "&lt;" schema "&gt;" | record | "{" word, … "}" | "[" schema "]" | "[" schema ": " schema "]") ["?"]
 * record    = [class] "(" component, … ")"
 * component = name {"|" former name} " " schema
 * </pre>
 *
 * <p>Files contain neither classes nor former names; only the running build knows those.
 */
public final class SchemaParser {

    private static final Map<String, Schema> OF_LOADED = new ConcurrentHashMap<>();

    private final String text;
    private final List<Schema.Composite> enclosing = new ArrayList<>();
    private int at;

    private SchemaParser(String text) {
        this.text = text;
    }

    /** Parses a text, and throws a {@link SnapshotException} if it is no schema. */
    public static Schema parse(String text) {
        SchemaParser parser = new SchemaParser(text);
        Schema schema = parser.schema();
        parser.require(parser.at == text.length());
        return schema;
    }

    /** As {@link #parse}, but keeps the result: for the few schemas that are needed for each message or row. */
    static Schema ofLoaded(String text) {
        return OF_LOADED.computeIfAbsent(text, SchemaParser::parse);
    }

    private Schema schema() {
        Schema schema = take("{") ? enumeration() : take("[") ? collection() : named(word());
        return take("?") ? new Schema.Option(schema) : schema;
    }

    private Schema enumeration() {
        List<String> constants = words(", ");
        require(take("}"));
        return new Schema.Enumeration(constants);
    }

    private Schema collection() {
        Schema first = schema();
        Schema collection = take(": ") ? new Schema.Mapping(first, schema()) : new Schema.Sequence(first);
        require(take("]"));
        return collection;
    }

    private Schema named(String word) {
        if (take("(")) {
            return composite(word);
        }
        require(!word.isEmpty());
        if (take("<")) {
            Schema stored = schema();
            require(take(">"));
            return new Schema.Named(word, stored);
        }
        return switch (word) {
            case "boolean", "byte", "short", "char", "int", "long", "float", "double", "id", "instant", "duration",
                    "local_date", "uuid", "answer" ->
                new Schema.Fixed(FieldKind.valueOf(word.toUpperCase(Locale.ROOT)));
            case "text" -> new Schema.Text();
            case "decimal" -> new Schema.Decimal();
            default -> new Schema.Recursion(word, List.copyOf(enclosing));
        };
    }

    private Schema composite(String name) {
        Schema.Composite composite = new Schema.Composite(name, new ArrayList<>());
        enclosing.add(composite);
        while (!take(")")) {
            require(composite.components().isEmpty() || take(", "));
            List<String> names = words("|");
            require(take(" "));
            composite.components()
                    .add(new Schema.Component(names.getFirst(), names.subList(1, names.size()), schema()));
        }
        enclosing.removeLast();
        return composite;
    }

    private List<String> words(String separator) {
        List<String> words = new ArrayList<>();
        do {
            words.add(word());
        } while (take(separator));
        return words;
    }

    private String word() {
        int start = at;
        while (at < text.length() && Character.isJavaIdentifierPart(text.codePointAt(at))) {
            at = text.offsetByCodePoints(at, 1);
        }
        return text.substring(start, at);
    }

    private boolean take(String expected) {
        boolean found = text.startsWith(expected, at);
        at += found ? expected.length() : 0;
        return found;
    }

    private void require(boolean wellFormed) {
        if (!wellFormed) {
            throw new SnapshotException("the schema " + text + " cannot be read at index " + at);
        }
    }
}
