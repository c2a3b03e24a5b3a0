package io.kay.internal.step;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Operation;
import io.kay.internal.turn.run.Partition;
import io.kay.message.Step;

/**
 * Holds a step until the application's types in one domain have handled the messages that they have already. It puts a
 * marker behind the messages of each partition that has any, so idle types cost a few reads. Any thread.
 */
final class Backlog {

    private final StepHost host;
    private final Step step;
    private final Queue<Marker> markers = new ConcurrentLinkedQueue<>();

    Backlog(StepHost host, Step step) {
        this.host = host;
        this.step = step;
    }

    /** The partitions that a step waits for. The built-in types are left out, like the listeners that they serve. */
    static Mailbox[] ofApplication(StepHost host) {
        return host.registry()
                .mailboxes()
                .stream()
                .filter(mailbox -> !mailbox.type().definition().isBuiltIn())
                .toArray(Mailbox[]::new);
    }

    /** A paused type is not waited for. If the step needs it, it fails then. */
    void await(Mailbox[] mailboxes) {
        for (Mailbox mailbox : mailboxes) {
            if (mailbox.hasHandledAll()) {
                continue;
            }
            host.ingress().publish(mailbox);
            if (mailbox.essential().messages() > 0) {
                mark(mailbox, true);
            }
            if (!mailbox.isPaused()) {
                mark(mailbox, false);
            }
        }
    }

    private void mark(Mailbox mailbox, boolean essential) {
        Marker marker = new Marker(host.partitions().of(mailbox));
        step.hold();
        markers.add(marker);
        host.ingress().post(mailbox, essential, marker);
    }

    /** Stops waiting for the types that a panic has paused meanwhile. */
    void skipPaused() {
        for (Marker marker : markers) {
            if (marker.partition.mailbox().isPaused() && marker.passed.compareAndSet(false, true)) {
                step.release();
            }
        }
    }

    /** The partitions that the step still waits for. */
    List<Mailbox> awaited() {
        return markers.stream().filter(marker -> !marker.passed.get()).map(one -> one.partition.mailbox()).toList();
    }

    private final class Marker implements Operation {

        final Partition partition;
        /** Decides whether the partition or the clock releases the step. It guards no other data. */
        final AtomicBoolean passed = new AtomicBoolean();

        Marker(Partition partition) {
            this.partition = partition;
        }

        @Override
        public void run() {
            if (passed.compareAndSet(false, true)) {
                step.release(partition.turn().completions());
            }
        }

        @Override
        public void abandon(Throwable reason) {
            step.fail(host.stopped());
        }

        // An earlier message may wait for a lock, or its handler for a call.
        @Override
        public boolean isQuery() {
            return true;
        }

        @Override
        public boolean needsDecisions() {
            return false;
        }
    }
}
