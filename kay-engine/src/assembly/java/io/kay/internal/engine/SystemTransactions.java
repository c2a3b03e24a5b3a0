package io.kay.internal.engine;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.plain.CallMaker;
import io.kay.internal.dispatch.plain.KeptValues;
import io.kay.internal.dispatch.plain.LambdaRequest;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.dispatch.plain.OpenTransaction.Options;
import io.kay.internal.worker.WorkerMarks;
import io.kay.transaction.Transactions;

/** The transactions of lambdas, as users get them. Any thread. */
@SuppressWarnings("doclint:missing")
public final class SystemTransactions extends CallMaker implements Transactions {

    /** Volatile: set when an application starts, and read by the thread of each lambda. */
    private static volatile @Nullable Framework framework;

    private final Supplier<Backend> system;

    /** Lets the lambdas of users take part in what a framework knows of transactions, such as Spring's callbacks. */
    public interface Framework {

        /** Returns what each attempt runs in the place of the calls, which stand for a lambda of the user. */
        <R extends @Nullable Object> Supplier<R> around(Object lambda, Supplier<R> calls);
    }

    /** What a running system contributes. */
    public interface Backend {

        <R extends @Nullable Object> R transact(Supplier<R> calls, Options options, boolean forcesRepetition);

        /** Whether each lambda is undone once and repeated, as a test has asked. */
        AtomicBoolean repeatsEach();
    }

    /** Asks for the system at each transaction, as it may start later or be replaced. */
    public SystemTransactions(Supplier<Backend> system) {
        this.system = system;
    }

    /** Sets the one framework of this process. Spring keeps its transactions by thread, and not by application. */
    public static void runLambdasThrough(Framework only) {
        framework = only;
    }

    @Override
    public void run(Runnable calls) {
        var _ = runLambda(false, calls, answering(calls));
    }

    @Override
    public <R extends @Nullable Object> R get(Supplier<R> calls) {
        return runLambda(false, calls, calls);
    }

    @Override
    public <R extends @Nullable Object> R read(Supplier<R> calls) {
        return runLambda(true, calls, calls);
    }

    private static Supplier<Boolean> answering(Runnable calls) {
        return () -> {
            calls.run();
            return true;
        };
    }

    private <R extends @Nullable Object> R runLambda(boolean readOnly, Object lambda, Supplier<R> calls) {
        Framework known = framework;
        return execute(new Options(readOnly, null).asAllowed(),
                known == null ? calls : known.around(lambda, calls));
    }

    /** Whether the calling thread runs a handler that the methods of {@code ActorSystem} join. */
    public static boolean isInUndoableHandler() {
        return WorkerMarks.isInUndoableHandler();
    }

    /** Runs a lambda as a transaction, or as a part of the one that is open. */
    public <R extends @Nullable Object> R execute(Options options, Supplier<R> calls) {
        Backend backend = system.get();
        return backend.transact(calls, options, backend.repeatsEach().get());
    }

    /** Has the system undo the first attempt of each lambda at its end, and repeat it. For tests. */
    public void repeatEach(boolean repeats) {
        system.get().repeatsEach().set(repeats);
    }

    @Override
    public Request request(String operation, Object id) {
        return new SystemRequest(this, new LambdaRequest(Objects.requireNonNull(operation, "operation"), id,
                Duration.ofHours(24), List.of(), KeptValues.typeOf(void.class)));
    }

    private record SystemRequest(SystemTransactions transactions, LambdaRequest of) implements Request {

        @Override
        public Request content(@Nullable Object... values) {
            return new SystemRequest(transactions,
                    new LambdaRequest(of.operation(), of.id(), of.keep(), Arrays.asList(values.clone()), of.answer()));
        }

        @Override
        public Request keep(Duration time) {
            return new SystemRequest(transactions,
                    new LambdaRequest(of.operation(), of.id(), time, of.content(), of.answer()));
        }

        @Override
        public void run(Runnable calls) {
            var _ = once(of, calls, answering(calls));
        }

        @Override
        public <R> R get(Class<R> answer, Supplier<R> calls) {
            return once(new LambdaRequest(of.operation(), of.id(), of.keep(), of.content(), KeptValues.typeOf(answer)),
                    calls, calls);
        }

        private <R> R once(LambdaRequest request, Object lambda, Supplier<R> calls) {
            return transactions.runLambda(false, lambda,
                    () -> Objects.requireNonNull(OpenTransaction.current()).once(request, calls));
        }
    }

    @Override
    public @Nullable Object invoke(Object to, @Nullable Object question) {
        CallMaker open = OpenTransaction.current();
        if (open == null) {
            throw new IllegalStateException(
                    "Transactions.call works only in the lambda of run, get or read, on its thread; elsewhere use ActorSystem.ask");
        }
        return open.invoke(to, question);
    }
}
