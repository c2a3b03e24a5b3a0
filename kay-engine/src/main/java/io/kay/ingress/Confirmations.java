package io.kay.ingress;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.JournalException;
import io.kay.KayException;
import io.kay.guard.Durations;
import io.kay.link.Channel;
import io.kay.link.DomainStreams;
import io.kay.message.MessageType;
import io.kay.route.OtherDomains;
import io.kay.route.Registry;

/**
 * Has external threads wait until the journal and other domains have what they sent: after each message, or once after
 * many. Any thread.
 */
final class Confirmations {

    private final Registry registry;
    private final IngressLog log;
    private final Duration patience;
    /** Null without a cluster. Set before the system is built, hence before any message from outside. */
    private @Nullable DomainStreams others;
    /** Bound while a thread sends many messages. */
    private final ScopedValue<Unconfirmed> together = ScopedValue.newInstance();

    /**
     * The confirmations of one system.
     *
     * @param patience how long a sender waits until another domain confirms its message
     */
    Confirmations(Registry registry, IngressLog log, Duration patience) {
        this.registry = registry;
        this.log = log;
        this.patience = patience;
    }

    /** What a thread has sent and not yet waited for. One thread. */
    private final class Unconfirmed {

        /** The journal's ticket for the last message, 0 for none. It stands for all before it, too. */
        private long ticket;
        /** The lanes to other domains that messages took, with one of these messages. */
        private final Map<Integer, MessageType> away = new HashMap<>();

        void await() {
            if (ticket != 0) {
                log.await(ticket);
            }
            away.forEach(Confirmations.this::awaitDomain);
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
        Unconfirmed sent = new Unconfirmed();
        try {
            ScopedValue.where(together, sent).run(sending);
        } catch (Throwable thrown) { // whoever gets it relies on the earlier messages being durable
            try {
                sent.await();
            } catch (JournalException unconfirmed) {
                unconfirmed.addSuppressed(thrown);
                throw unconfirmed;
            }
            throw thrown;
        }
        sent.await();
    }

    /** Waits until the journal contains a message as durably as configured. */
    void await(long ticket) {
        if (together.isBound()) {
            together.get().ticket = ticket;
        } else {
            log.await(ticket);
        }
    }

    /** Waits until all other domains that a message was sent to have confirmed it. */
    void await(long to, MessageType type) {
        if (others == null) {
            return;
        }
        for (int lane : registry.lanesAway(to, type)) {
            if (together.isBound()) {
                together.get().away.put(lane, type);
            } else {
                awaitDomain(lane, type);
            }
        }
    }

    /** Waits until a domain has confirmed all essential messages, or all others, that were sent to it so far. */
    private void awaitDomain(int lane, MessageType type) {
        int domain = registry.domainOf(lane);
        DomainStreams streams = others;
        if (streams == null || OtherDomains.isGuest(domain)) {
            return; // a page confirms nothing
        }
        if (!streams.awaitConfirmed(domain, type.essential() ? Channel.ESSENTIAL : Channel.USER,
                Durations.nanos(patience))) {
            throw KayException.inDoubt(new JournalException("The message was sent, but domain " + domain
                    + " has not yet confirmed that it has it (waited up to " + patience
                    + "). It is lost if this process ends before that"));
        }
    }
}
