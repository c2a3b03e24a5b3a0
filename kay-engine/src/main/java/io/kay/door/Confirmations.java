package io.kay.door;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.JournalException;
import io.kay.KayException;
import io.kay.guard.Durations;
import io.kay.guard.Interrupts;
import io.kay.link.Channel;
import io.kay.link.DomainStreams;
import io.kay.message.MessageType;
import io.kay.route.OtherDomains;
import io.kay.route.Registry;
import io.kay.route.Scheduler;

/**
 * The one place where an acknowledgement waits: until the journal or a commit, and other domains, have what a thread
 * sent, after each message or once after many. Any thread.
 */
final class Confirmations {

    private static final int[] NO_LANES = {};

    private final Registry registry;
    private final IngressLog log;
    private final OutputGate gate;
    private final Scheduler workers;
    private final Duration patience;
    /** Null without a cluster. Set before the system is built, hence before any message from outside. */
    private @Nullable DomainStreams others;
    /** Bound while a thread sends many messages. */
    private final ScopedValue<Unconfirmed> together = ScopedValue.newInstance();

    /** How many threads send many messages or wait for them. Volatile: raised before a link can see their first. */
    private final AtomicInteger batches = new AtomicInteger();

    /**
     * The confirmations of one system.
     *
     * @param patience how long a sender waits until another domain confirms its message
     */
    Confirmations(Registry registry, IngressLog log, OutputGate gate, Scheduler workers, Duration patience) {
        this.registry = registry;
        this.log = log;
        this.gate = gate;
        this.workers = workers;
        this.patience = patience;
    }

    /** What a thread has sent and not yet waited for. One thread. */
    private final class Unconfirmed {

        /** The journal's ticket for the last message, 0 for none. It stands for all before it, too. */
        private long ticket;
        /** The commit that contains the last message. */
        private long commit = OutputGate.NO_COMMIT;
        /** The lanes to other domains that messages took, and whether these were essential. */
        private final Map<Integer, Boolean> away = new HashMap<>();

        void await() {
            if (ticket != 0) {
                log.await(ticket);
            }
            if (commit != OutputGate.NO_COMMIT) {
                gate.await(commit);
            }
            for (Map.Entry<Integer, Boolean> lane : away.entrySet()) {
                awaitDomain(lane.getKey(), lane.getValue());
            }
        }
    }

    /** Other domains confirm messages from now on. */
    void expectFrom(@Nullable DomainStreams streams) {
        others = streams;
    }

    /**
     * Runs code that sends many messages, and then waits once for all of them, also if the code throws. What users' code
     * sends within is among them.
     */
    void together(Runnable sending) {
        batches.incrementAndGet();
        try {
            sendAndAwait(sending);
        } finally {
            batches.decrementAndGet();
        }
    }

    boolean hasBatches() {
        return batches.get() > 0;
    }

    /** Whether only the commit of another domain can acknowledge what the caller does, as this one is a front. */
    boolean areRemote(Policy policy) {
        return registry.fronts().isSelf() && (!policy.answered() || together.isBound());
    }

    private void sendAndAwait(Runnable sending) {
        Unconfirmed sent = new Unconfirmed();
        try {
            ScopedValue.where(together, sent).run(sending);
        } catch (Throwable thrown) { // whoever gets it relies on the earlier messages being durable
            try {
                sent.await();
            } catch (KayException unconfirmed) {
                unconfirmed.addSuppressed(thrown);
                throw unconfirmed;
            }
            throw thrown;
        }
        sent.await();
    }

    /** The commit that acknowledges what the caller has done under the lock of an outbox, which it still holds. */
    long commitFor(Policy policy) {
        if (!gate.isOn() || !policy.journaled() || log.isOn()) {
            return OutputGate.NO_COMMIT;
        }
        if (workers.isCurrent()) { // it cannot wait, but the answer of its handler can
            gate.changeShared();
            return OutputGate.NO_COMMIT;
        }
        if (policy.answered()) {
            if (!together.isBound()) {
                return OutputGate.NO_COMMIT;
            }
            gate.acknowledgeQuestions();
        }
        long commit = gate.change();
        return policy.waits() ? commit : OutputGate.NO_COMMIT;
    }

    /** Waits until a commit is durable. */
    void awaitCommit(long commit) {
        if (together.isBound()) {
            together.get().commit = Math.max(together.get().commit, commit);
        } else {
            gate.await(commit);
        }
    }

    /** Waits until the journal has a message, unless its ticket is 0, and all other domains that it was sent to. */
    void await(long ticket, long to, MessageType type) {
        await(ticket, others == null ? NO_LANES : registry.lanesAway(to, type), type.essential());
    }

    /** The same for a command, which took a lane to another domain unless that is negative. */
    void awaitCommand(long ticket, int lane) {
        await(ticket, lane < 0 ? NO_LANES : new int[] {lane}, false);
    }

    private void await(long ticket, int[] lanes, boolean essential) {
        boolean later = together.isBound();
        Unconfirmed sent = later ? together.get() : new Unconfirmed();
        if (ticket != 0) {
            sent.ticket = ticket;
        }
        if (others != null && !workers.isCurrent()) {
            for (int lane : lanes) {
                sent.away.put(lane, essential);
            }
        }
        if (!later) {
            sent.await();
        }
    }

    /** Waits until a domain has confirmed all essential messages, or all others, that were sent to it so far. */
    private void awaitDomain(int lane, boolean essential) {
        int domain = registry.domainOf(lane);
        DomainStreams streams = others;
        if (streams == null || OtherDomains.isGuest(domain) || registry.fronts().contains(domain)
                || (domain == Id.HERE && registry.fronts().isSelf())) {
            return; // a guest confirms nothing, and a front, present or gone, has only guests
        }
        Channel channel = essential ? Channel.ESSENTIAL : Channel.USER;
        if (gate.isOn()) {
            // The commit has it, so it will arrive in any case. The wait lets a read through any machine find it.
            var _ = streams.awaitConfirmed(domain, channel, gate.isSimulated() ? 0 : Durations.nanos(patience));
        } else if (registry.fronts().isSelf()) {
            awaitCommitOf(streams, domain, channel);
        } else if (!streams.awaitConfirmed(domain, channel, Durations.nanos(patience))) {
            throw KayException.inDoubt(new JournalException("The message was sent, but domain " + domain
                    + " has not yet confirmed that it has it (waited up to " + patience
                    + "). It is lost if this process ends before that"));
        }
    }

    /** Waits like a sender at the gate of that domain: as long, and also if it is interrupted. */
    private void awaitCommitOf(DomainStreams streams, int domain, Channel channel) {
        long deadline = System.nanoTime() + Durations.nanos(gate.timeout());
        while (!Interrupts.setAside(() -> streams.awaitConfirmed(domain, channel, deadline - System.nanoTime()))) {
            if (deadline - System.nanoTime() <= 0) {
                throw KayException.inDoubt(new JournalException("Domain " + domain
                        + " has not confirmed a commit within "
                        + gate.timeout() + " (kay.inbox.max-wait); the health of the cluster tells why. The call may"
                        + " take effect or not; repeat it only with a request id"));
            }
        }
    }
}
