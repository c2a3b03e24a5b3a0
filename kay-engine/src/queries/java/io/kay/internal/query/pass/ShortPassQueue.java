package io.kay.internal.query.pass;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

import io.kay.internal.route.Operation;
import io.kay.internal.turn.run.Partition;

/**
 * The {@linkplain ShortPass short passes} that wait for one partition. A partition runs one task of queries in each turn,
 * so all of them share one task. If messages wait, they also share one marker that follows these. Owner only, unless a
 * method says otherwise.
 */
final class ShortPassQueue {

    /** Messages and scans get their turn after so long. */
    private static final long SLICE_NANOS = 250_000;
    /** The same in a simulation, where no time passes. */
    private static final int SLICE_PASSES = 256;

    private final QueryHost host;
    private final Partition partition;
    /** Any thread adds to it. */
    private final Queue<ShortPass.Visit> arrived = new ConcurrentLinkedQueue<>();
    /** Those whose earlier messages are handled. */
    private final Queue<ShortPass.Visit> due = new ArrayDeque<>();
    /** Whether the task is queued. Volatile: set after a pass is added, and cleared before the task looks for any. */
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** What the marker of a pass waits for. */
    enum Wait {
        /** Messages in the inbox and at locks, and decisions. */
        FOR_ALL,
        FOR_DECISIONS,
        /** The inbox and decisions. The inbox is read for it even if many messages wait at locks. */
        OF_TRANSACTION
    }

    ShortPassQueue(QueryHost host, Partition partition) {
        this.host = host;
        this.partition = partition;
    }

    /** Any thread. */
    void add(ShortPass.Visit pass) {
        arrived.add(pass);
        schedule();
    }

    private void schedule() {
        if (!scheduled.getAndSet(true)) {
            try {

                partition.mailbox().executeSoon(this::run, this::abandon);
            } catch (OutOfMemoryError e) {
                scheduled.set(false); // the next pass tries again
                throw e;
            }
        }
    }

    /** After the workers have left the partition for good. Any thread. */
    private void abandon(Throwable reason) {
        List<ShortPass.Visit> left = new ArrayList<>(due);
        due.clear();
        scheduled.set(false);
        for (ShortPass.Visit pass; (pass = arrived.poll()) != null;) {
            left.add(pass);
        }
        left.forEach(pass -> pass.abandon(reason));
    }

    private void run() {
        scheduled.set(false);
        try {
            admit();
            long start = host.time.nanoTime();
            for (int i = 0; i < SLICE_PASSES && !due.isEmpty() && host.time.nanoTime() - start < SLICE_NANOS; i++) {
                due.remove().read(partition);
            }
            if (!due.isEmpty() || !arrived.isEmpty()) {
                schedule();
            }
        } catch (OutOfMemoryError _) {
            // Others have filled the heap, and a query must not panic the system. The timeout ends a pass that is lost.
        }
    }

    /** The passes are taken before the messages are fetched, so that none misses a message that was sent before it. */
    private void admit() {
        List<ShortPass.Visit> passes = new ArrayList<>();
        for (int i = 0; i < SLICE_PASSES && !arrived.isEmpty(); i++) {
            ShortPass.Visit pass = arrived.remove();
            if (pass.isReturning()) {
                due.add(pass);
            } else {
                passes.add(pass);
            }
        }
        if (passes.isEmpty()) {
            return;
        }
        partition.fetchFromIngress();
        if (partition.hasHandledAll()) {
            due.addAll(passes);
        } else {
            post(passes, Wait.OF_TRANSACTION);
            post(passes, Wait.FOR_DECISIONS);
            post(passes, Wait.FOR_ALL);
        }
    }

    private void post(List<ShortPass.Visit> passes, Wait wait) {
        List<ShortPass.Visit> alike = new ArrayList<>();
        for (ShortPass.Visit pass : passes) {
            if (pass.kindOfWait() == wait) {
                alike.add(pass);
            }
        }
        if (!alike.isEmpty()) {
            host.post(partition, new Marker(alike, wait), wait == Wait.OF_TRANSACTION);
        }
    }

    private final class Marker implements Operation {

        private final List<ShortPass.Visit> passes;
        private final Wait wait;

        Marker(List<ShortPass.Visit> passes, Wait wait) {
            this.wait = wait;
            this.passes = passes;
        }

        @Override
        public void run() {
            try {
                due.addAll(passes);
                schedule();
            } catch (OutOfMemoryError _) {
                // As in the task.
            }
        }

        /** Lets those of its passes go on that need none. */
        @Override
        public boolean needsDecisions() {
            if (passes.removeIf(pass -> !pass.needsDecisions(partition) && due.add(pass))) {
                schedule();
            }
            return !passes.isEmpty();
        }

        @Override
        public boolean isQuery() {
            return true;
        }

        @Override
        public boolean hasWaitedForMessages() {
            return wait == Wait.FOR_DECISIONS;
        }

        @Override
        public void abandon(Throwable reason) {
            passes.forEach(pass -> pass.abandon(reason));
        }
    }
}
