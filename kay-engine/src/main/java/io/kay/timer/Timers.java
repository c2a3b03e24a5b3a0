package io.kay.timer;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.NamedTimer;
import io.kay.door.Ingress;
import io.kay.guard.Durations;
import io.kay.lifecycle.Clock;
import io.kay.lifecycle.LifeCycle;
import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.panic.Panics;
import io.kay.route.EncodedMessage;
import io.kay.route.KeySuffix;
import io.kay.route.Mailbox;
import io.kay.route.RegisteredType;
import io.kay.route.Registry;
import io.kay.route.Routing;
import io.kay.store.ChunkStorage;

/** The timers of one system, and its clock. Any thread. */
public final class Timers {

    private static final Logger LOG = LoggerFactory.getLogger(Timers.class);

    final Routing routing;
    final Registry registry;
    final Ingress ingress;
    final Panics panics;
    final LifeCycle lifeCycle;
    final NamedTimers names;
    /** By lane. */
    final List<PartitionTimers> partitions = new ArrayList<>();
    /** Set before the system is built. */
    @Nullable TimerProbe probe;
    private final ChunkStorage storage;
    private final Clock clock;
    private final Ticks ticks;
    private final OutsideTimers outside;

    public Timers(Ingress ingress, Panics panics, LifeCycle lifeCycle, ChunkStorage storage, Clock clock) {
        this.routing = ingress.routing();
        this.registry = routing.registry();
        this.ingress = ingress;
        this.panics = panics;
        this.lifeCycle = lifeCycle;
        this.storage = storage;
        this.clock = clock;
        this.ticks = new Ticks(ingress, clock);
        this.names = new NamedTimers(this);
        this.outside = new OutsideTimers(this);
        for (Mailbox mailbox : registry.mailboxes()) {
            partitions.add(new PartitionTimers(this, mailbox, storage));
        }
    }

    public Ticks ticks() {
        return ticks;
    }

    public OutsideTimers outside() {
        return outside;
    }

    public Routing routing() {
        return routing;
    }

    public void observeBy(TimerProbe observer) {
        probe = observer;
    }

    /** The timers of a partition; empty ones for an {@linkplain Mailbox#unused unused} mailbox. */
    public PartitionTimers of(Mailbox mailbox) {
        PartitionTimers known = partitions.get(mailbox.lane());
        return known.mailbox.equals(mailbox) ? known : new PartitionTimers(this, mailbox, storage);
    }

    /** The timers of a partition of an actor type; null if there is no such partition. */
    public @Nullable PartitionTimers of(int type, int partition) {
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

    EncodedMessage message(TimerSpec spec) {
        return EncodedMessage.checked(registry.messages().of(spec.tag()), spec.payload());
    }

    /** A key may belong to another domain than when the timer was set. */
    long recipientNow(TimerSpec spec) {
        RegisteredType<?> type = registry.typeAnywhere(spec.to());
        if (type == null || !KeySuffix.isNamedBy(spec.to()) || !registry.homes().isShared()
                || !KeySuffix.isAt(MemorySegment.ofArray(spec.payload()), 0, spec.payload().length)) {
            return spec.to();
        }
        long hash = message(spec).keyHash();
        return type.keyedIn(registry.homes().first(hash), hash);
    }

    /** Sets a timer of a snapshot again, if possible in the partition that had it. */
    public void restore(StoredTimer timer, @Nullable PartitionTimers former) {
        homeOf(timer.spec().to(), former).restore(timer);
    }

    /** Applies a {@link TimerCommand} of the journal, which has a tag of this build. */
    public void replay(Block block, int offset) {
        TimerCommand command = TimerCommand.read(block, offset);
        if (TimerCommand.isNamed(command.kind())) {
            applyNamed(command);
            return;
        }
        PartitionTimers home = homeOf(command.spec().to(), of(command.type(), command.partition()));
        if (command.kind() == Envelope.SET_TIMER) {
            home.restore(new StoredTimer(command.spec(), command.number(), command.due(), 0, 0, false));
        } else {
            home.replayCancel(command.number(), command.spec());
        }
    }

    /** Applies a checked {@link TimerCommand} of another domain. */
    public void arrived(Block block, int offset) {
        TimerCommand command = TimerCommand.read(block, offset);
        try {
            applyNamed(command);
        } catch (OutOfMemoryError | IllegalStateException e) { // the rest of its frame must be delivered
            LOG.error("Domain {} could not set a named timer for another one; set it again", registry.domain(), e);
        }
    }

    private void applyNamed(TimerCommand command) {
        TimerHandle added = names.apply(command, null, ticks.isRecorded());
        if (added != null) {
            added.home().start(added);
        }
    }

    /** As {@link io.kay.ActorSystem#timers}. */
    public List<NamedTimer> list() {
        return lifeCycle.whileRunning(() -> new TimerList(this));
    }

    /** Number of timers, with or without those that have ended but for a last message. */
    public long count(boolean withEnding) {
        return partitions.stream().mapToLong(partition -> partition.count(withEnding)).sum();
    }

    /** Memory that timers take outside the heap. */
    public long bytes() {
        return partitions.stream().mapToLong(PartitionTimers::bytes).sum();
    }

    /** Runs an action once after a delay, on the clock. */
    public void after(Duration delay, Runnable action) {
        try {
            var _ = clock.after(Durations.nanos(delay), action);
        } catch (RejectedExecutionException e) {
            LOG.debug("The clock has stopped", e);
        }
    }

    /** Lets timers and alarms fire, once the journal is replayed. */
    public void start() {
        outside.release();
        ticks.start();
    }

    /** Sends no more ticks. The timers stay for the last snapshot. */
    public void stop() {
        clock.stop();
    }
}
