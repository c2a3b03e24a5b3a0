package io.kay.internal.transaction;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

import org.jspecify.annotations.Nullable;

import io.kay.internal.extension.EventSink;
import io.kay.internal.guard.PlaceWarnings;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.NoRoom;
import io.kay.internal.memory.Watermark;
import io.kay.internal.route.Routing;

/** What the transactions of all partitions of one domain share. Any thread. */
public final class DomainTransactions {

    private static final long MAX_HEAP_BYTES = Runtime.getRuntime().maxMemory() / 16;

    public final Routing routing;
    public final DomainCalls calls;
    public final Streams streams;
    public final NoteRouter router;
    public final UniqueRules rules;
    final KeySource keys;
    public final LifeCycle lifeCycle;
    public final Options options;
    /** The ids that callees have spawned, until their births are published or dropped. */
    public final Map<Long, Attempt> promised = new ConcurrentHashMap<>();

    public final TransactionCounts counts = new TransactionCounts();
    public final PlaceWarnings warnings = new PlaceWarnings();
    public final LongAdder locked = new LongAdder();
    /** Volatile: set while a front is built, read by any caller. */
    private volatile boolean supported;
    private final AtomicLong reserved = new AtomicLong();

    /**
     * The settings that concern transactions.
     *
     * @param resumes whether the domain starts from a stored state
     * @param events null if the system has none
     */
    public record Options(Duration timeout, boolean commits, boolean inCluster, boolean resumes,
            @Nullable EventSink events) {}

    /** The messages of this domain to others. */
    public interface Streams {
        /** Runs a brief action on any thread, once another domain has all that was sent to it so far. */
        void whenConfirmed(int domain, Runnable action);
    }

    public DomainTransactions(Routing routing, DomainCalls calls, Streams streams, LifeCycle lifeCycle, TimeSource time,
            KeySource keys, Options options) {
        this.keys = keys;
        this.routing = routing;
        this.calls = calls;
        this.streams = streams;
        this.lifeCycle = lifeCycle;
        this.options = options;
        this.supported = !options.inCluster || options.commits || time.isVirtual();
        this.router = new NoteRouter(routing.registry(), time, calls);
        this.rules = new UniqueRules(routing.registry(), calls, options.inCluster);
    }

    /** Refuses a set-up in which a crash could leave half of a transaction. Simulated machines without commits never crash. */
    public void requireSupported() {
        if (!supported) {
            throw needsCommits();
        }
    }

    /** A front needs no commits of its own, as other domains coordinate its transactions. */
    public void useAsFront() {
        supported = true;
    }

    public static IllegalStateException needsCommits() {
        return new IllegalStateException(
                "Transactions, @Unique and @GeneratedKey need commits in a cluster, or a crash could leave half of"
                        + " a change. Set kay.commits.enabled=true (builder: commits)");
    }

    /** Counts tentative changes as memory, so that the reserve has room for them when they are installed. */
    void reserve(long bytes, ChunkStorage storage, Watermark mark) {
        long others = bytes == 0 ? 0 : reserved.getAndAdd(bytes);
        if (bytes > 0 && (storage.exceeds(mark, others + bytes) || others > MAX_HEAP_BYTES)) {
            unreserve(bytes);
            throw NoRoom.error(bytes,
                    "the memory is too full for the changes of another transaction (kay.memory-limit). Try again later, let instances end, or raise the limit");
        }
    }

    void unreserve(long bytes) {
        if (bytes > 0) {
            reserved.addAndGet(-bytes);
        }
    }

    public UniqueRules rules() {
        return rules;
    }

    /** How many attempts with a root in this domain have ended without an outcome, mostly to give way to an older transaction. */
    public long restarted() {
        return counts.restarts.stream().mapToLong(LongAdder::sum).sum();
    }

    /** How many instances and keys were locked or waited for at the end of the last turns. */
    public long locked() {
        return locked.sum();
    }
}
