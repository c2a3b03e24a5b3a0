package io.kay.internal.turn;

import java.util.stream.Stream;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.guard.DeathGuard;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.RowAccess;

/** Refuses the death of an instance that a {@link DeathGuard} keeps alive. Owner only. */
public final class GuardedDeaths {

    /** Ends the call like a value that does not fit: the instance is rolled back, and nothing is paused. */
    public static final class Refused extends IllegalStateException {

        private static final long serialVersionUID = 1L;

        Refused(String message) {
            super(message);
        }
    }

    private record Guard(long distance, String refusal) {}

    private final InstanceStore store;
    private final Guard[] guards;

    GuardedDeaths(ActorTypeDefinition<?> type, InstanceStore store) {
        this.store = store;
        this.guards = type.traits()
                .stream()
                .flatMap(trait -> Stream.ofNullable(trait.getAnnotation(DeathGuard.class)))
                .flatMap(guard -> store.layout()
                        .fields()
                        .stream()
                        .filter(field -> field.name().equals(guard.field()))
                        .map(field -> new Guard(store.layout().distance(field.offset()),
                                "This " + type.name() + " cannot end while " + guard.reason())))
                .toArray(Guard[]::new);
    }

    /** The handler of the instance in a row has returned {@code Fate.DIE}, and its call is still open. */
    public void check(int row) {
        for (Guard guard : guards) {
            if (store.chunk(row).get(RowAccess.INT, store.offset(row) + guard.distance) != 0) {
                throw new Refused(guard.refusal);
            }
        }
    }
}
