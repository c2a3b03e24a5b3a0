package io.kay.internal.storage.migration;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.annotation.Formerly;
import io.kay.internal.guard.UserCode;
import io.kay.internal.link.InconvertibleException;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.message.schema.SchemaParser;

/**
 * A schema with what the annotations of its classes say, so that a build without those classes can convert its values.
 * Its text is the declared schema, followed by hints such as {@code ;initial lines.[].tax=13000000}. Immutable.
 */
final class ValueShape {

    /** The bytes of a component where the other version lacks it. */
    private static final String INITIAL = "initial ";
    /** The bytes of a value where the other version has an absent one. */
    private static final String REPLACEMENT = "replacement ";
    /** The present name of a constant or of a converted class, by a former one. */
    private static final String RENAMED = "renamed ";
    /** The highest number of the migrations of the class that has the method. */
    private static final String MIGRATIONS = "migrations";
    /** The names of its components that can make {@link RoundTrips}, with commas between them. */
    private static final String ROUND_TRIPS = "round trips";

    final Schema root;
    private final IdentityHashMap<Schema, String> paths = new IdentityHashMap<>();
    private final Map<String, String> hints = new TreeMap<>();

    ValueShape(String text) {
        List<String> parts = List.of(text.split(";", -1));
        root = SchemaParser.parse(parts.getFirst());
        for (String hint : parts.subList(1, parts.size())) {
            hints.put(hint.substring(0, hint.indexOf('=')), hint.substring(hint.indexOf('=') + 1));
        }
        locate("", root);
    }

    private void locate(String path, Schema schema) {
        paths.put(schema, path);
        switch (schema) {
            case Schema.Option option -> locate(path, option.element());
            case Schema.Named named -> locate(path, named.stored());
            case Schema.Sequence all -> locate(Backfills.path(path, Backfills.ELEMENT), all.element());
            case Schema.Mapping map -> {
                locate(Backfills.path(path, Backfills.KEY), map.key());
                locate(Backfills.path(path, Backfills.ELEMENT), map.value());
            }
            case Schema.Composite whole ->
                whole.components().forEach(part -> locate(Backfills.path(path, part.name()), part.schema()));
            default -> {
                // It has no parts.
            }
        }
    }

    /** The text for a class of this build. A hint that cannot be found is left out, so that its calls are refused. */
    static String describe(String declaredSchema, Backfills backfills) {
        ValueShape shape = new ValueShape(declaredSchema);
        shape.paths.forEach((schema, path) -> {
            var _ = UserCode.attempt(() -> shape.addHints(path, schema, backfills));
        });
        StringBuilder text = new StringBuilder(declaredSchema);
        shape.hints.forEach((name, value) -> text.append(';').append(name).append('=').append(value));
        return text.toString();
    }

    /** The hint that follows the text for a method of a plain class. */
    static String ofMigrations(int highest) {
        return ";" + MIGRATIONS + "=" + highest;
    }

    /** Whether it is known that one of two versions has a migration that the other lacks. */
    boolean hasOtherMigrationsThan(ValueShape other) {
        String own = hints.get(MIGRATIONS);
        return own != null && !own.equals(other.hints.getOrDefault(MIGRATIONS, own));
    }

    /** Adds the hint for those of the given names that a shape has. An empty text stays empty. */
    static String withRoundTrips(String text, Set<String> names) {
        List<String> own = text.isEmpty() ? List.of()
                : new ValueShape(text).componentNames(true).stream().filter(names::contains).toList();
        return own.isEmpty() ? text : text + ";" + ROUND_TRIPS + "=" + String.join(",", own);
    }

    boolean makesRoundTrips(Schema.Component part) {
        return List.of(hints.getOrDefault(ROUND_TRIPS, "").split(",", -1)).contains(part.name());
    }

    /** The names of the components at any depth, with or without those of the root, which are a call's parameters. */
    Set<String> componentNames(boolean withRoot) {
        Set<String> names = new TreeSet<>();
        paths.forEach((schema, path) -> {
            if (schema instanceof Schema.Composite whole && (withRoot || !path.isEmpty())) {
                whole.components().forEach(part -> names.add(part.name()));
            }
        });
        return names;
    }

    private void addHints(String path, Schema schema, Backfills backfills) {
        if (schema instanceof Schema.Composite whole) {
            for (Schema.Component part : whole.components()) {
                String inside = path(part.schema());
                addBytes(INITIAL + inside, part.schema(), backfills.initial(inside));
                addBytes(REPLACEMENT + inside, part.schema(), backfills.replacement(inside));
            }
        } else if (schema instanceof Schema.Enumeration) {
            backfills.formerConstants(path).forEach((former, now) -> addName(path, former, now));
        } else if (schema instanceof Schema.Named named) {
            Stream.ofNullable(backfills.newConverter(path, named.stored(), named))
                    .flatMap(form -> Stream.<Class<?>>of(form.type(), form.converter()))
                    .flatMap(type -> Stream.ofNullable(type.getAnnotation(Formerly.class)))
                    .flatMap(former -> Stream.of(former.value()))
                    .forEach(name -> addName(path, "$" + name.substring(name.lastIndexOf('.') + 1), named.name()));
        }
    }

    /** A former name may be any text, as that of a constant whose field was a text. */
    private void addName(String path, String former, String now) {
        hints.put(renaming(path, former), now);
    }

    private static String renaming(String path, String former) {
        return RENAMED + path + " " + URLEncoder.encode(former, StandardCharsets.UTF_8);
    }

    private void addBytes(String hint, Schema schema, @Nullable Object tree) {
        if (tree != null && isComplete(schema, tree)) {
            hints.put(hint, HexFormat.of().formatHex(BackfillValue.ofComponent(schema, tree)));
        }
    }

    /** Whether a tree leaves no part to be zero by default. */
    static boolean isComplete(Schema schema, @Nullable Object tree) {
        return switch (Conversions.stored(schema)) {
            case Schema.Option option -> tree == null || isComplete(option.element(), tree);
            case Schema.Composite whole -> whole.components()
                    .stream()
                    .allMatch(part -> isComplete(part.schema(), ValueTrees.part(tree, part.name())));
            default -> tree != null;
        };
    }

    String path(Schema part) {
        return paths.getOrDefault(part, "");
    }

    /** The {@code @Backfill} or the initializer of a component; null if it has neither. */
    byte @Nullable [] initial(Schema component) {
        return bytes(INITIAL + path(component));
    }

    /** The {@code @Backfill} of a component; null if it has none. */
    byte @Nullable [] replacement(Schema component) {
        return bytes(REPLACEMENT + path(component));
    }

    private byte @Nullable [] bytes(String hint) {
        String hex = hints.get(hint);
        return hex == null ? null : HexFormat.of().parseHex(hex);
    }

    /** What this version calls a constant or a converted class of a part, given any name that it has had. */
    String presentName(Schema part, String name) {
        return hints.getOrDefault(renaming(path(part), name), name);
    }

    /** The text for which a constant stands: its former name if it has exactly one, or else its name. */
    String formerName(Schema.Enumeration part, String constant) {
        String prefix = renaming(path(part), "");
        List<String> former = hints.keySet()
                .stream()
                .filter(hint -> hint.startsWith(prefix) && constant.equals(hints.get(hint)))
                .map(hint -> URLDecoder.decode(hint.substring(prefix.length()), StandardCharsets.UTF_8))
                .toList();
        return former.size() == 1 ? former.getFirst() : constant;
    }

    /** The record that a recursion stands for; any other schema itself. Files do not name the enclosing records. */
    static Schema resolved(Schema schema) {
        if (!(schema instanceof Schema.Recursion recursion)) {
            return schema;
        }
        return recursion.enclosing.reversed()
                .stream()
                .filter(outer -> outer.name().equals(recursion.name) || recursion.enclosing.size() == 1)
                .findFirst()
                .orElseThrow(() -> new InconvertibleException("the record " + recursion.name + " contains itself"));
    }
}
