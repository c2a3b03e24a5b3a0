package io.kay.internal.transaction;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Collector;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.NamedTimer;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Reply;
import io.kay.Spawning;
import io.kay.Timer;
import io.kay.internal.dispatch.plain.CallingWorld;
import io.kay.internal.extension.EventSink;
import io.kay.internal.extension.Publisher;
import io.kay.internal.message.AnswerHandles;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.Registry;
import io.kay.internal.timer.Repeat;
import io.kay.internal.timer.StagedTimers;
import io.kay.internal.turn.Bytes;
import io.kay.internal.turn.run.TurnParts;

/** The world of one run of a callee. It writes its effects down, and refuses those that could not be stored. */
final class CalleeWorld extends CallingWorld {

    /** What a handler gets that takes an answer handle. It must use it at once. */
    static final Answer<Object> HANDLE = Answer.ofBits(2, 0);
    /** Stands for the answer null, as opposed to no answer yet. */
    private static final Object NULL = new Object();

    final WriteSet writes = new WriteSet();

    /** Whether the handler has emitted a value, whether or not anybody listens. */
    boolean emits;
    private final Site site;
    private final Registry registry;
    private final Frame frame;
    private final TurnParts parts;
    private boolean ended;
    private @Nullable Object answer;

    CalleeWorld(Site site, Frame frame, TurnParts parts) {
        super(site.routing.checks());
        this.site = site;
        this.registry = site.routing.registry();
        this.frame = frame;
        this.parts = parts;
        frame.letters = writes.letters;
    }

    void end() {
        ended = true;
    }

    private Frame frame() {
        if (ended || !site.turn.runner().isCurrentThread()) {
            throw new IllegalStateException(
                    "A World can be used only in the handler that received it, on its thread; elsewhere use ActorSystem");
        }
        return frame;
    }

    @Override
    public @Nullable Object invoke(Object to, @Nullable Object question) {
        return frame().call(to, question);
    }

    private EncodedMessage encode(Object message, byte[] suffix) {
        frame();
        Outbox outbox = site.turn.runner().outbox();
        return EncodedMessage.keyed(outbox.shelf(), outbox.find(message), message, suffix);
    }

    private EncodedMessage admit(Object message, byte[] suffix) {
        EncodedMessage encoded = encode(message, suffix);
        if (site.services.sender().overload().isActive()) {
            parts.admit().accept(message.getClass());
        }
        return encoded;
    }

    @Override
    public <A> void send(Id<A> to, Message<? super A> message) {
        writes.letters.add(admit(message, Bytes.NONE).letter(Envelope.MESSAGE, to.bits()));
    }

    @Override
    public <A> void send(KeyAddress<A> to, Message<? super A> message) {
        KeyedRecipient key = registry.recipient(to);
        writes.letters.add(admit(message, key.suffix()).letter(Envelope.MESSAGE, key.to()));
    }

    @Override
    public <A> void send(KeyedSpawning<A> birth, Message<? super A> message) {
        KeyedRecipient key = keyOf(birth);
        byte[] follower = admit(message, key.suffix()).letter(Envelope.MESSAGE, key.afterBirth().to());
        sendBirth(birth);
        writes.letters.add(follower);
    }

    @Override
    public void sendBirth(KeyedSpawning<?> birth) {
        KeyedRecipient key = keyOf(birth);
        writes.letters.add(admit(birth, key.suffix()).letter(Envelope.SPAWN, key.to()));
    }

    private KeyedRecipient keyOf(Object birth) {
        return registry.spawned(registry.messages().of(birth)).keyOf(birth);
    }

    @Override
    public <A> Id<A> spawn(Spawning<A> spawning) {
        EncodedMessage birth = admit(spawning, Bytes.NONE);
        long id = frame.spawn(registry.spawned(birth.type()));
        writes.letters.add(birth.letter(Envelope.SPAWN, id));
        return new Id<>(id);
    }

    @Override
    public void emit(Object value) {
        frame();
        writes.actions.add(site.turn.emissions().prepareHeld(site.turn.dispatcher().id(), value));
        emits = true;
    }

    @Override
    public long subscription() {
        throw cannot("world.subscription()");
    }

    @Override
    public void watchPage(Id<?> page) {
        throw cannot("watchPage");
    }

    @Override
    public void publish(Object event) {
        frame();
        Class<?> type = site.turn.type().type();
        EventSink.required(site.domain.options.events(), type, event)
                .accept(event, new Publisher(this, type, new Id<>(site.turn.dispatcher().id()), site.turn.identity(),
                        parts.throttle().get()));
    }

    @Override
    public <A> Id<A> all(Class<A> typeOrTrait) {
        return registry.all(typeOrTrait);
    }

    @Override
    public <A> Id<A> here(Class<A> typeOrTrait) {
        return registry.here(typeOrTrait);
    }

    @Override
    public long nanoTime() {
        return site.turn.world().nanoTime();
    }

    @Override
    public Instant now() {
        return frame().now();
    }

    @Override
    public UUID newUuid() {
        return frame().uuid(parts.uuids());
    }

    // Timers

    private StagedTimers timers() {
        return new StagedTimers(site.services.timers(), this::encode, () -> {
            frame();
            return writes.letters;
        });
    }

    @Override
    public NamedTimer timer(String name) {
        return timers().timer(name);
    }

    @Override
    public <A> Timer sendAfter(Duration delay, Id<A> to, Message<? super A> message) {
        return timers().set(null, Repeat.ONCE, delay, to, message);
    }

    @Override
    public <A> Timer sendAfter(Duration delay, KeyAddress<A> to, Message<? super A> message) {
        return timers().set(null, Repeat.ONCE, delay, to, message);
    }

    @Override
    public <A> Timer sendEvery(Duration period, Id<A> to, Message<? super A> message) {
        return timers().set(null, Repeat.SKIPPING, period, to, message);
    }

    @Override
    public <A> Timer sendEvery(Duration period, KeyAddress<A> to, Message<? super A> message) {
        return timers().set(null, Repeat.SKIPPING, period, to, message);
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, Id<A> to, Message<? super A> message) {
        return timers().set(null, Repeat.CATCHING_UP, period, to, message);
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, KeyAddress<A> to, Message<? super A> message) {
        return timers().set(null, Repeat.CATCHING_UP, period, to, message);
    }

    // Answer handles

    @Override
    public <R> void answer(Answer<R> handle, R value) {
        frame();
        if (handle.equals(HANDLE)) {
            answer = answer == null ? Objects.<Object>requireNonNullElse(value, NULL) : answer;
        } else if (!AnswerHandles.leadsNowhere(handle)) {
            throw cannot("the Answer of another question");
        }
    }

    @Override
    public void refuse(Answer<?> handle, String reason) {
        refuse(handle, (Object) reason);
    }

    @Override
    @SuppressWarnings("unchecked") // givenAnswer throws it
    public void refuse(Answer<?> handle, Object reason) {
        answer((Answer<Object>) handle, new RefusedException(reason));
    }

    /** Returns or throws what the handler has given to {@link #HANDLE}. */
    @SuppressWarnings("NullAway") // only the codec of an answer that may be null gets null
    Object givenAnswer(boolean mayBeNull) {
        return switch (answer) {
            case null -> throw cannot("its Answer later");
            case RefusedException refusal -> throw refusal;
            default -> !NULL.equals(answer) ? answer : mayBeNull ? null : (Object) true;
        };
    }

    // What waits for a reply

    IllegalStateException cannot(String what) {
        return new IllegalStateException(
                site.turn.type().name() + " is called in a transaction, so it cannot use " + what
                        + ". Let it call, send or publish instead, or send it the message");
    }

    @Override
    public <A> Reply<Id<A>> trySpawn(Spawning<A> spawning) {
        throw cannot("trySpawn");
    }

    @Override
    public <A> Reply<Id<A>> trySpawn(KeyedSpawning<A> spawning) {
        throw cannot("trySpawn");
    }

    @Override
    public <A> Reply<Id<A>> findOrSpawn(KeyedSpawning<A> spawning) {
        throw cannot("findOrSpawn");
    }

    @Override
    public <A, R> Reply<R> ask(Id<A> to, Question<? super A, R> question) {
        throw cannot("ask");
    }

    @Override
    public <A, R> Reply<R> ask(Id<A> to, Question<? super A, R> question, Duration timeout) {
        throw cannot("ask");
    }

    @Override
    public <A, R> Reply<R> ask(KeyAddress<A> to, Question<? super A, R> question) {
        throw cannot("ask");
    }

    @Override
    public <A, R> Reply<R> ask(KeyAddress<A> to, Question<? super A, R> question, Duration timeout) {
        throw cannot("ask");
    }

    @Override
    public <A, R> Reply<R> ask(KeyedSpawning<A> to, Question<? super A, R> question) {
        throw cannot("ask");
    }

    @Override
    public <A, R> Reply<R> ask(KeyedSpawning<A> to, Question<? super A, R> question, Duration timeout) {
        throw cannot("ask");
    }

    @Override
    public <A, R, X> Reply<X> collect(Id<A> to, Question<? super A, R> question, Collector<? super R, ?, X> collector) {
        throw cannot("collect");
    }

    @Override
    public <A, R, X> Reply<X> collect(KeyAddress<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        throw cannot("collect");
    }

    @Override
    public <R> Reply<R> offload(Callable<R> work) {
        throw cannot("offload");
    }

    @Override
    public Reply<Void> offload(Runnable work) {
        throw cannot("offload");
    }
}
