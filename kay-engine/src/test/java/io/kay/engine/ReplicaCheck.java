package io.kay.engine;

import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

import io.kay.fixtures.Seeds;
import io.kay.internal.guard.Invariants;
import io.kay.internal.memory.StoreReplica;
import io.kay.internal.timer.PartitionTimers;
import io.kay.internal.timer.TimerReplica;
import io.kay.internal.turn.run.Partition;
import io.kay.simulation.BetweenSteps;

/**
 * Keeps a replica of a partition from commits alone, and compares it with the memory while a random program runs. That
 * finds each write that was not announced. A difference is a broken invariant, so {@link Seeds} fails the seed.
 *
 * <p>The system itself makes no commits, and the program stays as it is. Most seeds run without the check, as tracking
 * takes other paths than plain systems do.
 */
public final class ReplicaCheck {

    /** Families pick their settings by the remainders of 2, 3 and 4, so this meets all of them. */
    private static final int EVERY = 5;
    private static final long POLL_NANOS = 200_000;

    /** Named in the failure, as a seed that runs beside this one may report it. */
    private final long seed;
    private final Assembly parts;
    private final Partition partition;
    private final StoreReplica store;
    private final PartitionTimers timers;
    private final List<TimerReplica> tables;
    /** The messages handled when the last check was asked for. */
    private long handled;
    /** Volatile: set by the thread that polls, cleared by the owner. */
    private volatile boolean asked;
    private boolean failed;

    private ReplicaCheck(Assembly parts, Partition partition, long seed) {
        this.seed = seed;
        this.parts = parts;
        this.partition = partition;
        this.store = new StoreReplica(partition.store(), partition.type().keyFormat(), parts.storage);
        this.timers = parts.timers.of(partition.mailbox());
        this.tables = TimerReplica.of(timers, parts.storage);
    }

    /** Starts a system, for some seeds with the check. */
    public static Engine start(ActorSystemBuilder builder, long seed) {
        Engine engine = build(builder, seed);
        engine.start();
        return engine;
    }

    /** Builds a system, for some seeds with the check. */
    public static Engine build(ActorSystemBuilder builder, long seed) {
        Engine engine = builder.build();
        if (seed % EVERY == 0) {
            attach(engine, seed);
        }
        return engine;
    }

    /** Checks a system that has not started yet, or a simulated one between two steps. */
    public static void attach(Engine engine, long seed) {
        Assembly parts = engine.parts();
        if (parts.settings.commits()) {
            return; // its own commits take the changes
        }
        List<ReplicaCheck> checks =
                parts.partitions.all().stream().map(one -> new ReplicaCheck(parts, one, seed)).toList();
        if (parts.execution instanceof ThreadedExecution) {
            Thread.ofPlatform().daemon().name("replica-check").start(() -> {
                while (!parts.lifeCycle.isStopped()) {
                    checks.forEach(ReplicaCheck::askOwner);
                    LockSupport.parkNanos(POLL_NANOS);
                }
            });
        } else {
            Random random = new Random(seed);
            BetweenSteps.run(parts.execution, () -> {
                if (!parts.lifeCycle.isStopped() && random.nextInt(4) == 0) {
                    checks.stream().filter(ReplicaCheck::hasProgressed).forEach(ReplicaCheck::check);
                }
            });
        }
    }

    /** A large partition is checked less often, as a check reads all of it. An idle one stays idle. */
    private boolean hasProgressed() {
        long now = partition.mailbox().counters().handled();
        if (now - handled <= partition.mailbox().counters().instances() / 16) {
            return false;
        }
        handled = now;
        return true;
    }

    /** The task runs between two turns, or in the middle of a broadcast. */
    private void askOwner() {
        if (!asked && hasProgressed()) {
            asked = true;
            partition.mailbox().executeSoon(this::check, _ -> {
            });
        }
    }

    private void check() {
        try {
            store.commit();
            store.requireEqual();
            synchronized (timers) {
                tables.forEach(TimerReplica::check);
            }
        } catch (AssertionError | RuntimeException e) {
            if (!failed && !parts.lifeCycle.isStopped()) { // a stop may have released the memory
                failed = true;
                Invariants.broken("commits have all changes of " + partition + " in seed " + seed + ": " + e)
                        .addSuppressed(e);
            }
        }
        asked = false;
    }
}
