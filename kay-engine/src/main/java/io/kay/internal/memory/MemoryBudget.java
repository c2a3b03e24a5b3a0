package io.kay.internal.memory;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The off-heap memory that all systems and links of one machine of a cluster take together. It keeps no sum: a storage
 * adds up the others when it takes memory from the operating system, which costs far more. Any thread.
 */
public final class MemoryBudget {

    private static final ScopedValue<Share> BUILDING = ScopedValue.newInstance();

    final MemoryWarning warning = new MemoryWarning();
    private final int domains;
    /** Changed under the lock of this object, so that no storage is trimmed while it closes. */
    private final List<Share> shares = new CopyOnWriteArrayList<>();

    // Volatile: written by threads that build systems, read by any.
    private volatile long setting;
    private volatile LongSupplier ofProcess = () -> Long.MAX_VALUE;
    private volatile boolean perDomain;

    /** What a share needs of its {@link ChunkStorage}. */
    interface Account {

        /** All that it has from the operating system, in bytes. */
        long allocatedBytes();

        /** The part of that which copies for snapshots take. */
        long copyBytes();

        /** The part that is neither a copy nor kept for reuse, and so will not come free by itself. */
        long heldBytes();

        /** Returns what it keeps for reuse. */
        void trim();
    }

    /**
     * A budget whose limit comes with the first system.
     *
     * @param domains how many share the room for messages that arrive
     */
    public MemoryBudget(int domains) {
        this.domains = domains;
    }

    /** The share of the system that this thread {@linkplain Share#build builds}, if that has one. */
    public static Optional<Share> building() {
        return BUILDING.isBound() ? Optional.of(BUILDING.get()) : Optional.empty();
    }

    /** For one system that will run. */
    public Share share() {
        return new Share(false);
    }

    /** For one dry run. It ends soon, so it does not keep the instances of others from growing. */
    public Share trial() {
        return new Share(true);
    }

    /** Counts a storage that is never refused: a link that cannot read a frame would hold up all domains. */
    public void count(ChunkStorage buffers) {
        share().open(buffers.account());
    }

    /** The {@code kay.memory-limit} of its systems; 0 if none is set. */
    public long setting() {
        return setting;
    }

    /** Lets a limit that is set count for each domain. Together they get what the process has, and at least that. */
    public void countSettingPerDomain() {
        perDomain = true;
    }

    /** In bytes. Without a setting it shrinks as the program loads classes. */
    public long limit() {
        return setting == 0 || perDomain ? Math.max(setting, ofProcess.getAsLong()) : setting;
    }

    /** All bytes that are taken now. */
    public long allocatedBytes() {
        return shares.stream().mapToLong(share -> share.account.allocatedBytes()).sum();
    }

    /** The bytes that are taken for good: without dry runs, copies for snapshots, and what is kept for reuse. */
    public long heldBytes() {
        return shares.stream().filter(share -> !share.trial).mapToLong(Share::heldBytes).sum();
    }

    long copyBytes() {
        return shares.stream().mapToLong(share -> share.account.copyBytes()).sum();
    }

    synchronized void trim() {
        shares.forEach(share -> share.account.trim());
    }

    /** The part of one system. */
    public final class Share {

        private final boolean trial;

        // Volatile: written by the threads that build, allocate and close, read by any.
        @SuppressWarnings("NullAway.Init") // set before the budget lists this share
        private volatile Account account;
        private volatile boolean open;
        private volatile long lastHeld;
        private volatile long refused;
        private volatile LongSupplier onHeap = () -> 0;

        private Share(boolean trial) {
            this.trial = trial;
        }

        /**
         * Lets the system that a builder makes on this thread take this share. It is no option of the builder, as a
         * machine with voters leaves the builder to the application.
         */
        public <T> T build(Supplier<T> builder) {
            try {
                return ScopedValue.where(BUILDING, this).call(builder::get);
            } catch (RuntimeException | Error e) {
                close();
                throw e;
            }
        }

        /**
         * Tells the budget what the system was built with.
         *
         * @param limit its {@code kay.memory-limit}, 0 if none is set
         * @param process gives what the process has outside its heap
         */
        public void configure(long limit, LongSupplier process) {
            ofProcess = process;
            setting = limit;
        }

        /** How many domains share the room for messages that arrive. */
        public int domains() {
            return domains;
        }

        /** Sets what gives the bytes that the queues of this system take on the heap. */
        public void queuesOnHeap(LongSupplier bytes) {
            onHeap = bytes;
        }

        /** The bytes that the queues of all other systems take on the heap. */
        public long othersQueuedOnHeap() {
            long bytes = 0;
            for (Share share : shares) {
                bytes += share == this ? 0 : share.onHeap.getAsLong();
            }
            return bytes;
        }

        /** As {@link MemoryBudget#heldBytes}, for this system; after its end, what it held last. */
        public long heldBytes() {
            return open ? account.heldBytes() : lastHeld;
        }

        /** What the system would have held with the last allocation that the budget refused; 0 if there was none. */
        public long refusedBytes() {
            return refused;
        }

        MemoryBudget budget() {
            return MemoryBudget.this;
        }

        /** Whether the system has a limit of its own, below that of the budget. */
        boolean hasOwnLimit() {
            return perDomain && setting != 0;
        }

        /** What this system and all lasting ones hold. */
        long heldWithOthers() {
            return MemoryBudget.this.heldBytes() + (trial ? heldBytes() : 0);
        }

        void refuse(long total) {
            refused = total;
        }

        void open(Account storage) {
            synchronized (MemoryBudget.this) {
                account = storage;
                open = true;
                shares.add(this);
            }
        }

        void close() {
            synchronized (MemoryBudget.this) {
                lastHeld = heldBytes();
                open = false;
                shares.remove(this);
            }
        }
    }
}
