package io.kay.timer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.commit.Commits;
import io.kay.door.Ingress;
import io.kay.inbox.BlockPool;
import io.kay.lifecycle.Clock;
import io.kay.message.Block;
import io.kay.message.Moment;
import io.kay.message.Origin;
import io.kay.route.Mailbox;
import io.kay.route.RegisteredType;
import io.kay.route.Routing;

/** Brings the ticks of one system into inboxes, from the clock or from a journal. Any thread. */
public final class Ticks {

    private static final Logger LOG = LoggerFactory.getLogger(Ticks.class);

    private final SystemTime time;
    private final Clock clock;
    private final Outages outages;
    private final BlockPool blocks;
    private final Ingress ingress;
    /** By lane. */
    private final List<Ticker> tickers = new ArrayList<>();
    /** Volatile: cleared after the replay of a journal that is not continued, read by the workers. */
    private volatile @Nullable Recorder recorder;
    /** Set before the system is built. */
    private long resumed;
    /** Of the record that a replay has reached. Volatile: written by the thread that replays, read by the workers. */
    private volatile @Nullable Moment replayed;

    /** Records ticks in a journal. */
    public interface Recorder {

        /**
         * Records a tick with the present times and passes it to {@link Ticks#put}, so that journal and inbox agree on
         * its place. Called by the clock, which holds no lock.
         *
         * @return false if that is impossible now; the clock tries again
         */
        boolean tick(Mailbox to, boolean paused);

        /** The same for {@link Ticks#bringTime}. Called by the owner of the partition. */
        void bringTime(Mailbox to);
    }

    Ticks(Ingress ingress, Clock clock, Commits commits) {
        Routing routing = ingress.routing();
        this.ingress = ingress;
        this.time = new SystemTime(ingress.time());
        this.clock = clock;
        this.outages = new Outages(routing, ingress.durability(), commits, time);
        this.blocks = routing.blocks();
        for (Mailbox mailbox : routing.registry().mailboxes()) {
            tickers.add(new Ticker(mailbox, this, time, clock, ingress.room()));
        }
    }

    public SystemTime time() {
        return time;
    }

    public Outages outages() {
        return outages;
    }

    public Ticker of(Mailbox mailbox) {
        return tickers.get(mailbox.lane());
    }

    /** Has all ticks recorded, and partitions follow recorded times. Before the system is built. */
    public void recordBy(@Nullable Recorder journal) {
        recorder = journal;
        time.observeJumps(journal == null);
    }

    /** The wall time at which the snapshot was restored for the run that the journal records, or else for this one. */
    public long resumed() {
        return resumed;
    }

    public void resumed(long wallTime) {
        resumed = wallTime;
    }

    /** The epoch of {@link #resumed}. After the stored clocks are restored, and before the journal is read. */
    ClockEpoch resumedEpoch() {
        return time.jumps().epochOf(new Moment(resumed, time.uptime()));
    }

    public void replayAt(Moment moment) {
        replayed = moment;
    }

    /**
     * Wall clock minus uptime, for a timer that is being set. A replay takes both from its record, or a timer at a fixed
     * rate would catch up the downtime and the jumps of the clock since then.
     */
    long downtime(boolean mayBeReplayed) {
        Moment at = replayed;
        return mayBeReplayed && at != null && !time.isStarted() ? at.now() - at.uptime()
                : time.now() - time.uptime();
    }

    public boolean isRecorded() {
        return recorder != null;
    }

    /** Starts the uptime and the clock's ticks. What is overdue comes before all that is sent after this call. */
    void start() {
        time.start();
        outages.start();
        tickers.forEach(Ticker::start);
        if (outages.areMeasured() && !time.source().isVirtual()) { // a simulation would never come to rest
            checkOutagesLater();
        }
    }

    private void checkOutagesLater() {
        try {
            var _ = clock.after(Outages.PERIOD, this::checkOutages);
        } catch (RejectedExecutionException e) {
            LOG.debug("The clock has stopped", e);
        }
    }

    /** A paused type gets no regular ticks. Without some, a start after a crash would not know of the outage. */
    private void checkOutages() {
        checkOutagesLater();
        outages.check();
        try {
            for (RegisteredType<?> type : ingress.routing().registry().types()) {
                if (isRecorded() && outages.hasOutgrownTick(type)) {
                    var _ = send(type.mailboxes().getFirst(), true);
                }
            }
        } catch (ActorSystemStoppedException e) {
            LOG.debug("The journal takes no more ticks, as the system is stopping", e);
        }
    }

    /** Moves the recorded time of a partition by a tick, unless the journal is being replayed. */
    public void bringTime(Mailbox to) {
        if (time.isStarted() && !time.source().isVirtual() && recorder != null) {
            recorder.bringTime(to);
        }
    }

    /** Sends a tick of the clock. Returns false if it must be retried. */
    boolean send(Mailbox to, boolean paused) {
        if (recorder != null) {
            return recorder.tick(to, paused);
        }
        ingress.publish(to);
        put(to, new Tick(time.now(), time.uptime(), paused, outages.graceMillis(to.type())));
        return true;
    }

    /** Puts a tick behind all that is published to a partition. Works without free memory, as firing frees some. */
    public void put(Mailbox to, Tick tick) {
        Block block;
        try {
            block = blocks.acquireFitting(Tick.BYTES);
        } catch (OutOfMemoryError _) {
            block = blocks.onHeap(Tick.BYTES);
        }
        long since = time.source().nanoTime();
        block.fill(since);
        tick.appendTo(block);
        block.moment(isRecorded() ? new Moment(tick.now(), tick.uptime()) : null);
        of(to).issued(tick);
        if (!time.isStarted()) {
            outages.replayed(to.type(), tick.graceMillis());
        }
        block.origin(Origin.TIMER);
        (tick.paused() ? to.essential() : to.user()).offer(block);
        to.schedule(since);
    }
}
