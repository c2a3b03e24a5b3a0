package io.kay.internal.turn.world;

import java.time.Duration;
import java.time.Instant;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collector;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.NamedTimer;
import io.kay.Question;
import io.kay.Reply;
import io.kay.Spawning;
import io.kay.Timer;
import io.kay.internal.dispatch.plain.CallingWorld;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.Overload;
import io.kay.internal.extension.EventSink;
import io.kay.internal.extension.Publisher;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.Heap;
import io.kay.internal.guard.UserCode;
import io.kay.internal.guard.UsesReserve;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.AskExpiry;
import io.kay.internal.reply.AskFuture;
import io.kay.internal.reply.CaptureCheck;
import io.kay.internal.reply.PendingReplies;
import io.kay.internal.reply.PendingReply;
import io.kay.internal.reply.Results;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.Registry;
import io.kay.internal.timer.Repeat;
import io.kay.internal.turn.Runner;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.UndoableCall;
import io.kay.internal.turn.run.Partition;

/** The world of the handlers that one worker runs. */
public final class TurnWorld extends CallingWorld {

    private final Runner worker;
    private final Outbox outbox;
    private final UndoableCall call;
    private final Services services;
    private final Overload overload;
    private final IdentityHashMap<Class<?>, Draft<?>> drafts = new IdentityHashMap<>();
    private @Nullable Partition partition;

    /**
     * The parts of a system that handlers use.
     *
     * @param offloaded runs what handlers offload
     * @param sender brings the results of offloaded work
     * @param events null if the system has no events
     * @param makeTransactions returns once all partitions have their transactions
     */
    public record Services(Registry registry, Questions questions, AskExpiry expiry,
            BlockingTasks offloaded,
            Ingress sender, TimeSource time, @Nullable EventSink events, Runnable makeTransactions) {}

    public TurnWorld(Runner worker, Outbox outbox, Services services) {
        super(services.sender.routing().checks());
        this.worker = worker;
        this.outbox = outbox;
        this.call = worker.call();
        this.services = services;
        this.overload = services.sender.overload();
    }

    /** A turn of this partition begins. */
    public void enter(Partition entered) {
        partition = entered;
    }

    /** The turn has ended: nothing can be sent until the next one begins. */
    public void leave() {
        partition = null;
    }

    /** Whether the turn that runs, if any, may take so many bytes from the memory's reserve. */
    public boolean grantsReserve(long bytes) {
        return partition != null && partition.admission().grantsReserve(bytes);
    }

    /** Lets a limit act on the running call, which sends a message that its recipient cannot refuse. */
    private void admit(Object message) {
        if (overload.isActive()) {
            here().admission().sends(message.getClass());
        }
    }

    private Partition here() {
        if (partition == null || !worker.isCurrentThread()) {
            throw new IllegalStateException("A World can be used only in the handler that received it, on its"
                    + " thread; elsewhere use ActorSystem");
        }
        if (call.isOpen()) {
            call.follow();
        }
        return partition;
    }

    @Override
    public <A> void send(Id<A> to, Message<? super A> message) {
        here();
        admit(message);
        outbox.send(to.bits(), outbox.find(message), message);
    }

    /**
     * HotSpot inlines it into the handler, and then knows the classes of the recipient and the lambda. Neither is passed
     * on, so that neither is allocated.
     */
    @Override
    @SuppressWarnings("IfChainToSwitch") // a switch on types is a call that HotSpot would have to inline too
    public <A> void send(Class<A> type, Object to, Consumer<? super A> lambda) {
        int addressing;
        long number;
        if (to instanceof Id<?> id) {
            addressing = Draft.TO_ID;
            number = id.bits();
        } else if (to instanceof Long key) {
            addressing = Draft.TO_LONG_KEY;
            number = key;
        } else if (to instanceof Integer key) {
            addressing = Draft.TO_INT_KEY;
            number = key;
        } else if (to == null) {
            throw noRecipient(type);
        } else {
            super.send(type, to, lambda);
            return;
        }
        Draft<A> draft = draft(type);
        try {
            lambda.accept(draft.open(lambda.getClass(), addressing, number));
        } finally {
            draft.close();
        }
        sendDraft(type, draft);
    }

    /** HotSpot inlines it into the handler too. */
    @Override
    @SuppressWarnings("NullAway") // the superclass refuses the null
    public <A> Id<A> create(Class<A> type, Consumer<? super A> lambda) {
        if (lambda == null) {
            return super.create(type, null);
        }
        Draft<A> draft = draft(type);
        draft.requireNoKey();
        try {
            lambda.accept(draft.open(lambda.getClass(), Draft.TO_NEWBORN, 0));
        } finally {
            draft.close();
        }
        return new Id<>(spawnDraft(type, draft));
    }

    @SuppressWarnings("unchecked") // it was made for this class
    private <A> Draft<A> draft(Class<A> type) {
        here();
        Draft<A> draft = (Draft<A>) drafts.get(type);
        if (draft == null) {
            draft = new Draft<>(type, outbox, services.registry, checks());
            drafts.put(type, draft);
        }
        return draft.unused();
    }

    private <A> void sendDraft(Class<A> type, Draft<A> draft) {
        if (!draft.isReady()) {
            sendRecorded(type, Objects.requireNonNull(draft.recipient()), draft.take());
            return;
        }
        if (overload.isActive()) {
            MessageType birth = draft.birth();
            if (birth != null) {
                here().admission().sends(birth.codec().type());
            }
            here().admission().sends(draft.message().codec().type());
        }
        draft.send();
    }

    private <A> long spawnDraft(Class<A> type, Draft<A> draft) {
        if (!draft.isReady() || here().turn().repeatsDraws()) {
            return spawnRecorded(type, draft.take()).bits();
        }
        if (overload.isActive()) {
            here().admission().sends(draft.message().codec().type());
        }
        return draft.spawn();
    }

    @Override
    public <A> Id<A> spawn(Spawning<A> spawning) {
        TurnState turn = here().turn();
        admit(spawning);
        return new Id<>(turn.repeatsDraws() ? turn.hooks().spawn(spawning) : outbox.spawn(spawning));
    }

    @Override
    public @Nullable Object invoke(Object to, @Nullable Object question) {
        TurnState turn = here().turn();
        if (!turn.undoes()) {
            throw new IllegalStateException(turn.type().needsUndo("calls another instance"));
        }
        if (!turn.isEnlisted()) {
            services.makeTransactions.run();
        }
        return turn.transactions().hooks().call(to, question);
    }

    @Override
    public <A> Reply<Id<A>> trySpawn(Spawning<A> spawning) {
        here();
        return spawn(spawning, Envelope.TRY_SPAWN);
    }

    private <A> Reply<Id<A>> spawn(Object spawning, byte kind) {
        Questions questions = services.questions;
        return carrying(spawning,
                deliver(spawning.getClass(), questions.spawn(outbox, questions.spawning(spawning), kind)));
    }

    @Override
    public <A> void send(KeyAddress<A> to, Message<? super A> message) {
        here();
        admit(message);
        KeyedRecipient key = services.registry.recipient(to);
        outbox.send(key.to(), encoded(key, message));
    }

    private EncodedMessage encoded(KeyedRecipient key, Object message) {
        return EncodedMessage.keyed(outbox.shelf(), outbox.find(message), message, key.suffix());
    }

    @Override
    public <A> void send(KeyedSpawning<A> birth, Message<? super A> message) {
        here();
        admit(birth);
        admit(message);
        KeyedRecipient key = keyOf(birth);
        EncodedMessage follower = encoded(key, message);
        outbox.send(outbox.spawnBefore(encoded(key, birth), key, follower), follower);
    }

    @Override
    public void sendBirth(KeyedSpawning<?> birth) {
        here();
        admit(birth);
        outbox.spawn(encoded(keyOf(birth), birth), Envelope.SPAWN, Outbox.UNUSED);
    }

    private KeyedRecipient keyOf(KeyedSpawning<?> birth) {
        return services.registry.spawned(outbox.find(birth)).keyOf(birth);
    }

    @Override
    public <A> Reply<Id<A>> findOrSpawn(KeyedSpawning<A> spawning) {
        here();
        return spawn(spawning, Envelope.FIND_OR_SPAWN);
    }

    @Override
    public <A> Reply<Id<A>> trySpawn(KeyedSpawning<A> spawning) {
        here();
        return spawn(spawning, Envelope.TRY_SPAWN);
    }

    @Override
    public <A> Id<A> all(Class<A> typeOrTrait) {
        return services.registry.all(typeOrTrait);
    }

    @Override
    public <A> Id<A> here(Class<A> typeOrTrait) {
        return services.registry.here(typeOrTrait);
    }

    @Override
    public <A, R> Reply<R> ask(Id<A> to, Question<? super A, R> question) {
        return ask(to, question, services.questions.timeout());
    }

    @Override
    public <A, R> Reply<R> ask(Id<A> to, Question<? super A, R> question, Duration timeout) {
        Partition asker = here();
        MessageType type = outbox.find(question);
        if (overload.isActive() && (question.getClass().isAnnotationPresent(UsesReserve.class)
                || overload.whyCongested(question.getClass()) != null)) {
            admit(question);
        }
        long nanos = Durations.nanos(timeout);
        Throwable refused = services.questions.refusal(to, type, question);
        if (refused != null) {
            PendingReply<Object> reply = asker.replies().unnumbered();
            reply.expect(asker.turn().dispatcher().id(), question.getClass(), to.bits(), type.essential(), nanos);
            abandonIfUndone(asker, reply);
            outbox.operation(asker.mailbox(), false, asker.replies().expect(reply).of(null, refused));
            return carrying(question, typed(reply));
        }
        PendingReply<Object> reply = awaitAnswer(asker, to.bits(), type, nanos);
        outbox.ask(to.bits(), type, question, reply.number(), asker.mailbox().lane());
        return asker.requests().handles().mayBeIn(type) ? carrying(question, typed(reply)) : typed(reply);
    }

    /** As {@code ActorSystem.ask}, as a part of the running call. The recipient is an id, a key's address or a birth. */
    public <R> CompletableFuture<R> askForBean(Object to, Question<?, R> question, Duration timeout, Results results) {
        here();
        return forBean(switch (to) {
            case KeyAddress<?> key -> askByKey(services.registry.recipient(key), null, question, timeout);
            case KeyedSpawning<?> birth -> askByKey(keyOf(birth), birth, question, timeout);
            default -> services.questions.askForHandler(outbox, (Id<?>) to, question, timeout);
        }, question, results);
    }

    /** The same for {@code trySpawn} and {@code findOrSpawn}. */
    public <A> CompletableFuture<Id<A>> spawnForBean(Object birth, byte kind, Results results) {
        here();
        return forBean(services.questions.spawn(outbox, services.questions.spawning(birth), kind), birth, results);
    }

    /**
     * Lets a result leave the system. If the handler fails, the future is cancelled. That of a run which is repeated
     * never completes, or its continuations would take the repetition for a failure.
     */
    private <R> CompletableFuture<R> forBean(CompletableFuture<R> inside, Object asked, Results results) {
        Partition asker = here();
        asker.turn().watermark().raise();
        CompletableFuture<R> outside = results.of("the answer to " + asked.getClass().getSimpleName(), List.of());
        call.whenKept(() -> UserCode.whenDone(inside, (value, failure) -> results.release(outside, value, failure)));
        call.ifUndone(() -> {
            inside.cancel(false);
            if (!asker.turn().isSuspended()) {
                results.release(outside, null,
                        new CancellationException("The handler that asked was undone, so nothing was asked"));
            }
        });
        return outside;
    }

    /** Has the answer handles in a question or birth fail with its reply. */
    private <R> Reply<R> carrying(Object asked, Reply<R> reply) {
        here().requests().handles().asked((PendingReply<?>) reply, outbox.find(asked), asked);
        return reply;
    }

    /** The part of an ask that needs no object of the handler. The JIT compiles it apart, so that it can inline the rest. */
    private PendingReply<Object> awaitAnswer(Partition asker, long to, MessageType type, long nanos) {
        PendingReply<Object> reply = asker.replies().add(services.time.nanoTime() + nanos);
        reply.expect(asker.turn().dispatcher().id(), type.codec().type(), to, type.essential(), nanos);
        if (call.isOpen() && !asker.turn().isEnlisted()) {
            call.asks(asker.replies(), reply);
        } else {
            abandonIfUndone(asker, reply);
        }
        services.expiry.begin();
        return reply;
    }

    private void abandonIfUndone(Partition asker, PendingReply<?> reply) {
        if (call.isOpen()) {
            call.ifUndone(() -> asker.replies().abandon(reply));
            if (asker.turn().isEnlisted()) {
                call.whileHeld(() -> asker.replies().hide(reply), () -> asker.replies().show(reply));
            }
        }
    }

    @Override
    public <A, R> Reply<R> ask(KeyAddress<A> to, Question<? super A, R> question) {
        return ask(to, question, services.questions.timeout());
    }

    @Override
    public <A, R> Reply<R> ask(KeyAddress<A> to, Question<? super A, R> question, Duration timeout) {
        here();
        return carrying(question,
                deliver(question.getClass(), askByKey(services.registry.recipient(to), null, question, timeout)));
    }

    @Override
    public <A, R> Reply<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question) {
        return ask(birth, question, services.questions.timeout());
    }

    @Override
    public <A, R> Reply<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question, Duration timeout) {
        here();
        return carrying(birth,
                carrying(question, deliver(question.getClass(), askByKey(keyOf(birth), birth, question, timeout))));
    }

    @SuppressWarnings("unchecked") // it will be completed with the question's answer type
    private <R> CompletableFuture<R> askByKey(KeyedRecipient key, @Nullable KeyedSpawning<?> birth,
            Question<?, R> question, Duration timeout) {
        MessageType type = outbox.find(question);
        if (overload.isActive() && overload.whyCongested(question.getClass()) != null) {
            admit(question);
        }
        Throwable refused = services.questions.refusal(new Id<>(key.to()), type, question);
        if (refused == null && birth != null) {
            refused = services.expiry.refusal(key.to(), outbox.find(birth));
        }
        if (refused != null) {
            return CompletableFuture.failedFuture(refused);
        }
        EncodedMessage encoded = encoded(key, question);
        EncodedMessage spawning = birth == null ? null : encoded(key, birth);
        AskFuture answer = services.expiry.expect(key.to(), type, timeout);
        Results.keepInside(answer);
        long to = spawning == null ? key.to() : outbox.spawnBefore(spawning, key, encoded);
        outbox.put(Envelope.QUESTION, services.registry.lane(to, type), to, encoded, answer.number(),
                Envelope.ASKED_FROM_OUTSIDE);
        return (CompletableFuture<R>) answer;
    }

    @SuppressWarnings("unchecked") // it will receive the question's answer type
    private static <R> Reply<R> typed(PendingReply<Object> reply) {
        return (Reply<R>) reply;
    }

    @Override
    public <A, R, X> Reply<X> collect(Id<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        Mailbox asker = here().mailbox();
        requireNoCapture(collector);
        return deliver(question.getClass(), services.questions.collect(outbox, asker, to.bits(), question, collector));
    }

    @Override
    public <A, R, X> Reply<X> collect(KeyAddress<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        here();
        requireNoCapture(collector);
        return deliver(question.getClass(), SingleCollect
                .one(askByKey(services.registry.recipient(to), null, question, services.questions.timeout()),
                        collector));
    }

    private static void requireNoCapture(Collector<?, ?, ?> collector) {
        Stream.of(collector.supplier(), collector.accumulator(), collector.combiner(), collector.finisher())
                .forEach(function -> CaptureCheck.requireNone(function, "collect"));
    }

    @Override
    public <R> void answer(Answer<R> answer, R value) {
        here().requests().answers().answer(answer, value);
    }

    @Override
    public void refuse(Answer<?> answer, String reason) {
        here().requests().answers().refuse(answer, reason);
    }

    @Override
    public void refuse(Answer<?> answer, Object reason) {
        here().requests().answers().refuse(answer, reason);
    }

    @Override
    public void emit(Object value) {
        TurnState turn = here().turn();
        Runnable emission = turn.emissions().prepare(turn.dispatcher().id(), value);
        if (emission != null) {
            call.whenKept(emission);
        }
    }

    @Override
    public long subscription() {
        return here().presence().subscription();
    }

    @Override
    public void watchPage(Id<?> page) {
        here().presence().watch(page);
    }

    @Override
    public void publish(Object event) {
        Partition running = here();

        Class<?> type = running.type().definition().type();
        EventSink events = EventSink.required(services.events, type, event);
        if (!running.turn().undoes() || !call.isOpen()) {
            throw new IllegalStateException(running.type().needsUndo("publishes " + event.getClass().getSimpleName()));
        }
        events.accept(event,
                new Publisher(this, type, new Id<>(running.turn().dispatcher().id()), running.turn().identity(),
                        running.admission()));
    }

    @Override
    public <R> Reply<R> offload(Callable<R> work) {
        return offloaded(CaptureCheck.requireNoneButThis(work, "offload"), Heap.sizeOfCaptures(work));
    }

    @Override
    public Reply<Void> offload(Runnable work) {
        return offloaded(Executors.callable(CaptureCheck.requireNoneButThis(work, "offload"), null),
                Heap.sizeOfCaptures(work));
    }

    private <R> Reply<R> offloaded(Callable<R> work, long capturedBytes) {
        Partition asker = here();
        Objects.requireNonNull(work, "work");
        CompletableFuture<R> future = new CompletableFuture<>();
        Callable<R> traced = BlockingTasks.within(services.sender.routing().tracing(), outbox.trace(), work);
        call.whenKept(() -> {
            // The work is charged to the inbox of the partition, so that only those who cause more of it wait.
            Runnable discharge = asker.mailbox().user().keepsOnHeap(BlockingTasks.THREAD_BYTES + capturedBytes);
            UserCode.whenDone(future, (_, _) -> discharge.run());
            asker.turn().completions().afterTurn(() -> services.offloaded.run(traced, future));
        });
        return deliver(null, future);
    }

    private <X> Reply<X> deliver(@Nullable Class<?> question, CompletableFuture<X> future) {
        Partition asker = here();
        asker.turn().watermark().raise();
        PendingReply<Object> reply = asker.replies().unnumbered();
        reply.expect(asker.turn().dispatcher().id(), question, Id.none().bits(), false, Durations.MAX_NANOS);
        PendingReplies.Delivery delivery = asker.replies().expect(reply);
        if (call.isOpen()) {
            abandonIfUndone(asker, reply);
            call.ifUndone(() -> future.cancel(false)); // ends the wait for answers that were never asked for
            call.whenKept(() -> deliverWhenDone(future, asker, delivery));
        } else {
            deliverWhenDone(future, asker, delivery);
        }
        return typed(reply);
    }

    private void deliverWhenDone(CompletableFuture<?> future, Partition asker, PendingReplies.Delivery delivery) {
        UserCode.whenDone(future,
                (value, failure) -> services.sender.deliver(asker.mailbox(), delivery.of(value, failure)));
    }

    @Override
    public <A> Timer sendAfter(Duration delay, Id<A> to, Message<? super A> message) {
        return here().timers().set(null, Repeat.ONCE, delay, to, message);
    }

    @Override
    public <A> Timer sendAfter(Duration delay, KeyAddress<A> to, Message<? super A> message) {
        return here().timers().set(null, Repeat.ONCE, delay, to, message);
    }

    @Override
    public <A> Timer sendEvery(Duration period, Id<A> to, Message<? super A> message) {
        return here().timers().set(null, Repeat.SKIPPING, period, to, message);
    }

    @Override
    public <A> Timer sendEvery(Duration period, KeyAddress<A> to, Message<? super A> message) {
        return here().timers().set(null, Repeat.SKIPPING, period, to, message);
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, Id<A> to, Message<? super A> message) {
        return here().timers().set(null, Repeat.CATCHING_UP, period, to, message);
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, KeyAddress<A> to, Message<? super A> message) {
        return here().timers().set(null, Repeat.CATCHING_UP, period, to, message);
    }

    @Override
    public NamedTimer timer(String name) {
        return here().timers().timer(name);
    }

    @Override
    public long nanoTime() {
        Partition running = worker.isCurrentThread() ? partition : null;
        return running == null ? services.time.nanoTime() : running.turn().time().nanoTime();
    }

    @Override
    public Instant now() {
        Partition running = here();
        return running.turn().repeatsDraws() ? running.turn().hooks().now()
                : Instant.ofEpochSecond(0, running.turn().now());
    }

    @Override
    public UUID newUuid() {
        Partition running = here();
        return running.turn().repeatsDraws() ? running.turn().hooks().uuid(running.uuids()::next)
                : running.uuids().next();
    }
}
