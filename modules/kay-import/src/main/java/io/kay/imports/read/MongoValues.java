package io.kay.imports.read;

import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Unwraps the values of MongoDB's Extended JSON, such as <code>{"$oid": "…"}</code>. It is asked only where a single
 * value is expected, so a map may still have such keys.
 */
final class MongoValues {

    private static final Pattern NUMBER = Pattern.compile("-?\\d++(?:\\.\\d++)?(?:[eE][-+]?\\d++)?");
    private static final Pattern MILLIS = Pattern.compile("-?\\d{1,18}");

    private MongoValues() {}

    /** Returns the value inside a wrapper, and any other JSON as it is. */
    static Json unwrap(Json json, boolean asBytes) {
        if (!(json instanceof Json.Members(List<String> names, List<Json> values)) || names.size() != 1) {
            return json;
        }
        Json inner = values.getFirst();
        return switch (names.getFirst()) {
            case "$oid", "$uuid" -> inner;
            case "$numberInt", "$numberLong", "$numberDouble", "$numberDecimal" ->
                inner instanceof Json.Text(String text) && NUMBER.matcher(text).matches() ? new Json.Digits(text)
                        : inner;
            case "$date" -> unwrap(inner, false) instanceof Json.Digits(String text) && MILLIS.matcher(text).matches()
                    ? new Json.Text(Instant.ofEpochMilli(Long.parseLong(text)).toString())
                    : inner;
            case "$binary" -> inner instanceof Json.Members binary ? binary(binary, asBytes) : json;
            default -> json;
        };
    }

    /** Subtype 4 is a UUID. So is subtype 3, but there each driver has its own order of bytes. */
    private static Json binary(Json.Members binary, boolean asBytes) {
        if (!(member(binary, "base64") instanceof Json.Text base64)) {
            return binary;
        } else if (asBytes) {
            return base64;
        }
        return member(binary, "subType") instanceof Json.Text(String type) && type.matches("0?4")
                ? new Json.Text(Scalars.uuid(HexFormat.of().formatHex(Scalars.bytes(base64.text()))).toString())
                : binary;
    }

    private static Json member(Json.Members object, String name) {
        int at = object.names().indexOf(name);
        return at < 0 ? Json.Literal.NULL : object.values().get(at);
    }
}
