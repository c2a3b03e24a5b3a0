package io.kay.engine;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.kay.internal.door.Lease;

/** Keeps the commits of a system with threads from becoming durable, as a slow disk would, until it is closed. */
public final class HeldCommits implements AutoCloseable {

    private final Assembly parts;
    private final CompletableFuture<Runnable> verdict = new CompletableFuture<>();

    /** All that has happened before is durable. */
    public HeldCommits(Engine system) {
        parts = system.parts();
        settle(system);
        Objects.requireNonNull(parts.stored.snapshots().orElseThrow().committer()).fence(() -> verdict.join().run());
    }

    /** Has reads wait for the fence as with a store, unless a lease is valid. */
    public static void readBy(Engine system, Lease lease) {
        system.parts().ingress.gate().fenceReads();
        system.parts().ingress.gate().readBy(lease);
    }

    static void settle(Engine system) {
        Assembly parts = system.parts();
        await().pollInterval(Duration.ofMillis(1)).until(() -> parts.drain().await(1_000_000, () -> true));
        Objects.requireNonNull(parts.stored.snapshots().orElseThrow().committer()).commitNow();
    }

    /** Returns when so many outputs wait at the gate, or more. */
    public void awaitHeld(int outputs) {
        await().pollInterval(Duration.ofMillis(1)).until(() -> parts.ingress.gate().statistics().waiting() >= outputs);
    }

    /** Ends all commits, as if another process had taken the directory. */
    void depose() {
        verdict.complete(() -> {
            throw new IllegalStateException("another owner");
        });
    }

    @Override
    public void close() {
        verdict.complete(() -> {});
    }
}
