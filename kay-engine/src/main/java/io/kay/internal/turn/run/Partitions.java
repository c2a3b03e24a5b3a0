package io.kay.internal.turn.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.route.KeyFilter;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.PartitionServices;

/** All partitions of one system, in the order of their mailboxes. Immutable; any thread. */
public final class Partitions {

    private final List<Partition> all;
    /** The same, for the look-ups of each turn. */
    private final Partition[] byLane;
    private final Registry registry;
    private final PartitionServices services;

    /** Creates a partition for each mailbox. */
    public Partitions(Registry registry, PartitionServices services) {
        this.registry = registry;
        this.services = services;
        List<Partition> made = new ArrayList<>();
        for (Mailbox mailbox : registry.mailboxes()) {
            made.add(new Partition(mailbox, services));
        }
        all = List.copyOf(made);
        byLane = made.toArray(Partition[]::new);
    }

    public Registry registry() {
        return registry;
    }

    public Timers timers() {
        return services.timers();
    }

    public List<Partition> all() {
        return all;
    }

    /** What transactions use of each partition, in their order. */
    public List<TurnParts> parts() {
        return all.stream().map(partition -> partition.parts(services)).toList();
    }

    /** A new partition of each type, with one instance. No worker runs it, and nothing is sent to it. */
    public List<Partition> unused() {
        List<Partition> unused = new ArrayList<>();
        for (RegisteredType<?> type : registry.types()) {
            Partition partition = new Partition(type.mailboxes().getFirst().unused(), services);
            partition.store().spawn(Id.bits(0, type.number(), 0, 1));
            unused.add(partition);
        }
        return unused;
    }

    public Partition of(Mailbox mailbox) {
        return byLane[mailbox.lane()];
    }

    public List<Partition> of(List<Mailbox> mailboxes) {
        return mailboxes.stream().map(this::of).toList();
    }

    /** The partitions of an actor type, in order. */
    public List<Partition> of(RegisteredType<?> type) {
        return of(type.mailboxes());
    }

    /** The partition of an instance, or null if the id does not belong to this system. */
    @Nullable
    public Partition of(long id) {
        Mailbox mailbox = registry.mailboxOf(id);
        return mailbox == null ? null : of(mailbox);
    }

    /** The keys of all instances, and of the dead ones whose requests may be repeated. Only while no worker runs. */
    public KeyFilter keyFilter() {
        List<Partition> keyed = all().stream().filter(one -> one.store().keys() != null).toList();
        KeyFilter filter = new KeyFilter(registry(),
                keyed.stream().mapToLong(one -> one.store().count() + one.requests().keysOfDead().count()).sum());
        for (Partition partition : keyed) {
            KeyedRows rows = Objects.requireNonNull(partition.store().keys());
            LongStream
                    .concat(IntStream.range(0, partition.store().count()).mapToLong(rows::keyHash),
                            partition.requests().keysOfDead())
                    .forEach(hash -> filter.add(partition.type().number(), hash));
            if (partition.turn().isEnlisted()) {
                partition.turn().locks().lockedKeys().forEach(hash -> filter.add(partition.type().number(), hash));
            }
        }
        return filter;
    }
}
