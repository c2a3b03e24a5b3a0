package io.kay.engine;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.internal.message.Envelope;
import io.kay.internal.timer.JoiningTimers;
import io.kay.internal.timer.TimerSetter;
import io.kay.internal.transaction.lambda.OpenWork;
import io.kay.internal.turn.world.TurnWorld;

/**
 * Passes what a handler does by {@code ActorSystem} on to its world, so that it is withdrawn if the call fails. The
 * worker's thread only.
 */
record HandlerWork(Assembly domain, TurnWorld root, MessageLimits limits) implements OpenWork {

    private World world() {
        return Objects.requireNonNullElse(root.callee(), root);
    }

    @Override
    @SuppressWarnings("unchecked") // the signatures of ActorSystem have matched the message with its recipient
    public void send(Object to, Message<?> message) {
        World world = world();
        Message<Object> checked = (Message<Object>) limits.checked(message);
        switch (to) {
            case KeyAddress<?> key -> world.send(key, checked);
            case KeyedSpawning<?> birth -> world.send(limits.checked(birth), checked);
            default -> world.send((Id<?>) to, checked);
        }
    }

    @Override
    public <A> Id<A> spawn(Spawning<A> birth) {
        return world().spawn(limits.checked(birth));
    }

    @Override
    public <A> CompletableFuture<Id<A>> spawn(Object birth, byte kind) {
        if (root.callee() != null) {
            throw refusal(kind == Envelope.TRY_SPAWN ? "trySpawn" : "findOrSpawn",
                    "A callee can keep no future; use world.call(birth) or spawn");
        }
        return root.spawnForBean(limits.checked(birth), kind, domain.results);
    }

    @Override
    public <R> CompletableFuture<R> ask(Object to, Question<?, R> question, Duration timeout) {
        if (root.callee() != null) {
            throw refusal("ask", "A callee can keep no future; use world.of or world.send");
        }
        return root.askForBean(to instanceof KeyedSpawning ? limits.checked(to) : to, limits.checked(question), timeout,
                domain.results);
    }

    @Override
    public boolean finds(KeyAddress<?> key) {
        return false;
    }

    @Override
    public IllegalStateException refusal(String method) {
        return refusal(method, "Use world.collect or world.send, or do it in world.offload or in a task");
    }

    @Override
    public TimerSetter timers() {
        return JoiningTimers.of(world());
    }

    @Override
    public int domainOfTimers(long to) {
        return domain.registry.domain();
    }

    private static IllegalStateException refusal(String what, String wayOut) {
        return new IllegalStateException(what + " cannot be part of the transaction of the running handler, so it would"
                + " take effect in each run of that, and never be undone. " + wayOut);
    }
}
