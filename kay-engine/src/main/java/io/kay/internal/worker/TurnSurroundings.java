package io.kay.internal.worker;

import org.jspecify.annotations.Nullable;

import io.kay.internal.turn.Runner;
import io.kay.internal.turn.run.Partition;

/**
 * Lets a framework set thread-locals while a partition runs its handlers. Only types that are given beans pay for it,
 * once in each turn. What runs after the turn, such as the continuation of a future, sees nothing of it. Any thread.
 */
public final class TurnSurroundings {

    /** Volatile: set when an application starts, and read by each worker. */
    private static volatile @Nullable Framework framework;

    /** Knows the thread-locals. */
    public interface Framework {

        /** Sets them for the handlers of an actor type, and returns what restores them. */
        Runnable enter(Class<?> actor);
    }

    private TurnSurroundings() {}

    /** Sets the one framework of this process, as its thread-locals belong to no application. */
    public static void setBy(Framework only) {
        framework = only;
    }

    static void handle(Partition partition, Runner runner) {
        Framework known = framework;
        Runnable restore = known == null ? () -> {} : known.enter(partition.type().type());
        try {
            partition.handle(runner);
        } finally {
            restore.run();
        }
    }
}
