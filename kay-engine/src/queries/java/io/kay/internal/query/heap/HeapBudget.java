package io.kay.internal.query.heap;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.InspectionException;
import io.kay.internal.guard.Digits;
import io.kay.internal.guard.Text;

/**
 * The heap that all queries of a process share, in bytes. Any thread.
 *
 * <p>Small queries share a quarter of it. The rest belongs to one large query at a time, so that one always gets to its
 * end. Nobody knows beforehand how much a query needs: it takes bytes as it goes. If there are none, it gives back all
 * that it has, waits, and begins again. As no query waits while it has bytes, there is no deadlock.
 */
public final class HeapBudget {

    /** The system property for its size. It is not a setting of a system, as several may share the process. */
    public static final String PROPERTY = "io.kay.query.heap";

    private static final Pattern SIZE = Pattern.compile("(\\d{1,9})([mg])b?");
    private static final int DEFAULT_SHARE_OF_HEAP = 3;
    private static final int PAGES = 64;

    private static @Nullable HeapBudget ofProcess;

    private final long total;
    private final long forAllSmall;
    private final long forOneSmall;
    private final long forLarge;

    // Guarded by this, as are the fields of the leases. No other lock is taken under it.
    private final Map<Long, Lease> leases = new HashMap<>();
    private final SequencedSet<Lease> waiting = new LinkedHashSet<>();
    /** Those among the waiting for which the part of the small ones would do. */
    private final SequencedSet<Lease> waitingSmall = new LinkedHashSet<>();
    private long reservedBySmall;
    /** Null only if nobody waits. */
    private @Nullable Lease large;
    /** Begins at random, so that the number of a lease means nothing to another process. */
    private long nextNumber = ThreadLocalRandom.current().nextLong();

    HeapBudget(long total) {
        this.total = total;
        this.forAllSmall = total / 4;
        this.forOneSmall = forAllSmall / 4;
        this.forLarge = total - forAllSmall;
    }

    /** {@return the budget of this process} */
    public static synchronized HeapBudget ofProcess() {
        if (ofProcess == null) {
            ofProcess = separate();
        }
        return ofProcess;
    }

    /** {@return a budget of the same size that nobody else uses} */
    public static HeapBudget separate() {
        return new HeapBudget(size(System.getProperty(PROPERTY), Runtime.getRuntime().maxMemory()));
    }

    static long size(@Nullable String setting, long heap) {
        if (setting == null) {
            return heap / DEFAULT_SHARE_OF_HEAP;
        }
        Matcher size = SIZE.matcher(setting.strip().toLowerCase(Locale.ROOT));
        long bytes = size.matches() ? Long.parseLong(size.group(1)) << (size.group(2).equals("m") ? 20 : 30) : 0;
        if (bytes == 0 || bytes > heap) {
            throw new IllegalArgumentException("The system property " + PROPERTY + " is '" + Text.line(setting, 40)
                    + "'; use a size from 1m to that of the heap, which is " + (heap >> 20) + "m");
        }
        return bytes;
    }

    /** {@return the bytes at which a page ends that a slow consumer may hold for long} */
    public long pageBytes() {
        return total / PAGES;
    }

    /** The most bytes of one query. */
    public long forOneQuery() {
        return forLarge;
    }

    /** {@return a lease without any bytes yet} */
    public synchronized Lease open() {
        Lease lease = new Lease(nextNumber++);
        leases.put(lease.number, lease);
        return lease;
    }

    /** A lease of the same limit that never waits for other queries, for the few rows that a transaction locks. */
    public Lease openApart() {
        return new HeapBudget(total).open();
    }

    /** A lease for a query that found too few bytes. {@link Lease#granted} says when it may begin again. */
    public Lease queue(long needed) {
        Lease lease;
        List<Lease> granted;
        synchronized (this) {
            lease = open();
            waiting.add(lease);
            if (needed <= forOneSmall) {
                lease.promised = Math.min(2 * needed, forOneSmall); // it will probably grow further
                waitingSmall.add(lease);
            }
            granted = grant();
        }
        announce(granted);
        return lease;
    }

    /** The open lease with a number, if it is one of this process. */
    public synchronized @Nullable Lease find(long number) {
        return leases.get(number);
    }

    private List<Lease> grant() {
        if (waiting.isEmpty()) {
            return List.of();
        }
        List<Lease> granted = new ArrayList<>();
        while (!waitingSmall.isEmpty() && reservedBySmall + waitingSmall.getFirst().promised <= forAllSmall) {
            Lease lease = waitingSmall.removeFirst();
            waiting.remove(lease);
            lease.reserve(lease.promised);
            granted.add(lease);
        }
        if (large == null && !waiting.isEmpty()) {
            Lease first = waiting.removeFirst();
            waitingSmall.remove(first);
            large = first;
            granted.add(first);
        }
        return Collections.unmodifiableList(granted);
    }

    private static void announce(List<Lease> granted) {
        for (int i = 0; i < granted.size(); i++) {
            granted.get(i).granted.complete(true);
        }
    }

    /** Why a query has to wait. */
    String whyBusy() {
        return "Other queries use the " + shown(total) + " of heap that all queries of a process share (-D" + PROPERTY
                + ")";
    }

    private static String shown(long bytes) {
        return bytes < 10 << 20 ? Digits.grouped(bytes >> 10) + " KiB" : Digits.grouped(bytes >> 20) + " MiB";
    }

    /** What one query has of the budget, in all domains of the process. Any thread. */
    public final class Lease {

        public final long number;
        /** Completed if it has waited and may begin. Continuations must not block. */
        public final CompletableFuture<Boolean> granted = new CompletableFuture<>();

        private long used;
        /** What it has of the part of the small ones. It keeps that until it is closed or becomes the large one. */
        private long reserved;
        private long promised;
        private long refused;
        /** Volatile: written under the lock, read without it by readers that only want to end early. */
        private volatile boolean closed;

        private Lease(long number) {
            this.number = number;
        }

        /** Takes bytes, or throws a {@link Shortage}. Never waits. */
        public void take(long bytes) {
            synchronized (HeapBudget.this) {
                requireOpen();
                long needed = used + bytes;
                if (needed > forLarge) {
                    throw Shortage
                            .tooLarge("it needs more than " + shown(forLarge) + " of heap, which is three quarters"
                                    + " of what all queries of a process share (-D" + PROPERTY + ")");
                }
                if (needed > reserved && !equals(large)) {
                    if (needed <= forOneSmall && reservedBySmall - reserved + needed <= forAllSmall) {
                        reserve(needed);
                    } else if (large == null) {
                        reserve(0);
                        large = this;
                    } else {
                        refused = Math.max(refused, needed);
                        throw Shortage.busy(whyBusy());
                    }
                }
                used = needed;
            }
        }

        /**
         * Takes bytes for an inspection, which does not begin again.
         *
         * @param bytes how many
         * @param advice how it would need fewer
         * @throws InspectionException if there are too few
         */
        public void takeOrRefuse(long bytes, String advice) {
            try {
                take(bytes);
            } catch (Shortage shortage) {
                throw new InspectionException(shortage.isPassing() ? shortage.getMessage() + "; try again, or " + advice
                        : "The result is too large: " + shortage.getMessage() + "; " + advice);
            }
        }

        private void reserve(long bytes) {
            reservedBySmall += bytes - reserved;
            reserved = bytes;
        }

        public void free(long bytes) {
            synchronized (HeapBudget.this) {
                used -= bytes;
            }
        }

        /** What it would have needed when other queries had the heap; 0 if that has not happened. */
        public long refused() {
            synchronized (HeapBudget.this) {
                return refused;
            }
        }

        public void requireOpen() {
            if (closed) {
                throw Shortage.busy("The query has ended");
            }
        }

        public boolean isClosed() {
            return closed;
        }

        /** Gives all its bytes back, or ends its wait. It may be called again. */
        public void close() {
            List<Lease> next;
            synchronized (HeapBudget.this) {
                closed = true;
                reserve(0);
                if (equals(large)) {
                    large = null;
                }
                waiting.remove(this);
                waitingSmall.remove(this);
                next = grant();
                leases.remove(number);
            }
            announce(next);
        }
    }
}
