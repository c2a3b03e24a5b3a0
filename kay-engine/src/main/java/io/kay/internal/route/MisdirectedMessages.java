package io.kay.internal.route;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.message.MessageType;
import io.kay.message.Step;

/**
 * Handles messages and questions with an impossible address: no instance has it, or its type has no handler for them.
 * The compiler rejects such code, so the id was forged or its type was lost. Any thread.
 */
public final class MisdirectedMessages {

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetter.class);
    private static final LogLimit.Rule MISDIRECTED = new LogLimit.Rule(1, Duration.ofSeconds(10), LOG::warn);

    /** What is wrong with an address. Warnings are limited for each reason separately. */
    private enum Reason {
        NOBODY("is the id of no instance"),
        GUEST("belongs to a page of a browser that is gone"),
        DOMAIN("belongs to a domain that this system cannot reach"),
        TYPE("belongs to no actor type of this system"),
        MESSAGE("addresses a type without a handler for it: "),
        BUILD("comes from another build; this one does not know it, or has another version of it");

        private final String text;
        private final String summary;

        Reason(String text) {
            this.text = text;
            this.summary = "{} more dead letters were like the one that " + text.replace(": ", "");
        }
    }

    private final Registry registry;
    private final DeadLetters deadLetters;
    private final LogLimit logLimit;
    private final MessageHandles handles;

    public MisdirectedMessages(Registry registry, DeadLetters deadLetters, LogLimit logLimit) {
        this.registry = registry;
        this.deadLetters = deadLetters;
        this.logLimit = logLimit;
        this.handles = new MessageHandles(registry.messages());
    }

    /** Finds the handles that a dead letter takes with it. */
    public MessageHandles handles() {
        return handles;
    }

    /** A message to an address that does not belong to this system, or of which no actor type understands it. */
    public void unrouted(long to, MessageType type, Supplier<?> message) {
        count(to, type.codec().name(), message);
        warn(to, type);
        Object carrier = handles.mayBeIn(type.tag()) ? message.get() : null;
        if (carrier != null && carrier.getClass() == type.codec().type()) { // else its constructor has rejected it
            deadLetters.failHandles(to, EncodedMessage.onHeap(type, carrier));
        }
    }

    /** Fails the step, if any, that has sent such a message. A page that is gone is no mistake. */
    void tellStep(@Nullable Step step, long to, MessageType type) {
        if (step != null && reason(to) != Reason.GUEST) {
            step.noteNoRecipient(DeadLetters.NOBODY, to, type.codec().type(), why(to, type));
        }
    }

    /** A message to several actor types, of which this one does not understand it. */
    void unrouted(RegisteredType<?> recipient, long to, MessageType type, Supplier<?> message) {
        count(recipient, to, type.codec().name(), message);
        warn(to, type);
    }

    /** A message from or to a page of another build, which this one cannot read, by the name of its class. */
    public void unknown(long to, String message) {
        count(to, message, () -> "an unknown " + message);
        warn(Reason.BUILD, () -> message + " is a dead letter: it " + Reason.BUILD.text
                + ". Update the application on all machines before any of them sends new messages");
    }

    private void count(long to, String className, Supplier<?> message) {
        RegisteredType<?>[] recipients = recipients(to);
        for (RegisteredType<?> recipient : recipients) {
            count(recipient, to, className, message);
        }
        if (recipients.length == 0) {
            deadLetters.nobody(to, className, message);
        }
    }

    private void count(RegisteredType<?> recipient, long to, String className, Supplier<?> message) {
        Mailbox mailbox = Id.slot(to) == Id.ALL_SLOTS ? recipient.mailboxes().getFirst() : recipient.mailbox(to);
        mailbox.counters().misdirected();
        deadLetters.misdirected(recipient.name(), to, className, message);
    }

    /** A question to such an address. Returns the reason why it has no answer. */
    public NoSuchInstanceException refuse(long to, MessageType type, Object question) {
        registry.calls().whenKept(() -> {
            count(to, type.codec().name(), () -> question);
            warn(to, type);
        });
        return new NoSuchInstanceException("No instance answers " + name(type) + ": " + why(to, type));
    }

    /** The actor types of an address, none if no instance can have it. */
    private RegisteredType<?>[] recipients(long to) {
        if (Id.slot(to) == Id.ALL_SLOTS || registry.typeOf(to) != null) {
            return registry.types(to);
        }
        return new RegisteredType<?>[0];
    }

    private String why(long to, MessageType type) {
        List<String> deaf = Arrays.stream(recipients(to))
                .filter(recipient -> !recipient.understands(type))
                .map(RegisteredType::name)
                .toList();
        return new Id<>(to) + " " + reason(to).text + (deaf.isEmpty() ? "" : String.join(", ", deaf));
    }

    private Reason reason(long to) {
        if (recipients(to).length > 0) {
            return Reason.MESSAGE;
        }
        if (to == Id.none().bits()) {
            return Reason.NOBODY;
        }
        if (registry.isHere(to)) {
            return Reason.TYPE;
        }
        return OtherDomains.isGuest(Id.domain(to)) ? Reason.GUEST : Reason.DOMAIN;
    }

    private static String name(MessageType type) {
        return type.codec().type().getSimpleName();
    }

    private void warn(long to, MessageType type) {
        Reason reason = reason(to);
        if (reason == Reason.GUEST) {
            registry.others().missed(to); // guests come and go: that is no mistake
            return;
        }
        warn(reason, () -> name(type) + " is a dead letter: " + why(to, type) + ". "
                + (reason == Reason.NOBODY ? "Test ids with isNone() before sending"
                        : "Read ids from outside with parse of Actors or ActorSystem, which refuses such ids"));
    }

    private void warn(Reason reason, Supplier<String> text) {
        logLimit.write(MISDIRECTED, reason.summary, () -> LOG.warn("{}", text.get()));
    }
}
