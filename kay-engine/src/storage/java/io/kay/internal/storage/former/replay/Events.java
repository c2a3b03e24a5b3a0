package io.kay.internal.storage.former.replay;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.internal.door.Ingress;
import io.kay.internal.message.MessageType;
import io.kay.internal.panic.Panics;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.timer.Tick;
import io.kay.internal.timer.Ticks;
import io.kay.internal.turn.failure.PanicLog;
import io.kay.internal.turn.run.PanicResolver;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.message.Block;
import io.kay.message.Moment;

/** Replays the {@linkplain Event events} of a journal. The thread that starts it. */
public final class Events {

    /** The clock ticks all partitions that are due together. They are replayed together too. */
    private static final long TOGETHER_NANOS = 500_000;
    /** A result may begin the next work, without end. */
    private static final int MOST_ROUNDS = 8;

    private final Partitions partitions;
    private final Ticks ticks;
    private final Moment cut;
    /** The present names of message classes, by former ones. */
    private final Map<String, String> renamed = new HashMap<>();
    private final Replies replies;
    private final EqualMessages equal = new EqualMessages();
    private final Resolutions resolutions;
    /** Those that the replay has yet to reach. */
    private final Queue<Event.Resolved> resolved = new ArrayDeque<>();
    /** The first tick of the stage, if that has only ticks. */
    private @Nullable Moment firstTick;
    private final Set<Event.Ticked> ticked = new HashSet<>();
    private boolean connected;
    private boolean resolvedAll;

    /**
     * The events of one system.
     *
     * @param cut when the snapshot was taken that the journal continues
     */
    public Events(Ingress ingress, Partitions partitions, Panics panics, PanicResolver resolver, Moment cut) {
        this.partitions = partitions;
        this.ticks = partitions.timers().ticks();
        this.cut = cut;
        this.replies = new Replies();
        this.resolutions = new Resolutions(ingress.routing(), panics, resolver, equal, cut);
        for (MessageType type : partitions.registry().messages().all()) {
            String name = type.codec().name();
            renamed.put(name, name);
            type.codec().formerNames().forEach(former -> renamed.putIfAbsent(former, name));
        }
    }

    /** The time of records that have none. */
    public Moment cut() {
        return cut;
    }

    /** Has the uptime continue from that of the last record. */
    public void reached(Moment last) {
        if (last.uptime() > ticks.time().uptime()) {
            ticks.time().reached(last.uptime());
        }
    }

    /** Connects clock and partitions, if there is a journal to replay. Before the system is built. */
    public void connect() {
        ticks.followJournal(true);
        connected = true;
        for (Partition partition : partitions.all()) {
            Replies.OfPartition itsReplies = replies.of(partition);
            partition.replies().logBy(itsReplies);
            partition.panics().logBy(resolutions.of(partition, itsReplies));
        }
    }

    /**
     * Notes a record before the replay begins.
     *
     * @throws SnapshotException if this build cannot repeat it
     */
    public void foresee(Block record) {
        Event event = EventCodec.read(record, renamed);
        if (event instanceof Event.Replied reply) {
            replies.foresee(reply);
        } else if (event instanceof Event.Resolved resolution) {
            resolutions.foresee(resolution);
            resolved.add(resolution);
        }
    }

    /** Whether the records of panics need to be shown the journal's births and messages. */
    public boolean needsSecondLook() {
        return resolutions.hasLostIds() || !equal.isEmpty();
    }

    /** Notes that the journal spawns an instance again under its id. */
    public void foreseeBirth(long id) {
        resolutions.foreseeBirth(id);
    }

    /** Whether the messages of a moment are to be {@linkplain #foreseeMessage shown}. */
    public boolean countsMessagesOf(Moment moment) {
        return equal.watches(moment);
    }

    /** Notes a message of the journal, with the payload that this build reads. */
    public void foreseeMessage(Moment moment, MessageType type, Block block, int offset) {
        equal.foresee(moment, type.codec().name(), block, offset);
    }

    /** Has changes of timers from outside wait until the replay has ended, as its records are older. */
    void holdTimers() {
        partitions.timers().outside().holdUntilStart();
    }

    /** Called when the actors exist, before the first turn. */
    public void begin() {
        resolutions.intercept();
    }

    /**
     * Repeats the event of a record, when all before it has been handled.
     *
     * @param follows whether the record before was an event too, and the two may share a stage
     */
    public void replay(Block record, Moment moment, boolean follows, Pace pace) {
        Moment first = follows ? firstTick : null;
        firstTick = null;
        switch (EventCodec.isResolved(record) ? resolved.remove() : EventCodec.read(record, renamed)) {
            case Event.Ticked tick when tick.busy() -> tick(tick, moment); // they may not rest without it
            case Event.Ticked tick -> {
                if (first == null || moment.uptime() - first.uptime() > TOGETHER_NANOS || ticked.contains(tick)) {
                    pace.rest();
                    ticked.clear();
                    first = moment;
                }
                firstTick = first;
                ticked.add(tick);
                tick(tick, moment);
            }
            case Event.Replied reply -> {
                pace.rest();
                Replies.Pending pending = replies.take(reply);
                if (pending != null) {
                    pace.await(moment.uptime() - reply.call().cause().uptime(), pending::isReady);
                    pending.replay(moment);
                }
            }
            case Event.Resolved resolution -> resolve(resolution, moment, pace);
        }
    }

    /** Replays a tick. If the number of partitions has changed, all get it, as any may have what was due. */
    private void tick(Event.Ticked tick, Moment moment) {
        RegisteredType<?> type = partitions.registry().typeOf(Id.bits(Id.HERE, tick.type(), Id.ALL_SLOTS, 0));
        List<Mailbox> all = type == null ? List.of() : type.mailboxes();
        for (Mailbox to : all.size() == tick.partitions() ? List.of(all.get(tick.partition())) : all) {
            ticks.put(to, new Tick(moment.now(), moment.uptime(), tick.paused(), tick.graceMillis()));
        }
    }

    private void resolve(Event.Resolved event, Moment moment, Pace pace) {
        if (!pace.rest()) {
            pace.await(0, () -> resolutions.isMet(event));
        }
        resolutions.replay(event, moment);
    }

    /** The replay has reached the records of a moment. */
    public void replayAt(Moment moment) {
        ticks.replayAt(moment);
    }

    /** Sets or cancels a timer as an external thread or another domain did. The command has a tag of this build. */
    public void replayTimer(Block block, int offset) {
        partitions.timers().replay(block, offset);
    }

    /** Ends a stage of journal format 1 or 2. These do not tell when results came, so all come before the next stage. */
    public void awaitResults(Pace pace) {
        for (int round = 0; round < MOST_ROUNDS; round++) {
            List<Replies.Pending> awaited = replies.takeOffloaded();
            if (awaited.isEmpty()) {
                return;
            }
            for (Replies.Pending pending : awaited) {
                pace.await(0, pending::isReady);
                pending.replay(cut);
            }
            pace.rest();
        }
    }

    /** Ends the replay. Returns whether that gives handlers something to do. */
    public boolean finish() {
        resolvedAll = resolutions.finish();
        boolean released = replies.finish();
        if (connected) {
            disconnect();
        }
        return released;
    }

    /** Whether the finished replay has no recorded resolution whose call waits behind an open panic. */
    boolean hasResolvedAll() {
        return resolvedAll;
    }

    private void disconnect() {
        ticks.followJournal(false);
        for (Partition partition : partitions.all()) {
            Pace.inTurn(partition, () -> {
                partition.replies().logBy(null);
                if (resolvedAll) { // else both are needed to find the calls that wait
                    partition.panics().logBy(PanicLog.NONE);
                    partition.turn().cause().end();
                }
            });
        }
    }
}
