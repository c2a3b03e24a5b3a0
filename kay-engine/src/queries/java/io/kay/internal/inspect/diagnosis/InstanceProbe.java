package io.kay.internal.inspect.diagnosis;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.NamedTimer;
import io.kay.PanicScope;
import io.kay.internal.emit.Feeds;
import io.kay.internal.extension.Listing;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.panic.Panics;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.timer.TimerSearch;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.LockView;
import io.kay.internal.turn.run.Partition;

/** Reads what one domain has about one id or key. Any thread; for one request. */
public final class InstanceProbe {

    private final Partition partition;
    private final Panics panics;
    private final Timers timers;
    private final TimeSource time;
    private final Function<Function<Partition, InstanceView>, CompletableFuture<InstanceView>> owner;
    private final @Nullable KeyedRecipient address;
    /** Volatile: the owner completes these two before the future of its look, and the caller reads them. */
    private volatile Id<?> id;
    private volatile byte @Nullable [] key;
    /** Volatile: set by the caller, read by the owner. It guards no other data. */
    private volatile boolean abandoned;

    /**
     * Reads nothing yet.
     *
     * @param id none if the key names the instance
     * @param address that of a {@link KeyAddress}; null if the id names the instance
     * @param owner has the owner of the partition look at it between two turns
     */
    public InstanceProbe(Partition partition, Id<?> id, @Nullable KeyedRecipient address, Panics panics, Timers timers,
            TimeSource time,
            Function<Function<Partition, InstanceView>, CompletableFuture<InstanceView>> owner) {
        this.partition = partition;
        this.id = id;
        this.address = address;
        this.panics = panics;
        this.timers = timers;
        this.time = time;
        this.owner = owner;
        if (address != null) {
            key = KeySuffix.key(MemorySegment.ofArray(address.suffix()), address.suffix().length);
        }
    }

    /** The number of its partition within the type. */
    public int partition() {
        return partition.mailbox().index();
    }

    /** The clock of the system. */
    public TimeSource time() {
        return time;
    }

    /** Returns the id of the instance, or none if a key names it and it has not been found yet. */
    public Id<?> id() {
        return id;
    }

    /** Returns the key as people write it, or null if an id names the instance and its key is not known yet. */
    public @Nullable String key() {
        byte[] known = key;
        KeyFormat format = partition.type().keyFormat();
        return known == null || format == null ? null : format.show(known);
    }

    /** The domain that has taken the key over, and gets its messages if no instance here has it; null if none. */
    public @Nullable Integer nextDomain() {
        long next = address == null ? Id.none().bits() : partition.type().keyedAfter(address);
        return next == Id.none().bits() ? null : Id.domain(next);
    }

    /** Overtakes queued messages, also during a panic. It waits for a handler that runs in the partition. */
    public CompletableFuture<InstanceView> look() {
        return owner.apply(_ -> abandoned
                ? new InstanceView(null, false, false, Listing.unread("Abandoned"), Listing.unread("Abandoned"), null)
                : see());
    }

    /** Nobody waits for the look. So those that pile up behind a slow handler cost nothing when it returns. */
    public void abandon() {
        abandoned = true;
    }

    private InstanceView see() {
        InstanceStore store = partition.store();
        if (address != null) {
            id = partition.find(address);
        }
        int row = id.isNone() ? InstanceStore.NONE : store.find(id.bits());
        boolean alive = row != InstanceStore.NONE;
        KeyFormat format = partition.type().keyFormat();
        if (alive && format != null) {
            key = format.read(store.chunk(row), store.offset(row), store.tails());
        }
        MessageSearch search = new MessageSearch(partition.queued(), id.bits(), key, alive, time);
        Listing<InstanceView.Waiting> waiting = search.run();
        LockView lock = partition.turn().lockOf(id.bits(), key);
        return new InstanceView(alive ? partition.image(row) : null,
                !alive && (search.hasBirth() || (lock != null && lock.exclusive())),
                partition.isPaused() || partition.turn().paused().reason(id.bits()) != null, waiting,
                alive ? new AnswerSearch(partition, row).run() : Listing.of(List.of()), lock);
    }

    /** The panics of the instance and those that pause its type or the system, the oldest first. Needs no worker. */
    public List<Pause> pauses() {
        return panics.open()
                .stream()
                .filter(open -> open.panic().scope() == PanicScope.SYSTEM
                        || (open.mailbox().type() == partition.type() && (open.panic().scope() == PanicScope.TYPE
                                || (!id.isNone() && open.panic().id().equals(id)))))
                .map(Pause::of)
                .toList();
    }

    /** The subscriptions to the instance, of all processes. Needs no worker once the id is known. */
    public List<Feeds.Subscriber> subscribers() {
        return partition.turn().emissions().subscribersOf(id.bits());
    }

    /** The timers to its id or key that its partition keeps, the next first. Needs no worker. */
    public Listing<NamedTimer.Pending> timers() {
        TimerSearch search = new TimerSearch(timers, id.bits(), key, Listing.MAX_ENTRIES);
        boolean whole = search.run(partition.mailbox());
        return new Listing<>(search.total(), search.next(),
                whole ? null : "Its partition has too many timers to search them all");
    }
}
