package io.kay.internal.query;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.kay.internal.guard.UserCode;
import io.kay.internal.query.HeapBudget.Lease;
import io.kay.internal.reply.Joiner;

/** One try of a query, with the heap that it has and its passes that are under way. Any thread. */
final class Attempt {

    final Lease lease;
    /** Whether one worker and one domain read at a time. Each has a result of its own, so that takes the least heap. */
    final boolean serial;
    /** The thread that waits for the result, if there is one. */
    final Joiner joiner;
    final Confirmations confirmations = new Confirmations();
    private final Set<CompletableFuture<?>> passes = ConcurrentHashMap.newKeySet();

    Attempt(Lease lease, boolean serial) {
        this(lease, serial, new Joiner());
    }

    Attempt(Lease lease, boolean serial, Joiner joiner) {
        this.joiner = joiner;
        this.lease = lease;
        this.serial = serial;
    }

    HeapAccount account() {
        return new HeapAccount(lease);
    }

    /** Has a pass, or a wait, end with this attempt. */
    @SuppressWarnings("UndefinedEquals") // a future equals only itself
    void include(CompletableFuture<?> pass) {
        passes.add(pass);
        UserCode.whenDone(pass, (_, _) -> passes.remove(pass));
        if (lease.isClosed()) {
            end();
        }
    }

    /** Runs a brief action when it ends, or at once if it has. */
    void atEnd(Runnable action) {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        UserCode.whenDone(end, (_, _) -> action.run());
        include(end);
    }

    /** Gives its heap back. The lease is closed first, so that {@link #include} misses no end. */
    void end() {
        lease.close();
        passes.forEach(pass -> pass.completeExceptionally(Shortage.busy("The query has ended")));
    }
}
