package io.kay.imports.read;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** A JSON value as it is written: a number keeps its digits, and an object keeps a name that occurs twice. */
sealed interface Json {

    /** A string. */
    record Text(String text) implements Json {}

    /** A number. */
    record Digits(String text) implements Json {}

    /** An array. */
    record Elements(List<Json> values) implements Json {}

    /** An object. */
    record Members(List<String> names, List<Json> values) implements Json {}

    /** The literals. */
    enum Literal implements Json {
        TRUE, FALSE, NULL
    }

    /** Reads one value, which must be all of the text. */
    static Json parse(String text) {
        try (JsonParser parser = Parsing.FACTORY.createParser(ObjectReadContext.empty(), text)) {
            Json value = Parsing.value(parser, parser.nextToken());
            if (parser.nextToken() != null) {
                throw new BadValue("there is more than one JSON value", "write each object on a line of its own");
            }
            return value;
        } catch (JacksonException e) {
            throw Parsing.malformed(e);
        }
    }

    /** The bracket with which a text begins as JSON; null for any other text, also for a title such as [2030]. */
    static @Nullable JsonToken startOf(String text) {
        try (JsonParser parser = Parsing.FACTORY.createParser(ObjectReadContext.empty(), text)) {
            JsonToken first = parser.nextToken();
            return first != null && first.isStructStart() && !parser.nextToken().isScalarValue() ? first : null;
        } catch (JacksonException _) {
            return null;
        }
    }

    /** Makes values of Jackson's tokens. */
    final class Parsing {

        static final JsonFactory FACTORY = JsonFactory.builder()
                .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
                .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS) // Python writes NaN
                .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES) // a table of the keys of all maps
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(Limits.DEPTH)
                        .maxNumberLength(Limits.VALUE_CHARS)
                        .maxNameLength(Limits.ROW_CHARS)
                        .build())
                .build();

        private Parsing() {}

        /** No message of Jackson is passed on, as they quote the text. */
        static BadValue malformed(JacksonException e) {
            if (e instanceof StreamConstraintsException) {
                return new BadValue("the JSON is nested more than " + Limits.DEPTH + " levels deep, or has a number"
                        + " of more than 1,000 characters", "shorten it");
            }
            return new BadValue("the JSON is malformed"
                    + (e.getLocation() == null ? "" : " near character " + e.getLocation().getColumnNr()),
                    "check its quotes, commas and brackets");
        }

        static Json value(JsonParser parser, JsonToken token) {
            return switch (token) {
                case VALUE_STRING -> new Text(parser.getString());
                case VALUE_NUMBER_INT -> new Digits(parser.getString());
                case VALUE_NUMBER_FLOAT -> {
                    String text = parser.getString();
                    yield Character.isDigit(text.charAt(text.length() - 1)) ? new Digits(text) : new Text(text);
                }
                case VALUE_TRUE -> Literal.TRUE;
                case VALUE_FALSE -> Literal.FALSE;
                case START_ARRAY -> {
                    List<Json> values = new ArrayList<>();
                    for (JsonToken next; (next = parser.nextToken()) != JsonToken.END_ARRAY;) {
                        values.add(value(parser, next));
                    }
                    yield new Elements(values);
                }
                case START_OBJECT -> {
                    Members members = new Members(new ArrayList<>(), new ArrayList<>());
                    for (String name; (name = parser.nextName()) != null;) {
                        members.names.add(name);
                        members.values.add(value(parser, parser.nextToken()));
                    }
                    yield members;
                }
                case null, default -> Literal.NULL;
            };
        }
    }
}
