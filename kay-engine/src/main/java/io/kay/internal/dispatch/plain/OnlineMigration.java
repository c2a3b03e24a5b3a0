package io.kay.internal.dispatch.plain;

import java.util.List;
import java.util.Optional;

import io.kay.RefusedException;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/**
 * A migration that runs beside the traffic. The processor gives it a handler, and a hidden boolean in each row. That
 * mark is set while the instance has yet to be migrated, so it is clear in a new instance.
 *
 * @param call the only object that the handler accepts. A message from a page, a route or a store is another object,
 *     so nobody but the engine runs the migration
 */
public record OnlineMigration(int number, String method, Call call) {

    private static final String MARK = "#migration";

    /** The generated message of a migration. It is never stored, and never leaves its domain. */
    public interface Call {}

    /** The generated definition of a type that has such migrations. */
    public interface Declared {
        List<OnlineMigration> onlineMigrations();
    }

    /** Those of a type, by their numbers. */
    public static List<OnlineMigration> of(ActorTypeDefinition<?> type) {
        return type instanceof Declared declared ? declared.onlineMigrations() : List.of();
    }

    public static boolean isMark(StateField field) {
        return field.name().startsWith(MARK);
    }

    public static Optional<StateField> mark(StateLayout layout, int number) {
        return layout.fields().stream().filter(field -> field.name().equals(MARK + number)).findFirst();
    }

    /** The bytes from the start of a row to the mark. */
    public long distanceOfMark(StateLayout layout) {
        return layout.distance(mark(layout, number).orElseThrow().offset());
    }

    /** For generated code: refuses a message that somebody has sent. */
    @SuppressWarnings("ReferenceEquality") // all copies are equal
    public void requireOwn(Call message) {
        if (message != call) {
            throw new RefusedException(method + " is a migration, which only kay runs; call a public method");
        }
    }
}
