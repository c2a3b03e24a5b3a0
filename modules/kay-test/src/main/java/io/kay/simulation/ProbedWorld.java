package io.kay.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collector;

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
import io.kay.World;
import io.kay.internal.dispatch.plain.CallingWorld;
import io.kay.internal.reply.PendingReply;

/** The world of one handler call. Remembers the instance for which replies send later. */
final class ProbedWorld extends CallingWorld {

    private final World world;
    private final Id<?> self;
    private final SimulationProbe probe;
    private final Consumer<Object> published;

    ProbedWorld(World world, Id<?> self, SimulationProbe probe, Consumer<Object> published) {
        super(((CallingWorld) world).checks());
        this.published = published;
        this.world = world;
        this.self = self;
        this.probe = probe;
    }

    @Override
    public <A> void send(Id<A> to, Message<? super A> message) {
        world.send(to, message);
    }

    @Override
    public <A> void send(Class<A> type, Object to, Consumer<? super A> call) {
        world.send(type, to, call);
    }

    @Override
    public <A> Id<A> create(Class<A> type, Consumer<? super A> call) {
        return world.create(type, call);
    }

    @Override
    public <A> Id<A> spawn(Spawning<A> spawning) {
        return world.spawn(spawning);
    }

    @Override
    public <A> Reply<Id<A>> trySpawn(Spawning<A> spawning) {
        return new ProbedReply<>(world.trySpawn(spawning));
    }

    @Override
    public <A> void send(KeyAddress<A> to, Message<? super A> message) {
        world.send(to, message);
    }

    @Override
    public <A> void send(KeyedSpawning<A> birth, Message<? super A> message) {
        world.send(birth, message);
    }

    @Override
    public <A> Reply<Id<A>> findOrSpawn(KeyedSpawning<A> spawning) {
        return new ProbedReply<>(world.findOrSpawn(spawning));
    }

    @Override
    public <A> Reply<Id<A>> trySpawn(KeyedSpawning<A> spawning) {
        return new ProbedReply<>(world.trySpawn(spawning));
    }

    @Override
    public @Nullable Object invoke(Object to, @Nullable Object question) {
        return ((CallingWorld) world).invoke(to, question);
    }

    @Override
    public void sendBirth(KeyedSpawning<?> birth) {
        ((CallingWorld) world).sendBirth(birth);
    }

    @Override
    public void emit(Object value) {
        world.emit(value);
    }

    @Override
    public long subscription() {
        return world.subscription();
    }

    @Override
    public void watchPage(Id<?> page) {
        world.watchPage(page);
    }

    @Override
    public void publish(Object event) {
        world.publish(event);
        published.accept(Detached.copy(event));
    }

    @Override
    public <A> Id<A> all(Class<A> typeOrTrait) {
        return world.all(typeOrTrait);
    }

    @Override
    public <A> Id<A> here(Class<A> typeOrTrait) {
        return world.here(typeOrTrait);
    }

    @Override
    public <A, R> Reply<R> ask(Id<A> to, Question<? super A, R> question) {
        return new ProbedReply<>(world.ask(to, question));
    }

    @Override
    public <A, R> Reply<R> ask(Id<A> to, Question<? super A, R> question, Duration timeout) {
        return new ProbedReply<>(world.ask(to, question, timeout));
    }

    @Override
    public <A, R> Reply<R> ask(KeyAddress<A> to, Question<? super A, R> question) {
        return new ProbedReply<>(world.ask(to, question));
    }

    @Override
    public <A, R, X> Reply<X> collect(Id<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        return new ProbedReply<>(world.collect(to, question, collector));
    }

    @Override
    public <A, R, X> Reply<X> collect(KeyAddress<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        return new ProbedReply<>(world.collect(to, question, collector));
    }

    @Override
    public <A, R> Reply<R> ask(KeyAddress<A> to, Question<? super A, R> question, Duration timeout) {
        return new ProbedReply<>(world.ask(to, question, timeout));
    }

    @Override
    public <A, R> Reply<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question) {
        return new ProbedReply<>(world.ask(birth, question));
    }

    @Override
    public <A, R> Reply<R> ask(KeyedSpawning<A> birth, Question<? super A, R> question, Duration timeout) {
        return new ProbedReply<>(world.ask(birth, question, timeout));
    }

    @Override
    public <A> Timer sendAfter(Duration delay, Id<A> to, Message<? super A> message) {
        return world.sendAfter(delay, to, message);
    }

    @Override
    public <A> Timer sendAfter(Duration delay, KeyAddress<A> to, Message<? super A> message) {
        return world.sendAfter(delay, to, message);
    }

    @Override
    public <A> Timer sendEvery(Duration period, Id<A> to, Message<? super A> message) {
        return world.sendEvery(period, to, message);
    }

    @Override
    public <A> Timer sendEvery(Duration period, KeyAddress<A> to, Message<? super A> message) {
        return world.sendEvery(period, to, message);
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, Id<A> to, Message<? super A> message) {
        return world.sendAtFixedRate(period, to, message);
    }

    @Override
    public <A> Timer sendAtFixedRate(Duration period, KeyAddress<A> to, Message<? super A> message) {
        return world.sendAtFixedRate(period, to, message);
    }

    @Override
    public NamedTimer timer(String name) {
        return world.timer(name);
    }

    @Override
    public Instant now() {
        return world.now();
    }

    @Override
    public UUID newUuid() {
        return world.newUuid();
    }

    @Override
    public <R> void answer(Answer<R> answer, R value) {
        world.answer(answer, value);
    }

    @Override
    public void refuse(Answer<?> answer, String reason) {
        world.refuse(answer, reason);
    }

    @Override
    public void refuse(Answer<?> answer, Object reason) {
        world.refuse(answer, reason);
    }

    @Override
    public <R> Reply<R> offload(Callable<R> work) {
        return new ProbedReply<>(world.offload(work));
    }

    @Override
    public Reply<Void> offload(Runnable work) {
        return new ProbedReply<>(world.offload(work));
    }

    @Override
    public long nanoTime() {
        return world.nanoTime();
    }

    /** A reply of this call. The sender of its messages is the instance that asked. */
    private final class ProbedReply<R> implements Reply<R> {

        private final Reply<R> reply;

        ProbedReply(Reply<R> reply) {
            this.reply = reply;
        }

        @Override
        public <A> Reply<R> thenSend(Id<A> to, Function<? super R, ? extends Message<? super A>> message) {
            reply.thenSend(to, sentBy(self, probe, message));
            return this;
        }

        @Override
        public <A> Reply<R> orElseSend(Id<A> to, Function<? super Throwable, ? extends Message<? super A>> message) {
            reply.orElseSend(to, sentBy(self, probe, message));
            return this;
        }

        @Override
        public <A> Reply<R> orElseSend(Id<A> to, Message<? super A> message) {
            Message<? super A> frozen = ((PendingReply<R>) reply).frozen(message);
            Reply.super.orElseSend(to, frozen);
            ((PendingReply<R>) reply).alwaysFailsWith(frozen);
            return this;
        }

        @Override
        public <A> Reply<R> thenSend(KeyAddress<A> to, Function<? super R, ? extends Message<? super A>> message) {
            reply.thenSend(to, sentBy(self, probe, message));
            return this;
        }

        @Override
        public <A> Reply<R> orElseSend(KeyAddress<A> to,
                Function<? super Throwable, ? extends Message<? super A>> message) {
            reply.orElseSend(to, sentBy(self, probe, message));
            return this;
        }

        @Override
        public <A> Reply<R> orElseSend(KeyAddress<A> to, Message<? super A> message) {
            Message<? super A> frozen = ((PendingReply<R>) reply).frozen(message);
            Reply.super.orElseSend(to, frozen);
            ((PendingReply<R>) reply).alwaysFailsWith(frozen);
            return this;
        }
    }

    private static <V, M> Function<V, M> sentBy(Id<?> sender, SimulationProbe probe,
            Function<? super V, ? extends M> message) {
        return value -> {
            probe.sender(sender);
            return message.apply(value);
        };
    }
}
