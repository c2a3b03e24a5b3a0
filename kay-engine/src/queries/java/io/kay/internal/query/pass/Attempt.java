package io.kay.internal.query.pass;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.kay.internal.guard.UserCode;
import io.kay.internal.query.heap.HeapAccount;
import io.kay.internal.query.heap.HeapBudget.Lease;
import io.kay.internal.query.heap.Shortage;
import io.kay.internal.reply.Joiner;

/** One try of a query, with the heap that it has and its passes that are under way. Any thread. */
public final class Attempt {

    public final Lease lease;
    /** Whether one worker and one domain read at a time. Each has a result of its own, so that takes the least heap. */
    public final boolean serial;
    /** The thread that waits for the result, if there is one. */
    final Joiner joiner;
    public final Confirmations confirmations = new Confirmations();
    private final Set<CompletableFuture<?>> passes = ConcurrentHashMap.newKeySet();

    public Attempt(Lease lease, boolean serial) {
        this(lease, serial, new Joiner());
    }

    Attempt(Lease lease, boolean serial, Joiner joiner) {
        this.joiner = joiner;
        this.lease = lease;
        this.serial = serial;
    }

    public HeapAccount account() {
        return new HeapAccount(lease);
    }

    /** Has a pass, or a wait, end with this attempt. */
    @SuppressWarnings("UndefinedEquals") // a future equals only itself
    public void include(CompletableFuture<?> pass) {
        passes.add(pass);
        UserCode.whenDone(pass, (_, _) -> passes.remove(pass));
        if (lease.isClosed()) {
            end();
        }
    }

    /** Runs a brief action when it ends, or at once if it has. */
    public void atEnd(Runnable action) {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        UserCode.whenDone(end, (_, _) -> action.run());
        include(end);
    }

    /** Gives its heap back. The lease is closed first, so that {@link #include} misses no end. */
    public void end() {
        lease.close();
        passes.forEach(pass -> pass.completeExceptionally(Shortage.busy("The query has ended")));
    }
}
