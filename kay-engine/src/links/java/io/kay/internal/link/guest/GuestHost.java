package io.kay.internal.link.guest;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.domain.DomainListener;
import io.kay.domain.DomainListener.DomainGone;
import io.kay.internal.dispatch.plain.CallChecks;
import io.kay.internal.door.Entry;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.Input;
import io.kay.internal.door.Policy;
import io.kay.internal.emit.SubscriberBudget;
import io.kay.internal.guard.Quota;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.link.guest.Guest.Asked;
import io.kay.internal.link.guest.Guest.Outcome;
import io.kay.internal.memory.IdLimits;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.AskExpiry;
import io.kay.internal.reply.PendingAsks;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.GuestIncarnations;
import io.kay.internal.route.GuestType;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.Registry;

/**
 * Where pages of browsers join a system. What is sent to them leaves through {@link Departures}; what they send goes to the
 * inboxes like messages of external threads. Any thread. Has no thread of its own until the first guest joins.
 */
public final class GuestHost implements AutoCloseable {

    /** Under this number {@link IdLimits} keep the incarnations of guests. No actor type has it. */
    public static final int NO_TYPE = 0;
    /** Instances are reminded of a gone guest once in this time, however many dead letters it causes. */
    static final long REMINDER_NANOS = 10_000_000_000L;

    private static final Logger LOG = LoggerFactory.getLogger(GuestHost.class);

    private final List<GuestType> types;
    private final Ingress ingress;
    private final PendingAsks asks;
    private final AskExpiry expiry;
    private final Callbacks callbacks;
    private final SubscriberBudget.Account budget;
    private final Registry registry;
    private final GuestNumbers numbers;
    private final GuestIncarnations incarnations;
    /** Those that have joined, by domain. A broadcast visits all of them, and not all numbers that they could have. */
    private final Map<Integer, Guest> guests = new ConcurrentHashMap<>();
    private final Departures departures;
    private final Quota<List<Integer>> reminders = new Quota<>(1, REMINDER_NANOS, 0);

    /** The host of the system with a name, for guests with instances of some types. */
    public GuestHost(String system, List<GuestType> types, GuestNumbers numbers, Ingress ingress, PendingAsks asks,
            AskExpiry expiry, Callbacks callbacks, SubscriberBudget.Account budget) {
        this.types = types;
        this.numbers = numbers;
        this.ingress = ingress;
        this.asks = asks;
        this.expiry = expiry;
        this.callbacks = callbacks;
        this.budget = budget;
        this.registry = ingress.routing().registry();
        this.incarnations = registry.others().ownGuests();
        this.departures = new Departures(system, ingress, this);
        registry.others().onMissedGuest(this::remind);
        registry.others().onInterrupted(this::forgetGuestsOf);
    }

    /** The actor types and traits whose instances live at guests. */
    public List<GuestType> types() {
        return types;
    }

    /** What waits for pages is charged to this, as is what waits for other subscribers. */
    public SubscriberBudget.Account budget() {
        return budget;
    }

    /** The constraints that calls of guests must meet. */
    public CallChecks checks() {
        return ingress.routing().checks();
    }

    /** Memory for messages. */
    public BlockPool blocks() {
        return ingress.routing().blocks();
    }

    /** The types, traits and messages of the system. */
    public Registry registry() {
        return registry;
    }

    /**
     * Gives a number to a new guest. It receives nothing until it {@linkplain Guest#join joins}.
     *
     * @param hosted numbers of the types and traits of which it has instances
     * @return the guest, null if no number is free
     */
    public @Nullable Guest admit(Set<Integer> hosted) {
        GuestNumbers.Use use = numbers.take();
        return use == null ? null : new Guest(this, use, hosted);
    }

    void join(Guest guest) {
        departures.start();
        guests.put(guest.domain(), guest);
        registry.others().admit(guest.domain());
    }

    void leave(Guest guest) {
        if (guest.receiver() == null) { // nobody knows it
            numbers.giveBack(guest.use());
            return;
        }
        try {
            try (Entry entry = ingress.admit(Policy.GUEST, guest.domain())) {
                if (guest.isGone()) {
                    return;
                }
                guest.end();
                tell(entry, Id.EVERYWHERE, gone(guest.domain(), guest.incarnation()));
            }
            guest.refuseAll();
        } catch (ActorSystemStoppedException e) {
            LOG.debug("The system stops, and all guests are gone with it", e);
            return;
        }
        registry.others().dismiss(guest.domain());
        guests.remove(guest.domain());
        expiry.fail(guest::owns, new NoSuchInstanceException("The page of a browser with domain " + guest.domain()
                + " is gone; the question may have been handled or not"));
        numbers.giveBack(guest.use());
    }

    /**
     * Tells instances that all guests of earlier processes are gone. They learn it after the messages that these guests had
     * sent. When the system starts.
     */
    public void forgetEarlier() {
        if (numbers.before > 0) {
            ingress.publishAll();
            tell(OtherDomains.FIRST_GUEST, Id.EVERYWHERE, new DomainGone(OtherDomains.FIRST_GUEST,
                    OtherDomains.LAST_GUEST, incarnations.from(), incarnations.after(numbers.before)));
        }
    }

    /** Tells the instances here that the machine of another domain has failed, and all guests that it had are gone. */
    private void forgetGuestsOf(int domain) {
        if (!registry.holdsInstances()) {
            return; // each domain tells its own instances
        }
        GuestIncarnations theirs = GuestIncarnations.of(domain);
        tell(OtherDomains.FIRST_GUEST, Id.HERE, new DomainGone(OtherDomains.FIRST_GUEST, OtherDomains.LAST_GUEST,
                theirs.from(), theirs.to()));
    }

    /** Keeps the ids of a front's guests apart from those of earlier fronts with its number. Before the first guest. */
    public void succeed(int incarnation) {
        numbers.skip(Math.floorMod(incarnation * GuestIncarnations.APART, incarnations.to() - incarnations.from()));
    }

    /** Ends all guests, as the cluster has taken this machine for gone. */
    public void dismissAll() {
        guests.values().forEach(guest -> Objects.requireNonNull(guest.receiver()).dismissed());
    }

    private static DomainGone gone(int domain, int incarnation) {
        return new DomainGone(domain, domain, incarnation, incarnation + 1);
    }

    /** Tells instances again that a guest is gone, as somebody sends to it: the id has reached an instance too late. */
    private void remind(long missed) {
        int domain = Id.domain(missed);
        int incarnation = Id.incarnation(missed);
        if (reminders.enter(List.of(domain, incarnation), System.nanoTime())) {
            int where = incarnations.contains(incarnation) ? Id.EVERYWHERE : Id.HERE; // any machine may have sent it
            callbacks.run(() -> tell(domain, where, gone(domain, incarnation)));
        }
    }

    private void tell(int guest, int where, DomainGone gone) {
        try (Entry entry = ingress.admit(Policy.GUEST, guest)) {
            tell(entry, where, gone);
        } catch (ActorSystemStoppedException e) {
            LOG.debug("The system stops, and nobody needs to know which guests are gone", e);
        }
    }

    private void tell(Entry entry, int where, DomainGone gone) {
        Integer listeners = registry.traits().get(DomainListener.class.getName());
        if (listeners != null) {
            long all = Id.bits(where, listeners, Id.ALL_SLOTS, 0);
            entry.append(ingress.encode(Envelope.MESSAGE, all, registry.messages().of(gone), gone), 0, 0);
        }
    }

    /** The guest with a domain number, null if there is none. */
    @Nullable
    Guest guest(int domain) {
        return guests.get(domain);
    }

    /** Calls an action for all guests that a message is for. */
    void each(Predicate<Guest> which, Consumer<Guest> action) {
        for (Guest guest : guests.values()) {
            if (which.test(guest)) {
                action.accept(guest);
            }
        }
    }

    // What guests send

    /** Sends a message, or a question with a number, to one instance of a server. Never waits. */
    Outcome send(Guest guest, Input input, long number) {
        long to = input.to();
        int lane = registry.lane(to, input.type());
        if (lane == registry.lanes() || Id.slot(to) == Id.ALL_SLOTS || Id.version(to) == 0
                || OtherDomains.isGuest(Id.domain(to))) {
            return Outcome.NOBODY;
        }
        if (input.kind() == Envelope.QUESTION && expiry.refusal(to, input.type()) != null) {
            return Outcome.PANICKED;
        }
        if (!ingress.room().isHalfFree(lane) || ingress.gate().isRefusing()) {
            return Outcome.FULL;
        }
        try (Entry entry = ingress.admit(Policy.GUEST, guest.domain())) {
            if (guest.isGone()) {
                return Outcome.GONE;
            }
            entry.append(input, number, Envelope.askerOf(guest.domain(), guest.incarnation()));
            return Outcome.SENT;
        }
    }

    /** Tells whoever asked a guest what became of the question. */
    void answer(int guest, Asked question, byte outcome, byte[] payload) {
        MessageType type = question.type();
        if (question.asker() != Envelope.ASKED_FROM_OUTSIDE) {
            try (Entry entry = ingress.admit(Policy.GUEST, guest)) {
                entry.outbox()
                        .noAnswer(question.asker(), type.tag(), type.essential(), question.number(), outcome, payload);
            }
            return;
        }
        int envelope = Envelope.size(Envelope.ANSWER);
        byte[] answer = new byte[envelope + 1 + payload.length];
        answer[envelope] = outcome;
        System.arraycopy(payload, 0, answer, envelope + 1, payload.length);
        asks.answered(question.number(), type, EncodedMessage.open(answer), 0, ingress.routing());
    }

    /** For simulations, before the first guest joins: no thread delivers to guests, but each run of the result. */
    public Runnable deliverByCaller() {
        return departures.withoutThread();
    }

    /** Whether all that was sent to guests has reached their receivers. */
    public boolean isIdle() {
        return departures.isIdle();
    }

    /** Delivers nothing more. Call before the memory of messages is returned. */
    @Override
    public void close() {
        departures.close();
    }
}
