package io.kay.jdbc.tables;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.row.StateField;

/**
 * A table that is to be written. Names are as they stand in the catalog, without quotes.
 *
 * @param columns the type of each column, by its name
 * @param keys the primary keys to try, in the order of preference
 */
record Table(String name, SequencedMap<String, String> columns, List<List<String>> keys) {

    static final String ID = "instance_id";
    /** Ids are only compared for equality, and sort fastest by their bytes. */
    static final String ID_TYPE = "text collate \"C\"";

    /** PostgreSQL allows 63, and the name of the primary key has five more. */
    private static final int LONGEST_NAME = 58;
    private static final Set<String> SYSTEM_COLUMNS = Set.of("tableoid", "xmin", "xmax", "cmin", "cmax", "ctid");

    /** A table without a key, from pairs of a name and a type. */
    static Table of(String name, String... namesAndTypes) {
        SequencedMap<String, String> columns = new LinkedHashMap<>();
        for (int i = 0; i < namesAndTypes.length; i += 2) {
            columns.put(namesAndTypes[i], namesAndTypes[i + 1]);
        }
        return new Table(name, columns, List.of());
    }

    /** The table of an actor type, whose name is none of those that are taken. */
    static Table of(ActorTypeDefinition<?> type, List<StateField> fields, Set<String> taken) {
        SequencedMap<String, String> columns = new LinkedHashMap<>(Map.of(ID, ID_TYPE));
        List<String> key = new ArrayList<>();
        KeyDefinition declared = type.key();
        for (StateField field : fields) {
            String column = nameFor(field.name(), name -> columns.containsKey(name) || SYSTEM_COLUMNS.contains(name));
            columns.put(column, Cells.typeOf(field));
            if (declared != null && (field.name() + ".").startsWith(declared.name() + ".")) {
                key.add(column);
            }
        }
        return new Table(nameFor(type.name(), taken::contains), columns,
                key.isEmpty() ? List.of(List.of(ID)) : List.of(key, List.of(ID)));
    }

    /** In snake case, as Spring names the columns of JPA. A name that is taken gets a number. */
    private static String nameFor(String javaName, Predicate<String> taken) {
        String snake = javaName.replaceAll("(?<=[\\p{Ll}\\d])(?=\\p{Lu})|\\.", "_").toLowerCase(Locale.ROOT);
        String name = cut(snake, "");
        for (int number = 2; taken.test(name); number++) {
            name = cut(snake, "_" + number);
        }
        return name;
    }

    private static String cut(String name, String suffix) {
        return (name + suffix).getBytes(StandardCharsets.UTF_8).length <= LONGEST_NAME ? name + suffix
                : cut(name.substring(0, name.offsetByCodePoints(name.length(), -1)), suffix);
    }
}
