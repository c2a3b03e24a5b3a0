package io.kay.events.inbound;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.util.unit.DataSize;

import io.kay.engine.Engine;

/**
 * Says when to stop taking messages in. An actor sends them, and no inbox is ever full for an actor, so a slow or paused
 * recipient would otherwise draw a whole table or topic into memory. Any thread.
 *
 * <p>It does not see the domains of a pod. These hold back all that comes from outside by themselves when they are full.
 */
public final class Inboxes {

    /** The reserve for acknowledged messages then has 16 KB for each one of a batch. */
    private static final int MEMORY_PER_MESSAGE = 256 << 10;

    private final Supplier<Engine> system;
    private final DataSize limit;
    private final @Nullable DataSize totalLimit;

    /** The limits are those of {@code kay.inbox}. */
    public Inboxes(Supplier<Engine> system, DataSize limit, @Nullable DataSize totalLimit) {
        this.system = system;
        this.limit = limit;
        this.totalLimit = totalLimit;
    }

    /** Whether the handler of a message would send what kay refuses at present, as in a full memory. */
    public boolean refuse(Class<?> message) {
        return system.get().inspector().isBlocked(message);
    }

    /** How many messages to take in at once. They cannot wait any more, so a small memory takes fewer than usual. */
    public int batchSize(int usual) {
        return Math.clamp(system.get().machineMemoryLimit() / MEMORY_PER_MESSAGE, 1, usual);
    }

    /** Whether all together hold what one may, or half of their total limit, which is where senders begin to wait. */
    public boolean areFull() {
        Engine engine = system.get();
        long total = totalLimit != null ? totalLimit.toBytes() : engine.machineMemoryLimit() / 4;
        long waiting =
                engine.inspector().system().types().stream().mapToLong(type -> type.counters().inboxBytes()).sum();
        return waiting >= Math.min(limit.toBytes(), total / 2);
    }
}
