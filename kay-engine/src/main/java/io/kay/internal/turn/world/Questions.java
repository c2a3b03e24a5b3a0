package io.kay.internal.turn.world;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collector;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.PanickedException;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.door.Ingress;
import io.kay.internal.memory.SlotCursor;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.panic.PanicSummary;
import io.kay.internal.panic.Panics;
import io.kay.internal.reply.AskExpiry;
import io.kay.internal.reply.AskFuture;
import io.kay.internal.reply.FailureSummary;
import io.kay.internal.reply.InstanceOutcome;
import io.kay.internal.reply.Results;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.MisdirectedMessages;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.turn.request.Requests;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.message.Block;

/** Writes questions to an outbox whose answers are futures. By the owner of the outbox. */
public final class Questions {

    /** Of an answer that says nothing about its question. */
    private static final short ANY_TAG = 0;

    private final Registry registry;
    private final MisdirectedMessages unrouted;
    private final Panics panics;
    private final AskExpiry expiry;
    private final Results results;
    private final Ingress sender;
    private final Partitions partitions;
    private final DomainQuestions elsewhere;
    private final Duration timeout;
    private final Set<Unfinished> unfinished = ConcurrentHashMap.newKeySet();

    /** Another domain has asked many instances, and the answers have not ended. */
    private record Unfinished(int asker, long number) {}

    /**
     * The questions of one system.
     *
     * @param timeout of asks that do not specify their own
     */
    public Questions(Ingress sender, Panics panics, AskExpiry expiry, Results results, Partitions partitions,
            DomainQuestions elsewhere, Duration timeout) {
        this.registry = sender.routing().registry();
        this.unrouted = sender.routing().unrouted();
        this.panics = panics;
        this.expiry = expiry;
        this.results = results;
        this.sender = sender;
        this.partitions = partitions;
        this.elsewhere = elsewhere;
        this.timeout = timeout;
    }

    /** Timeout of asks that do not specify their own. */
    Duration timeout() {
        return timeout;
    }

    /** As {@link Results#refused}. */
    public <T> CompletableFuture<T> refused(Throwable reason) {
        return results.refused(reason);
    }

    /** The exception for an ask to an address of many instances. */
    public static IllegalArgumentException many(Id<?> all) {
        return new IllegalArgumentException(
                all + " addresses many instances, but ask is for one; use collect or a stream of answers");
    }

    /** As {@link AskExpiry#refusal}; see {@link Panics#reasonNowOrLater}. */
    @Nullable
    PanickedException refusalNowOrLater(long to, MessageType type, CompletableFuture<?> result,
            Consumer<PanickedException> paused) {
        return type.essential() ? null : panics.reasonNowOrLater(to, result, paused);
    }

    /** Why not all addressed types understand a question, null if they do. Any thread. */
    @Nullable
    public Throwable misdirection(long to, MessageType type, Object question) {
        boolean answerable;
        if (Id.slot(to) == Id.ALL_SLOTS) {
            RegisteredType<?>[] types = registry.types(to);
            for (RegisteredType<?> asked : types) {
                if (asked.definition().answersLater(asked.handler(type.tag()))) {
                    return new IllegalArgumentException(Requests.uncollectable(asked.name(), type));
                }
            }
            answerable = types.length > 0 ? Arrays.stream(types).allMatch(asked -> asked.understands(type))
                    : registry.reaches(to, type);
        } else {
            answerable = registry.reaches(to, type);
        }
        return answerable ? null : unrouted.refuse(to, type, question);
    }

    /** Why a handler's question to one instance is refused, null if it may be asked. */
    @Nullable
    public Throwable refusal(Id<?> to, MessageType type, Object question) {
        if (to.isAll()) {
            return many(to);
        }
        if (!registry.reaches(to.bits(), type)) {
            return unrouted.refuse(to.bits(), type, question);
        }
        return expiry.refusal(to.bits(), type);
    }

    /** Asks one instance for a handler that needs a future instead of a reply. */
    @SuppressWarnings("unchecked") // it will be completed with the question's answer type
    <R> CompletableFuture<R> askForHandler(Outbox outbox, Id<?> to, Question<?, R> question, Duration within) {
        if (to.isAll()) {
            throw many(to);
        }
        MessageType type = outbox.find(question);
        Throwable refused = refusal(to, type, question);
        return refused != null ? CompletableFuture.failedFuture(refused)
                : (CompletableFuture<R>) ask(outbox, true, to.bits(), type, question,
                        EncodedMessage.onHeap(type, question), within);
    }

    /**
     * Asks one instance on behalf of the owner of the outbox, who gets the answer as an external thread would.
     *
     * @param encoded the question, null if it can be written directly
     */
    private CompletableFuture<Object> ask(Outbox outbox, boolean byHandler, long to, MessageType type, Object question,
            @Nullable EncodedMessage encoded, Duration within) {
        Throwable refused = expiry.refusal(to, type);
        if (refused != null) {
            return byHandler ? CompletableFuture.failedFuture(refused) : results.refused(refused);
        }
        AskFuture ask = expiry.expect(to, type, within);
        if (byHandler) {
            Results.keepInside(ask);
        }
        if (encoded == null) {
            outbox.ask(to, type, question, ask.number(), Envelope.ASKED_FROM_OUTSIDE);
        } else {
            outbox.put(Envelope.QUESTION, registry.lane(to, type), to, encoded, ask.number(),
                    Envelope.ASKED_FROM_OUTSIDE);
        }
        return ask;
    }

    /** A spawning record as a message, with the key of its instance if that has one. */
    EncodedMessage spawning(Object spawning) {
        MessageType type = registry.messages().of(spawning);
        RegisteredType<?> born = registry.spawned(type);
        EncodedMessage encoded = sender.encoded(type, spawning);
        return born.keyFormat() == null ? encoded : encoded.before(born.keyOf(spawning).suffix());
    }

    /**
     * Spawns an instance on behalf of the owner of the outbox. That is a question to the new instance, and the answer is
     * its id.
     *
     * @param kind {@link Envelope#TRY_SPAWN} or {@link Envelope#FIND_OR_SPAWN}
     */
    @SuppressWarnings("unchecked") // it will be completed with the id of the instance
    <A> CompletableFuture<Id<A>> spawn(Outbox outbox, EncodedMessage spawning, byte kind) {
        long to = registry.birthplace(spawning);
        Throwable refused = expiry.refusal(to, spawning.type());
        if (refused != null) {
            return CompletableFuture.failedFuture(refused);
        }
        AskFuture birth = expiry.expect(to, spawning.type(), timeout);
        Results.keepInside(birth);
        outbox.spawn(spawning, kind, birth.number());
        return (CompletableFuture<Id<A>>) (CompletableFuture<?>) birth;
    }

    /**
     * Asks this domain for the instance with a key. The answer is its id, or that of none. Fails with a
     * {@link PanickedException} if the actor type is paused before the question has its turn.
     */
    public CompletableFuture<Object> findHere(Outbox outbox, Mailbox owner, KeyedRecipient key, Duration staleness) {
        CompletableFuture<Object> result = results.of("the " + owner.type().name() + " with a key", List.of(owner));
        PanickedException paused = panics.reasonNowOrLater(key.to(), result, reason -> fail(result, reason));
        if (paused == null) {
            outbox.operation(owner, false,
                    new FindOperation(this, results, partitions.of(owner), key, staleness, result));
        } else {
            fail(result, paused);
        }
        return result;
    }

    /** Asks another domain for the instance with a key. The answer is its id, or that of none. */
    public CompletableFuture<Object> findAway(Outbox outbox, long recipient, KeyedRecipient key) {
        MessageType birth = Objects.requireNonNull(registry.typeAnywhere(recipient)).birth();
        AskFuture ask = expiry.expect(recipient, birth, timeout);
        outbox.put(Envelope.FIND, registry.userLaneAway(recipient), recipient,
                EncodedMessage.checked(birth, key.suffix()), ask.number(), Envelope.ASKED_FROM_OUTSIDE);
        return ask;
    }

    /** Collects for a handler that owns the outbox. */
    <R, X> CompletableFuture<X> collect(Outbox outbox, Mailbox asker, long to, Object question,
            Collector<? super R, ?, X> collector) {
        MessageType type = registry.messages().of(question);
        Throwable misdirected = misdirection(to, type, question);
        return misdirected == null ? collect(outbox, asker, to, type, question, null, collector)
                : CompletableFuture.failedFuture(misdirected);
    }

    /**
     * Collects on behalf of the owner of the outbox.
     *
     * @param asker the partition of the handler that asks, null for an external thread
     * @param known the question, null if it is not yet encoded
     */
    public <R, X> CompletableFuture<X> collect(Outbox outbox, @Nullable Mailbox asker, long to, MessageType type,
            Object question, @Nullable EncodedMessage known, Collector<? super R, ?, X> collector) {
        if (Id.slot(to) != Id.ALL_SLOTS) {
            @SuppressWarnings("unchecked") // it will be completed with the question's answer type
            CompletableFuture<R> answer =
                    (CompletableFuture<R>) ask(outbox, asker != null, to, type, question, known, timeout);
            return SingleCollect.one(answer, collector);
        }
        List<Partition> asked = partitions.of(registry.mailboxesOf(to));
        EncodedMessage encoded = known == null ? sender.encoded(type, question) : known;
        var collecting = new CollectOperation<>(results, encoded, collector, asked, elsewhere.lanes(to, encoded),
                elsewhere);
        CompletableFuture<X> result = collecting.result();
        if (asker != null) {
            Results.keepInside(result);
        }
        if (admit(to, type, result, asker)) {
            collecting.send(outbox, to);
        }
        return result;
    }

    /**
     * Whether a question to many instances may be queued. Its result fails if a panic pauses them, now or before it is
     * complete.
     *
     * @param asker the partition of the handler that asks, else null. If that is paused too, it gets its answers after
     *     the resume, as it does for a question to one instance
     */
    public boolean admit(long to, MessageType type, CompletableFuture<?> result, @Nullable Mailbox asker) {
        Throwable refused = refusalNowOrLater(to, type, result, reason -> {
            if (asker == null || !asker.isPaused()) {
                fail(result, reason);
            }
        });
        if (refused != null) {
            fail(result, refused);
        }
        return refused == null;
    }

    private void fail(CompletableFuture<?> result, Throwable panic) {
        results.release(result, null, panic);
    }

    /** Asks all instances of an address on behalf of another domain. */
    public void collectFor(int asker, long number, Outbox outbox, long to, EncodedMessage question) {
        Throwable refused = refusalOfMany(to, question.type());
        if (refused != null) {
            refuse(outbox, asker, number, question.type(), refused);
        } else {
            new DomainCollect(question, partitions.of(registry.mailboxesOf(to)), asker, number, sender, this)
                    .send(outbox, to);
        }
    }

    /** The answers to another domain begin. */
    public void begin(int asker, long number) {
        unfinished.add(new Unfinished(asker, number));
    }

    /** Whether answers to another domain have begun and not ended. */
    public boolean hasUnfinished() {
        return !unfinished.isEmpty();
    }

    /** The answers to another domain have ended. */
    void end(int asker, long number) {
        unfinished.remove(new Unfinished(asker, number));
    }

    /**
     * Tells another domain which answers will not end if this one stops now. At a cut.
     *
     * @return the messages, not from the pool; none if all answers to that domain have ended
     */
    public Block interruptions(int domain) {
        List<Unfinished> open =
                unfinished.stream().filter(question -> Envelope.domain(question.asker) == domain).toList();
        int length = Envelope.size(Envelope.ANSWER) + 1;
        Block block = EncodedMessage.open(new byte[open.size() * length]);
        for (Unfinished question : open) {
            int start = block.end();
            Envelope.write(block, start, length, ANY_TAG, Envelope.ANSWER, question.number, 0, question.asker);
            block.putByte(start + length - 1, Envelope.INTERRUPTED);
            block.append(start + length, false);
        }
        return block;
    }

    /** Why the instances of an address do not answer another domain, null if they do. */
    @Nullable
    public Throwable refusalOfMany(long to, MessageType type) {
        return Arrays.stream(registry.types(to)).allMatch(asked -> asked.understands(type)) ? expiry.refusal(to, type)
                : new NoSuchInstanceException("Not all actor types of the address have a handler for the question");
    }

    /** Sends a page to the domain that asked for it. */
    public void answerPage(Outbox outbox, int asker, long number, MessageType type,
            @Nullable AnswerPage<Object> page, @Nullable Throwable failure) {
        if (page != null) {
            page.answers().forEach(answer -> outbox.answer(asker, type, number, answer));
            outbox.noAnswer(asker, type.tag(), type.essential(), number, Envelope.ENDED,
                    new CollectEnd(page.next(), page.leftOut(), null).bytes());
            end(asker, number);
        } else {
            refuse(outbox, asker, number, type, failure);
        }
    }

    /** Tells another domain why there are no answers, or no more of them. */
    void refuse(Outbox outbox, int asker, long number, MessageType type, @Nullable Throwable reason) {
        byte outcome = switch (reason) {
            case HandlerFailedException failure -> FailureSummary.outcome(failure);
            case PanickedException _ -> Envelope.PANICKED;
            case RefusedException _ -> Envelope.REFUSED;
            case null, default -> Envelope.NO_INSTANCE;
        };
        byte[] description = switch (reason) {
            case HandlerFailedException failure -> FailureSummary.of(failure);
            case PanickedException panicked -> PanicSummary.of(panicked.panic());
            case RefusedException refusal -> InstanceOutcome.describe(refusal);
            case null, default -> new byte[0];
        };
        outbox.noAnswer(asker, type.tag(), type.essential(), number, outcome, description);
        end(asker, number);
    }

    /** The operation that asks the next instances of one partition, and its result. */
    public <R> PageOperation<R> page(Mailbox asked, SlotCursor from, int ofPartitions, EncodedMessage question,
            int limit) {
        return new PageOperation<>(partitions.of(asked), from, ofPartitions, question, limit, results, sender);
    }
}
