package io.kay.browser;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collector;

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
import io.kay.World;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;

/** What handlers of a page can do, and what its {@link PageStart} can do. */
final class HandlerWorld implements World {

    /** As on a server. */
    static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
    /** 146 years, half the range of the clock. */
    private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE / 2);

    private final PagePort port;
    private final PageMail mail;
    private final PageTypes types;
    private final PageTimers timers;
    private final PageClock clock;
    private final PageNamedTimers names;
    /** Number of the running call, 0 if none runs. */
    private long call;
    private long calls;

    HandlerWorld(PagePort port, PageMail mail, PageTypes types, PageTimers timers, PageClock clock) {
        this.port = port;
        this.mail = mail;
        this.types = types;
        this.timers = timers;
        this.clock = clock;
        this.names = new PageNamedTimers(this, mail, types, timers);
    }

    /** A handler begins, or other code that may use this object. */
    void enter() {
        call = ++calls;
        clock.release();
    }

    /** The handler has ended. */
    void leave() {
        call = 0;
    }

    long call() {
        return call;
    }

    private void requireHere() {
        if (call == 0) {
            throw new IllegalStateException("A World can be used only in the handler that received it");
        }
    }

    void log(String text) {
        port.log(text);
    }

    /** Sends the message that a function makes of a reply. The function must not throw: no instance could answer for it. */
    <V> void sendMade(long to, String question, Function<V, ?> function, V value) {
        try {
            Object message = function.apply(value);
            mail.send(to, mail.messages().of(message), message);
        } catch (RuntimeException e) {
            port.failed("The function that makes a message from a reply", question, e.toString());
        }
    }

    @Override
    public <A> void send(Id<A> to, Message<? super A> message) {
        requireHere();
        mail.send(to.bits(), mail.messages().of(message), message);
    }

    @Override
    public <A> Id<A> spawn(Spawning<A> spawning) {
        requireHere();
        return new Id<>(spawn(Envelope.SPAWN, 0, mail.messages().of(spawning), spawning));
    }

    @Override
    public <A> Reply<Id<A>> trySpawn(Spawning<A> spawning) {
        requireHere();
        MessageType type = mail.messages().of(spawning);
        PageReply<Id<A>> reply = new PageReply<>(this, mail, spawning.getClass().getSimpleName());
        spawn(Envelope.TRY_SPAWN, mail.expect(type, reply, port.nanoTime() + nanos(ASK_TIMEOUT)), type, spawning);
        return reply;
    }

    private long spawn(byte kind, long number, MessageType type, Spawning<?> spawning) {
        PageInstances instances = types.spawnedBy(spawning, type).instances();
        long id = instances.reserve();
        try {
            mail.write(kind, id, number, PageMail.INSIDE, type, spawning);
        } catch (RuntimeException e) { // a component is null, for example
            instances.release(id);
            throw e;
        }
        return id;
    }

    @Override
    public <A> void send(KeyAddress<A> to, Message<? super A> message) {
        throw noKeys();
    }

    @Override
    public <A> void send(KeyedSpawning<A> birth, Message<? super A> message) {
        throw noKeys();
    }

    @Override
    public <A> Reply<Id<A>> findOrSpawn(KeyedSpawning<A> spawning) {
        throw noKeys();
    }

    @Override
    public <A> Reply<Id<A>> trySpawn(KeyedSpawning<A> spawning) {
        throw noKeys();
    }

    @Override
    public <A, R> Reply<R> ask(KeyAddress<A> to, Question<? super A, R> question) {
        throw noKeys();
    }

    @Override
    public <A, R> Reply<R> ask(KeyAddress<A> to, Question<? super A, R> question, Duration timeout) {
        throw noKeys();
    }

    @Override
    public <A, R> Reply<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question) {
        throw noKeys();
    }

    @Override
    public <A, R> Reply<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question, Duration timeout) {
        throw noKeys();
    }

    @Override
    public <A, R, X> Reply<X> collect(KeyAddress<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        throw noKeys();
    }

    @Override
    public <A> Timer sendAfter(Duration delay, KeyAddress<A> to, Message<? super A> message) {
        throw noKeys();
    }

    @Override
    public <A> Timer sendEvery(Duration period, KeyAddress<A> to, Message<? super A> message) {
        throw noKeys();
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, KeyAddress<A> to, Message<? super A> message) {
        throw noKeys();
    }

    static UnsupportedOperationException noKeys() {
        return new UnsupportedOperationException(
                "Only a server finds instances by key; ask one of its actors for the id");
    }

    @Override
    public <A> Id<A> all(Class<A> typeOrTrait) {
        return types.all(typeOrTrait);
    }

    @Override
    public <A> Id<A> here(Class<A> typeOrTrait) {
        return types.all(typeOrTrait);
    }

    @Override
    public <A, R> Reply<R> ask(Id<A> to, Question<? super A, R> question) {
        return ask(to, question, ASK_TIMEOUT);
    }

    @Override
    public <A, R> Reply<R> ask(Id<A> to, Question<? super A, R> question, Duration timeout) {
        requireHere();
        PageReply<R> reply = new PageReply<>(this, mail, question.getClass().getSimpleName());
        mail.ask(to.bits(), mail.messages().of(question), question, reply, port.nanoTime(), nanos(timeout));
        return reply;
    }

    @Override
    public <A> Timer sendAfter(Duration delay, Id<A> to, Message<? super A> message) {
        requireHere();
        return timers.once(port.nanoTime() + delay(delay), mail.later(to.bits(), message));
    }

    @Override
    public <A> Timer sendEvery(Duration period, Id<A> to, Message<? super A> message) {
        return repeat(period, PageTimers.Missed.LEFT_OUT, to.bits(), message);
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, Id<A> to, Message<? super A> message) {
        return repeat(period, PageTimers.Missed.CAUGHT_UP, to.bits(), message);
    }

    private Timer repeat(Duration period, PageTimers.Missed missed, long to, Object message) {
        requireHere();
        return timers.repeated(port.nanoTime(), period(period), missed, mail.later(to, message),
                () -> types.isGone(to));
    }

    @Override
    public NamedTimer timer(String name) {
        requireHere();
        return names.named(name);
    }

    static long delay(Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("delay is " + delay + "; use zero or more");
        }
        return nanos(delay);
    }

    static long period(Duration period) {
        if (period.isNegative() || period.isZero()) {
            throw new IllegalArgumentException("period is " + period + "; use more than zero");
        }
        return nanos(period);
    }

    /** As {@code io.kay.internal.guard.Durations}, which uses more of the JDK than TeaVM has. */
    static long nanos(Duration time) {
        return time.compareTo(FOREVER) >= 0 ? Long.MAX_VALUE / 2 : time.toNanos();
    }

    @Override
    public <A, R, X> Reply<X> collect(Id<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        throw new UnsupportedOperationException("Actors in pages cannot collect; send each instance a message that asks"
                + " it to send its part");
    }

    @Override
    public void publish(Object event) {
        throw new UnsupportedOperationException("A page has no commits, so it cannot publish; send a message to an"
                + " actor of the server");
    }

    @Override
    public <R> Reply<R> offload(Callable<R> work) {
        throw noThreads();
    }

    @Override
    public Reply<Void> offload(Runnable work) {
        throw noThreads();
    }

    private static UnsupportedOperationException noThreads() {
        return new UnsupportedOperationException(
                "A page has one thread, so nothing can be offloaded; ask an actor of the"
                        + " server to do it");
    }

    @Override
    public long nanoTime() {
        return port.nanoTime();
    }

    @Override
    public Instant now() {
        if (call == 0) {
            clock.release();
        }
        return clock.now();
    }

    @Override
    public UUID newUuid() {
        requireHere();
        return port.randomUuid();
    }

    /** No handle reaches a page, so this is {@link Answer#none()}, whose answer is dropped. */
    @Override
    public <R> void answer(Answer<R> answer, R value) {
        requireHere();
        Objects.requireNonNull(value, "value");
    }

    @Override
    public void refuse(Answer<?> answer, String reason) {
        answer(Answer.none(), reason);
    }

    @Override
    public void refuse(Answer<?> answer, Object reason) {
        answer(Answer.none(), reason);
    }

    @Override
    public <A> void send(Class<A> type, Object to, Consumer<? super A> call) { throw noCalls(); }

    @Override
    public <A, R> Reply<R> ask(Class<A> type, Object to, Function<? super A, R> call) { throw noCalls(); }

    @Override
    public <A> Id<A> create(Class<A> type, Consumer<? super A> call) { throw noCalls(); }

    @Override
    public <A, K> K create(Class<A> type, Class<K> keyClass, Consumer<? super A> call) { throw noCalls(); }

    @Override
    public <A> Message<A> message(Class<A> type, Consumer<? super A> call) { throw noCalls(); }

    @Override
    public <R> R answerLater(Consumer<Answer<R>> keeper) { throw noCalls(); }

    @Override
    public void emit(Object value) { throw noSubscribers(); }

    @Override
    public long subscription() { throw noSubscribers(); }

    @Override
    public void watchPage(Id<?> page) { throw noSubscribers(); }

    @Override
    public <A> A of(Class<A> type, Object to) {
        throw noTransactions();
    }

    @Override
    public <A> A existing(Class<A> type, Object to) {
        throw noTransactions();
    }

    @Override
    public <A, R> R call(Id<A> to, Question<? super A, R> question) {
        throw noTransactions();
    }

    @Override
    public <A, R> R call(KeyAddress<A> to, Question<? super A, R> question) {
        throw noTransactions();
    }

    @Override
    public <A, R> R call(KeyedSpawning<A> to, Question<? super A, R> question) {
        throw noTransactions();
    }

    @Override
    public <A> Id<A> call(KeyedSpawning<A> birth) {
        throw noTransactions();
    }

    @Override
    public <A> Id<A> call(Spawning<A> birth) {
        throw noTransactions();
    }

    private static UnsupportedOperationException noTransactions() {
        return new UnsupportedOperationException(
                "A page has no transactions; ask an actor of the server to make the calls");
    }

    private static UnsupportedOperationException noSubscribers() {
        return new UnsupportedOperationException(
                "An actor in a page has no subscribers and watches no pages; leave that to an actor of the server");
    }

    private static UnsupportedOperationException noCalls() {
        return new UnsupportedOperationException(
                "Java in a page cannot call the methods of a plain class; give it a @Receive handler, and send that record");
    }
}
