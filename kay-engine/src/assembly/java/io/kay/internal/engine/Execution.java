package io.kay.internal.engine;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.DeadLetter;
import io.kay.internal.door.IngressExecution;
import io.kay.internal.lifecycle.Clock;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.query.heap.HeapBudget;
import io.kay.internal.reply.Results;
import io.kay.internal.storage.save.SnapshotExecution;
import io.kay.internal.turn.TurnExecution;
import io.kay.internal.turn.run.Partitions;
import io.kay.internal.worker.Worker;

/**
 * The source of a system's time, and of the threads that do its work. A process loads only one implementation, so the JIT
 * binds the calls directly. Another implementation drives the system step by step.
 */
public interface Execution extends TimeSource, TurnExecution, IngressExecution, SnapshotExecution, Results.Waiting {

    /**
     * A new clock for the timers of one system.
     *
     * @param system name of the system
     * @return the clock
     */
    Clock clock(String system);

    /**
     * A separate clock for watching the workers, never held up by user code.
     *
     * @param system name of the system
     * @return the clock, null if the workers need not be watched
     */
    @Nullable
    Clock watchClock(String system);

    /**
     * Runs the work that handlers offload.
     *
     * @param system name of the system
     * @return what runs it
     */
    ExecutorService blockingTasks(String system);

    /**
     * Runs user code that receives results, each call on its own: nothing in the engine waits for it.
     *
     * @param system name of the system
     * @return what runs it
     */
    Executor callbacks(String system);

    /**
     * Has a system stopped on a thread that has not been interrupted. Callers wait for the end themselves.
     *
     * @param system name of the system
     * @param stop stops it
     */
    void stopping(String system, Runnable stop);

    /**
     * A new worker of a system.
     *
     * @param services the parts of the system that the worker uses
     * @param index its place among the workers
     * @return the worker, whose thread is not yet started
     */
    Worker worker(Worker.Services services, int index);

    /**
     * The observers of dead letters to use.
     *
     * @param observers the registered ones
     * @return the observers to use
     */
    List<Consumer<? super DeadLetter>> deadLetters(List<Consumer<? super DeadLetter>> observers);

    /**
     * The heap for the queries of a system. A system that is driven step by step shares it with no other, as its
     * steps must not depend on other threads.
     *
     * @return the budget
     */
    default HeapBudget queryBudget() {
        return HeapBudget.separate();
    }

    /**
     * A system is about to be built.
     *
     * @param system its name and phase
     * @throws IllegalStateException if this runs another system already, and can run only one
     */
    void begin(LifeCycle system);

    /**
     * The partitions of the system are built.
     *
     * @param partitions its partitions
     */
    default void built(Partitions partitions) {}

    /**
     * The system has started.
     *
     * @param domain number of the domain in its ids
     * @param system name of the system
     */
    void started(int domain, String system);

    /**
     * A system that was started has stopped.
     *
     * @param domain number of the domain in its ids
     * @param system name of the system
     */
    void stopped(int domain, String system);
}
