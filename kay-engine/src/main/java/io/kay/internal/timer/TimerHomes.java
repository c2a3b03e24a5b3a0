package io.kay.internal.timer;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;

/** Which partition keeps which timer. Any thread. */
final class TimerHomes {

    /** By lane. */
    final List<PartitionTimers> partitions;
    private final TimerHost system;
    private final Registry registry;
    private final ChunkStorage storage;

    TimerHomes(TimerHost system, ChunkStorage storage) {
        this.system = system;
        this.registry = system.registry;
        this.storage = storage;
        this.partitions =
                registry.mailboxes().stream().map(mailbox -> new PartitionTimers(system, mailbox, storage)).toList();
    }

    /** The timers of a partition; empty ones for an {@linkplain Mailbox#unused unused} mailbox. */
    PartitionTimers of(Mailbox mailbox) {
        PartitionTimers known = partitions.get(mailbox.lane());
        return known.mailbox.equals(mailbox) ? known : new PartitionTimers(system, mailbox, storage);
    }

    /** The timers of a partition of an actor type; null if there is no such partition. */
    @Nullable
    PartitionTimers of(int type, int partition) {
        RegisteredType<?> found = type > Id.MAX_TYPE ? null : registry.typeOf(Id.bits(Id.HERE, type, 0, 0));
        return found == null || partition >= found.mailboxes().size() ? null : of(found.mailboxes().get(partition));
    }

    /** The partition that keeps a timer: that of its recipient, else the preferred one, else one of a recipient. */
    PartitionTimers homeOf(long to, @Nullable PartitionTimers preferred) {
        Mailbox recipient = Id.slot(to) == Id.ALL_SLOTS ? null : registry.mailboxOf(to);
        if (recipient != null) {
            return partitions.get(recipient.lane());
        }
        if (preferred != null) {
            return preferred;
        }
        if (partitions.isEmpty()) {
            throw new IllegalStateException("Domain " + registry.domain() + " has no actor type, so it cannot keep"
                    + " named or stored timers; register one");
        }
        RegisteredType<?>[] types = registry.types(to);
        return types.length == 0 ? partitions.getFirst() : of(types[0].mailboxes().getFirst());
    }
}
