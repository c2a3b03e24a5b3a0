package io.kay.events.changes;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.kay.Actors;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.events.changes.ErasureTable.Subject;
import io.kay.events.changes.ErasureTable.Tombstone;
import io.kay.events.runtime.EventsRuntime;
import io.kay.internal.dispatch.ActorTypeDefinition;

/** Erases the history of an instance, with the changes that have not reached the table yet. */
record Eraser(HistoryTable table, EventsRuntime runtime) {

    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

    /** Returns the number of deleted rows. The name of an id is known only once a row has it, so it is read late. */
    int erase(ActorTypeDefinition<?> type, Object instance, Supplier<Optional<String>> name) {
        if (runtime.isReadOnly()) {
            throw new IllegalStateException("With kay.read-only no history is erased; do that in the running service");
        }
        if (table.isInSnapshotOfCaller()) {
            throw new IllegalStateException("The history of this " + type.name() + " was not erased, as a transaction"
                    + " with the isolation repeatable read or serializable does not see its newest rows. Use"
                    + " Isolation.READ_COMMITTED, or erase after that transaction");
        }
        boolean dead = isDead(type.type(), instance);
        Instant now = Instant.now();
        if (instance instanceof Id<?> id) {
            table.erasures().add(Subject.withId(type.name(), id.toString()), new Tombstone(now, dead));
        }
        return name.get().map(known -> {
            // The key of a dead id may belong to another instance by now.
            table.erasures()
                    .add(Subject.named(type.name(), known), new Tombstone(now, dead && !(instance instanceof Id<?>)));
            return table.delete(type.name(), known);
        }).orElse(0);
    }

    /** False if kay cannot tell, as during a failover. The times alone then decide which changes are dropped. */
    private <A> boolean isDead(Class<A> type, Object instance) {
        try {
            Actors<A> actors = runtime.system().actors(type);
            var found = instance instanceof Id<?> id ? actors.inspect(new Id<A>(id.bits()))
                    : actors.find(instance instanceof KeyAddress<?> address ? address.key() : instance);
            return found.orTimeout(LOOKUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join().isEmpty();
        } catch (RuntimeException _) {
            return false;
        }
    }
}
