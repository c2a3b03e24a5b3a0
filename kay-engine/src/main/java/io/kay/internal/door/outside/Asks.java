package io.kay.internal.door.outside;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collector;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystemStoppedException;
import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Question;
import io.kay.internal.door.AnswerRoom;
import io.kay.internal.door.Entry;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.Input;
import io.kay.internal.door.Policy;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.AskExpiry;
import io.kay.internal.reply.AskFuture;
import io.kay.internal.reply.PendingAsks;
import io.kay.internal.reply.SystemFuture;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.turn.world.Questions;
import io.kay.stale.StaleReads;

/** Questions from external threads. Any thread. */
public final class Asks {

    private final Registry registry;
    private final Questions questions;
    private final Ingress ingress;
    private final AskExpiry expiry;
    private final AnswerPages pages;
    private final StaleCalls staleCalls;

    /** The number of the subscription that its one ask begins; {@link PendingAsks#NOBODY} for ordinary asks. */
    private final long subscription;

    public Asks(Ingress ingress, Questions questions, AskExpiry expiry, AnswerPages pages, StaleCalls staleCalls) {
        this(ingress, questions, expiry, pages, staleCalls, PendingAsks.NOBODY);
    }

    private Asks(Ingress ingress, Questions questions, AskExpiry expiry, AnswerPages pages, StaleCalls staleCalls,
            long subscription) {
        this.subscription = subscription;
        this.staleCalls = staleCalls;
        this.registry = ingress.routing().registry();
        this.expiry = expiry;
        this.questions = questions;
        this.ingress = ingress;
        this.pages = pages;
    }

    /** For the one ask that begins a subscription. It has that one's number, and its answer is never stale. */
    public Asks numbered(long ofSubscription) {
        return new Asks(ingress, questions, expiry, pages, staleCalls, ofSubscription);
    }

    /** Asks one instance. */
    public <A, R> CompletableFuture<R> ask(Id<A> to, Question<? super A, R> question, Duration timeout) {
        if (to.isAll()) {
            throw Questions.many(to);
        }
        MessageType type = registry.finder().find(question.getClass());
        Throwable refused = refusal(to.bits(), type, question);
        return refused != null ? questions.refused(refused)
                : submit(null, ingress.encode(Envelope.QUESTION, to.bits(), type, question), timeout);
    }

    /** Asks whichever instance has a key. */
    public <A, R> CompletableFuture<R> ask(KeyAddress<A> address, Question<? super A, R> question, Duration timeout) {
        KeyedRecipient to = registry.recipient(address);
        MessageType type = registry.finder().find(question.getClass());
        Throwable refused = refusal(to.to(), type, question);
        return refused != null ? questions.refused(refused)
                : submit(null, ingress.encode(Envelope.QUESTION, to, type, question), timeout);
    }

    /** Asks the instance that has the key of a spawning, which is spawned first if there is none. */
    public <A, R> CompletableFuture<R> ask(KeyedSpawning<A> spawning, Question<? super A, R> question,
            Duration timeout) {
        Input birth = ingress.encode(Envelope.SPAWN, spawning);
        Input asked = ingress.encode(Envelope.QUESTION, birth, question);
        Throwable paused = expiry.refusal(birth.to(), birth.type());
        Throwable refused = paused == null ? refusal(asked.to(), asked.type(), question) : paused;
        if (refused == null) { // the receiver answers a question that it cannot read, but such a birth would wait
            refused = ingress.unreadable(Id.domain(birth.to()), birth.to(), birth.type(), birth.message());
        }
        return refused != null ? questions.refused(refused) : submit(birth, asked, timeout);
    }

    /**
     * Spawns an instance, and tells what became of it.
     *
     * @param kind {@link Envelope#TRY_SPAWN} or {@link Envelope#FIND_OR_SPAWN}
     */
    public <A> CompletableFuture<Id<A>> spawn(Object spawning, byte kind, Duration timeout) {
        Input birth = ingress.encode(kind, spawning);
        Throwable refused = expiry.refusal(birth.to(), birth.type());
        return refused != null ? questions.refused(refused) : submit(null, birth, timeout);
    }

    /** Has another domain spawn an instance without a key, and tells what became of it. */
    public <A> CompletableFuture<Id<A>> spawnIn(int domain, Object spawning, Duration timeout) {
        MessageType type = registry.finder().find(spawning.getClass());
        long to = Id.bits(domain, registry.spawned(type).number(), Id.ALL_SLOTS, 0);
        return submit(null, ingress.encode(Envelope.TRY_SPAWN, to, type, spawning), timeout);
    }

    /** How stale the answer to a question of this thread may be. In a batch it must not overtake, so it may not. */
    public Duration staleness(Class<?> question) {
        Duration allowed = StaleReads.allowedFor(question);
        return allowed.isZero() || subscription != PendingAsks.NOBODY || ingress.isInBatch() ? Duration.ZERO : allowed;
    }

    /** Callers refuse first what a panic holds up, as the inbox of a paused partition may stay full. */
    private <R> CompletableFuture<R> submit(@Nullable Input birth, Input question, Duration timeout) {
        Throwable inconvertible = ingress.inconvertible(question.to(), question.type(), question.message());
        if (inconvertible != null) {
            return questions.refused(inconvertible);
        }
        Duration staleness =
                question.kind() == Envelope.QUESTION ? staleness(question.type().codec().type()) : Duration.ZERO;
        if (!staleness.isZero() && staleCalls.canCall(Id.domain(question.to()))) {
            return typed(staleCalls.askStale(birth, question, staleness, timeout));
        }
        try (Entry entry = ingress.admit(Policy.ASK, question.to(), question.typeAfter(birth))) {
            Throwable meanwhile = expiry.refusal(question.to(), question.typeAfter(birth));
            if (meanwhile != null) {
                return questions.refused(meanwhile);
            }
            AskFuture answer = expiry.expect(subscription, question.to(), question.type(), timeout);
            SystemFuture.continueIn(answer, ingress.routing().tracing(), entry.outbox().trace());
            if (!staleness.isZero() && ingress.gate().fencesReads()) {
                answer.allow(staleness);
            }
            try {
                if (birth == null) {
                    entry.append(question, answer.number(), Envelope.ASKED_FROM_OUTSIDE);
                } else {
                    entry.append(birth, question, answer.number());
                }
            } catch (OutOfMemoryError e) {
                var _ = answer.cancel(false);
                throw ingress.notSent(e);
            }
            return typed(answer);
        }
    }

    /**
     * The instance with a key, once what external threads have sent to it so far is handled. Fails with a
     * {@link io.kay.PanickedException} if its type is paused in this domain.
     */
    public <A> CompletableFuture<Optional<Id<A>>> find(KeyedRecipient key) {
        Mailbox owner = registry.mailboxOf(key.to());
        if (owner == null) {
            return findElsewhere(key);
        }
        ingress.awaitAnswers(key.to(), owner.type().birth());
        ingress.publish(owner); // successive requests of one client run on different threads
        try (Entry entry = ingress.admit(Policy.LOOKUP)) {
            CompletableFuture<Object> result =
                    questions.findHere(entry.outbox(), owner, key, staleness(KeyAddress.class));
            ingress.room().answers().charge(key.to(), result, AnswerRoom.ASK_BYTES);
            return found(result);
        } catch (ActorSystemStoppedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** The instance with a key in the domains after this one that may have it. */
    public <A> CompletableFuture<Optional<Id<A>>> findElsewhere(KeyedRecipient key) {
        RegisteredType<?> type = Objects.requireNonNull(registry.typeAnywhere(key.to()));
        long to = registry.isHere(key.to()) ? type.keyedAfter(key) : key.to();
        if (to == Id.none().bits()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        try (Entry entry = ingress.admit(Policy.QUERY, to, type.birth())) {
            return found(questions.findAway(entry.outbox(), to, key));
        }
    }

    private static <A> CompletableFuture<Optional<Id<A>>> found(CompletableFuture<Object> asked) {
        return asked.thenApply(answer -> {
            @SuppressWarnings("unchecked") // all instances with a key of this type are of this type
            Id<A> found = (Id<A>) answer;
            return found.isNone() ? Optional.empty() : Optional.of(found);
        });
    }

    private @Nullable Throwable refusal(long to, MessageType type, Object question) {
        Throwable refused = expiry.refusal(to, type);
        return refused == null ? questions.misdirection(to, type, question) : refused;
    }

    @SuppressWarnings("unchecked") // it will be completed with the question's answer type
    private static <R> CompletableFuture<R> typed(CompletableFuture<Object> future) {
        return (CompletableFuture<R>) (CompletableFuture<?>) future;
    }

    /** Asks all instances of an address, or one. */
    public <A, R, X> CompletableFuture<X> collect(Id<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        MessageType type = registry.finder().find(question.getClass());
        Throwable refused = refusal(to.bits(), type, question);
        if (refused != null) {
            return questions.refused(refused);
        }
        EncodedMessage encoded = to.isAll() || type.runsUserCode() ? ingress.encoded(type, question) : null;
        Throwable inconvertible = ingress.inconvertible(to.bits(), type, encoded == null ? question : encoded);
        if (inconvertible != null) { // before the domains of this version have handled it
            return questions.refused(inconvertible);
        }
        try (Entry entry = ingress.admit(Policy.QUERY, to.bits(), type)) {
            CompletableFuture<X> result =
                    questions.collect(entry.outbox(), null, to.bits(), type, question, encoded, collector);
            SystemFuture.continueIn(result, ingress.routing().tracing(), entry.outbox().trace());
            int parts = to.isAll() ? registry.mailboxesOf(to.bits()).size() : 0;
            ingress.room().answers().charge(to.bits(), result, (1L + parts) * AnswerRoom.ASK_BYTES);
            return result;
        }
    }

    /** Asks the next instances. */
    public <A, R> CompletableFuture<AnswerPage<R>> askNext(Id<A> to, Question<? super A, R> question, long cursor,
            int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("limit is " + limit + "; use 1 or more");
        }
        if (cursor == AnswerPage.END) {
            return CompletableFuture.completedFuture(new AnswerPage<>(List.of(), AnswerPage.END));
        }
        if (!to.isAll()) {
            return collect(to, question, Collectors.<R>toList())
                    .thenApply(answers -> new AnswerPage<>(answers, AnswerPage.END));
        }
        MessageType type = registry.finder().find(question.getClass());
        Throwable misdirected = questions.misdirection(to.bits(), type, question);
        Throwable refused = misdirected == null ? expiry.refusal(to.bits(), type) : misdirected;
        if (refused != null) {
            return questions.refused(refused);
        }
        return pages.next(to.bits(), ingress.encoded(type, question), cursor, limit);
    }
}
