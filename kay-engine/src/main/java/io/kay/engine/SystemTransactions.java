package io.kay.engine;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.api.Internal;
import io.kay.plain.Caller;
import io.kay.plain.CallingActors;
import io.kay.plain.OpenTransaction;
import io.kay.transaction.Transactions;

/** The transactions of lambdas, as users get them. Any thread. */
@Internal
@SuppressWarnings("doclint:missing")
public final class SystemTransactions extends Caller implements Transactions {

    private final Supplier<Backend> system;

    /** What a running system contributes. */
    @Internal
    public interface Backend {

        <R extends @Nullable Object> R transact(Supplier<R> calls, boolean readOnly);
    }

    /** Asks for the system at each transaction, as it may start later or be replaced. */
    public SystemTransactions(Supplier<Backend> system) {
        this.system = system;
    }

    @Override
    public <R extends @Nullable Object> R get(Supplier<R> calls) {
        return backend().transact(calls, false);
    }

    @Override
    public <R extends @Nullable Object> R read(Supplier<R> calls) {
        return backend().transact(calls, true);
    }

    private Backend backend() {
        if (OpenTransaction.current() != null) {
            throw new IllegalStateException("Transactions cannot be nested; make the calls in the outer lambda");
        }
        if (CallingActors.isOnEventLoop()) {
            throw new IllegalStateException(
                    "A transaction waits for its calls, which the thread " + Thread.currentThread().getName()
                            + " must not; run it on Schedulers.boundedElastic(), or make the calls in a handler");
        }
        return system.get();
    }

    @Override
    public @Nullable Object invoke(Object to, @Nullable Object question) {
        Caller open = OpenTransaction.current();
        if (open == null) {
            throw new IllegalStateException(
                    "Transactions.call works only in the lambda of run, get or read, on its thread; elsewhere use ActorSystem.ask");
        }
        return open.invoke(to, question);
    }
}
