package io.kay.internal.timer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.commit.Commits;
import io.kay.internal.door.Ingress;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.lifecycle.Clock;
import io.kay.internal.message.Origin;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Routing;
import io.kay.message.Block;
import io.kay.message.Moment;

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
    /** Whether partitions follow recorded times. Volatile: cleared after the replay, read by the workers. */
    private volatile boolean recorded;
    /** Set before the system is built. */
    private long resumed;
    /** Of the record that a replay has reached. Volatile: written by the thread that replays, read by the workers. */
    private volatile @Nullable Moment replayed;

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

    /** Has partitions follow the times of a journal, from before the system is built until its replay has ended. */
    public void followJournal(boolean follow) {
        recorded = follow;
        time.observeJumps(!follow);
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
    long downtime() {
        Moment at = replayed;
        return at != null && !time.isStarted() ? at.now() - at.uptime() : time.now() - time.uptime();
    }

    public boolean isRecorded() {
        return recorded;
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

    private void checkOutages() {
        checkOutagesLater();
        outages.check();
    }

    /** Sends a tick of the clock. */
    void send(Mailbox to, boolean paused) {
        ingress.publish(to);
        put(to, new Tick(time.now(), time.uptime(), paused, outages.graceMillis(to.type())));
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
