package io.kay.internal.reply;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.UserCode;
import io.kay.internal.route.Tracing;
import io.kay.message.TraceContext;
import io.kay.route.ContextPropagator.Scope;

/**
 * A result that workers complete, or a future derived from one. Waiting where it cannot complete, on a worker or before
 * the system was started, fails at once. A timeout says what was awaited.
 */
public abstract class SystemFuture<T> extends CompletableFuture<T> {

    private static final VarHandle DECIDED = decidedHandle();

    private final Results results;
    /** Whether the result stays within the system. Set before its question is published. */
    private boolean internal;
    /** Whether an outcome has reached the gate. */
    private volatile boolean decided;
    /** Whether its asker adds no continuation. Volatile: set after the question is published. */
    private volatile boolean onlyAwaited;
    /** The context for its continuations. Immutable, so a thread that races with the asker at most misses it. */
    private @Nullable Traced traced;

    private record Traced(Tracing tracing, TraceContext context) {}

    SystemFuture(Results results) {
        this.results = results;
    }

    /** What the result is, and why it is missing. Any thread. */
    public abstract String about();

    /** Has the continuations of a result run in the context of its asker, if that has one. */
    public static void continueIn(CompletableFuture<?> result, @Nullable Tracing tracing,
            @Nullable TraceContext context) {
        if (tracing != null && context != null && result instanceof SystemFuture<?> own) {
            own.traced = new Traced(tracing, context);
        }
    }

    /**
     * Promises that the asker only waits for a result, and adds no continuation. The gate then completes it itself, which
     * saves the callback thread that each result needs while nobody is waiting for it yet.
     */
    public static void onlyAwait(CompletableFuture<?> result) {
        if (result instanceof SystemFuture<?> own) {
            own.traced = null; // restoring a context runs the application's tracer, which the gate must not do
            own.onlyAwaited = true;
        }
    }

    @Override
    public boolean complete(T value) {
        Traced asker = traced;
        if (asker == null) {
            return super.complete(value);
        }
        Scope scope = asker.tracing.restore(asker.context);
        try {
            return super.complete(value);
        } finally {
            asker.tracing.close(scope, null);
        }
    }

    private boolean fail(Throwable reason) {
        Traced asker = traced;
        if (asker == null) {
            return super.completeExceptionally(reason);
        }
        Scope scope = asker.tracing.restore(asker.context);
        try {
            return super.completeExceptionally(reason);
        } finally {
            asker.tracing.close(scope, null);
        }
    }

    final Results results() {
        return results;
    }

    final void keepInside() {
        internal = true;
    }

    final boolean isInternal() {
        return internal;
    }

    final boolean isOnlyAwaited() {
        return onlyAwaited;
    }

    /** Whether the caller is the first to bring an outcome to the gate. */
    final boolean decide() {
        return DECIDED.compareAndSet(this, false, true);
    }

    final boolean isDecided() {
        return decided;
    }

    /** Gives an outcome that has passed the gate to a thread that waits for it. Returns false if none takes it. */
    boolean handOver(UserCode.Outcome<T> outcome) {
        return false;
    }

    /** Where a thread that joins it offers its help; null if the result needs none. */
    @Nullable
    Joiner joiner() {
        return null;
    }

    private static VarHandle decidedHandle() {
        try {
            return MethodHandles.lookup().findVarHandle(SystemFuture.class, "decided", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("SystemFuture has this field", e);
        }
    }

    /** A derived future waits for the same result. */
    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new Derived<>(this);
    }

    /**
     * Waits for the result.
     *
     * @throws IllegalStateException if the result cannot complete while this thread waits
     */
    @Override
    public T join() {
        requireToCome();
        Joiner joiner = joiner();
        if (joiner != null && !isDone()) {
            joiner.await(this, results.joins);
        }
        return super.join();
    }

    /**
     * Waits for the result.
     *
     * @throws IllegalStateException if the result cannot complete while this thread waits
     */
    @Override
    public T get() throws InterruptedException, ExecutionException {
        requireToCome();
        return super.get();
    }

    /**
     * Waits for the result for a limited time.
     *
     * @throws IllegalStateException if the result cannot complete while this thread waits
     * @throws TimeoutException with the reason
     */
    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        requireToCome();
        try {
            return super.get(timeout, unit);
        } catch (TimeoutException _) {
            throw new TimeoutException(about());
        }
    }

    /** {@link #orTimeout} fails a future with an exception that has no message. */
    @Override
    public boolean completeExceptionally(Throwable reason) {
        return fail(
                reason instanceof TimeoutException && reason.getMessage() == null && !isDone()
                        ? new TimeoutException(about())
                        : reason);
    }

    final void requireToCome() {
        if (!isDone()) {
            results.awaits(this);
        }
    }

    private static final class Derived<T> extends SystemFuture<T> {

        private final SystemFuture<?> source;

        Derived(SystemFuture<?> source) {
            super(source.results());
            this.source = source;
        }

        /** It leaves this one out, whose value would otherwise stay on the heap for as long as the new one does. */
        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new Derived<>(source);
        }

        @Override
        @Nullable
        Joiner joiner() {
            return source.joiner();
        }

        @Override
        public String about() {
            return source.about();
        }
    }
}
