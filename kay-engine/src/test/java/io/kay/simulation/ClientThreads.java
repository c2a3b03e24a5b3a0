package io.kay.simulation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.engine.Execution;

/**
 * Runs blocking code, such as the lambdas of transactions, beside the rest of a simulation. Each client has a thread, which
 * runs only within a step, until it has to wait again. So one thread runs at a time, and the seed still decides all.
 */
final class ClientThreads implements StepSource, AutoCloseable {

    private final List<Client> clients = new ArrayList<>();
    private final Semaphore paused = new Semaphore(0);
    private @Nullable Client running;
    private boolean closed;

    private final class Client {

        private final Semaphore turn = new Semaphore(0);
        private BooleanSupplier mayGoOn = () -> true;

        private void step() {
            running = this;
            turn.release();
            paused.acquireUninterruptibly();
            running = null;
        }
    }

    ClientThreads(Schedule schedule) {
        schedule.add(this);
    }

    /** Lets a client wait for a result of a system. The simulation would otherwise run its own steps on that thread. */
    Execution awaitIn(SteppedExecution stepped) {
        return (Execution) Proxy.newProxyInstance(Execution.class.getClassLoader(), new Class<?>[] {Execution.class},
                (_, method, arguments) -> {
                    if (method.getName().equals("created")) {
                        return null; // a test that waits for a client would be taken for one that is stuck
                    }
                    if (method.getName().equals("awaits") && running != null) {
                        await(((Future<?>) arguments[0])::isDone);
                        return null;
                    }
                    try {
                        return method.invoke(stepped, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    /** The work begins in a later step. */
    <T> CompletableFuture<T> start(Supplier<T> work) {
        Client client = new Client();
        clients.add(client);
        return CompletableFuture.supplyAsync(work, completing -> Thread.startVirtualThread(() -> {
            client.turn.acquireUninterruptibly();
            try {
                completing.run();
            } finally {
                clients.remove(client);
                paused.release();
            }
        }));
    }

    /** Lets the simulation go on until a condition holds. Only a client may call this. */
    void await(BooleanSupplier condition) {
        Client client = running;
        if (client != null && !closed) {
            client.mayGoOn = condition;
            paused.release();
            client.turn.acquireUninterruptibly();
        }
        if (!condition.getAsBoolean()) {
            throw new CancellationException("The simulation has ended");
        }
    }

    @Override
    public void addPossible(List<Runnable> steps) {
        clients.stream().filter(client -> client.mayGoOn.getAsBoolean()).forEach(client -> steps.add(client::step));
    }

    @Override
    public void addHeldBack(List<Runnable> steps) {
        // it has none
    }

    /** Ends the threads that still wait. */
    @Override
    public void close() {
        closed = true;
        List.copyOf(clients).forEach(Client::step);
    }
}
