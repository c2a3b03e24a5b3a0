package io.kay.internal.timer;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.NamedTimer;
import io.kay.internal.door.Ingress;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.Clock;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.message.Envelope;
import io.kay.internal.panic.Panics;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Routing;
import io.kay.message.Block;

/** The timers of one system, and its clock. Any thread. */
public final class Timers {

    private static final Logger LOG = LoggerFactory.getLogger(Timers.class);

    final TimerHost system;
    final TimerHomes homes;
    final NamedTimers names;
    private final Clock clock;
    private final OutsideTimers outside;

    public Timers(Ingress ingress, Panics panics, LifeCycle lifeCycle, ChunkStorage storage, Clock clock) {
        this.clock = clock;
        this.system = new TimerHost(ingress, panics, lifeCycle, clock);
        this.homes = new TimerHomes(system, storage);
        this.names = new NamedTimers(system.registry, homes);
        this.outside = new OutsideTimers(system, homes, names);
    }

    public PartitionTimers of(Mailbox mailbox) {
        return homes.of(mailbox);
    }

    /** The timers of a partition of an actor type; null if there is no such partition. */
    public @Nullable PartitionTimers of(int type, int partition) {
        return homes.of(type, partition);
    }

    public Ticks ticks() {
        return system.ticks();
    }

    public OutsideTimers outside() {
        return outside;
    }

    public Routing routing() {
        return system.ingress.routing();
    }

    public void observeBy(TimerProbe observer) {
        system.probe = observer;
    }

    /** Sets a timer of a snapshot again, if possible in the partition that had it. */
    public void restore(StoredTimer timer, @Nullable PartitionTimers former) {
        homes.homeOf(timer.spec().to(), former).restore(timer);
    }

    /** Applies a {@link TimerCommand} of the journal, which has a tag of this build. */
    public void replay(Block block, int offset) {
        TimerCommand command = TimerCommand.read(block, offset);
        if (TimerCommand.isNamed(command.kind())) {
            applyNamed(command);
            return;
        }
        PartitionTimers home = homes.homeOf(command.spec().to(), of(command.type(), command.partition()));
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
            LOG.error("Domain {} could not set a named timer for another one; set it again",
                    system.registry.domain(), e);
        }
    }

    private void applyNamed(TimerCommand command) {
        TimerHandle added = names.apply(command, ticks().isRecorded());
        if (added != null) {
            added.home().start(added);
        }
    }

    /** As {@link io.kay.ActorSystem#timers}. */
    public List<NamedTimer> list() {
        return system.lifeCycle.whileRunning(() -> new TimerList(outside));
    }

    /** Number of timers, with or without those that have ended but for a last message. */
    public long count(boolean withEnding) {
        return homes.partitions.stream().mapToLong(partition -> partition.count(withEnding)).sum();
    }

    /** Memory that timers take outside the heap. */
    public long bytes() {
        return homes.partitions.stream().mapToLong(PartitionTimers::bytes).sum();
    }

    /** Runs an action once after a delay, on the clock. */
    public void after(Duration delay, Runnable action) {
        system.after(delay, action);
    }

    /** As {@link #after}, for an action that is mostly not needed in the end. */
    public Future<?> cancellable(Duration delay, Runnable action) {
        try {
            return clock.after(Durations.nanos(delay), action);
        } catch (RejectedExecutionException stopped) {
            return CompletableFuture.failedFuture(stopped);
        }
    }

    /** Lets timers and alarms fire, once the journal is replayed. */
    public void start() {
        outside.release();
        ticks().start();
    }

    /** Sends no more ticks. The timers stay for the last snapshot. */
    public void stop() {
        clock.stop();
    }
}
