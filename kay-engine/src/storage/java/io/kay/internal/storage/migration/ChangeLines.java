package io.kay.internal.storage.migration;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.kay.internal.dispatch.plain.MigrationEffects;
import io.kay.internal.dispatch.plain.MigrationMethod;
import io.kay.internal.row.RequestTable;

/** Turns what the comparison of two layouts says, which knows of no migration, into the lines of a start's report. */
final class ChangeLines {

    static final String DROPPED = " is dropped";

    /** The groups are the whole path and its first name. */
    private static final Pattern NEW = Pattern.compile("(([^.: ]+).*) is new and starts as .*");

    private ChangeLines() {}

    /** @param running the migrations of both kinds that the start runs or begins */
    static List<String> of(List<String> changes, List<MigrationMethod> running) {
        // The marks of online migrations are no fields of the user, and those migrations have lines of their own.
        return changes.stream().filter(line -> !line.startsWith("#migration")).map(line -> of(line, running)).toList();
    }

    private static String of(String line, List<MigrationMethod> running) {
        Matcher added = NEW.matcher(line);
        if (!added.matches()) {
            return line;
        }
        String field = added.group(2);
        for (MigrationMethod method : running) {
            MigrationEffects effects = MigrationEffects.of(method);
            if (effects.changes().contains(field)) {
                boolean sets = effects.overwrites().contains(field) || field.equals(added.group(1));
                return added.group(1) + (sets ? " gets" : " may get") + " its value from " + method;
            }
        }
        return line;
    }

    /** The path in a line that ends with {@link #DROPPED}, as {@code discard-fields} takes it. */
    static String path(String line) {
        return line.substring(0, line.length() - DROPPED.length())
                .replace("in answers, ", Losses.ANSWER)
                .replace(": ", ".")
                .replace('$', '.');
    }

    /** The paths of the stored fields without a successor, whether or not they have values. */
    static List<String> droppedPaths(List<String> changes) {
        return changes.stream()
                .filter(line -> line.endsWith(DROPPED))
                .map(ChangeLines::path)
                .map(path -> path.equals(RequestTable.FIELD) ? "requests" : path)
                .filter(path -> !path.contains("#"))
                .toList();
    }
}
