package io.kay.engine;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KayException;
import io.kay.KeyAddress;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.dispatch.plain.OutsideCalls;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.timer.TimerSetter;
import io.kay.internal.transaction.lambda.OpenWork;

/**
 * Stands for a thread that {@linkplain OutsideCalls may only read}. Each of its questions is a read-only transaction, so
 * the handler itself shows whether it changes anything. That thread only.
 */
record ReadingWork(Engine system, String reason) implements OpenWork {

    @Override
    public void send(Object to, Message<?> message) {
        throw changing("A send");
    }

    @Override
    public <A> Id<A> spawn(Spawning<A> birth) {
        throw changing("A spawn");
    }

    @Override
    public <A> CompletableFuture<Id<A>> spawn(Object birth, byte kind) {
        throw changing("A spawn");
    }

    /** A type without the policy undo cannot take a change back, so it is asked as usual. */
    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the question declares its answer, which is null only for Void
    public <R> @Nullable CompletableFuture<R> ask(Object to, Question<?, R> question, Duration timeout) {
        OutsideCalls.beforeRead();
        RegisteredType<?> type = typeOf(to, system.parts().registry);
        if (type == null || !type.undoes()) {
            return null;
        }
        try {
            return CompletableFuture.completedFuture(
                    system.transact(() -> (R) Objects.requireNonNull(OpenTransaction.current()).invoke(to, question),
                            new OpenTransaction.Options(true, timeout, reason, false), false));
        } catch (KayException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private static @Nullable RegisteredType<?> typeOf(Object to, Registry registry) {
        return switch (to) {
            case Id<?> id -> registry.typeAnywhere(id.bits());
            case KeyAddress<?> key -> registry.typeAnywhere(registry.recipient(key).to());
            default -> registry.spawned(registry.messages().of(to));
        };
    }

    @Override
    public boolean finds(KeyAddress<?> key) {
        return false;
    }

    @Override
    public void requireNoRepetition(String method) {}

    @Override
    public IllegalStateException refusal(String method) {
        return changing(method);
    }

    @Override
    public TimerSetter timers() {
        throw changing("A timer");
    }

    @Override
    public int domainOfTimers(long to) {
        return system.domain();
    }

    private IllegalStateException changing(String what) {
        return new IllegalStateException(what + " may change an instance, but " + reason);
    }
}
