package io.kay.runs;

import java.time.Duration;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

import io.kay.ActorSystem;

/**
 * A simulation under way. It takes ticks on a thread of its own, named {@code kay-run-} and its name. Any thread may call
 * its methods, but a handler, a phase or a record cannot wait for it.
 *
 * {@snippet :
 * try (Run run = Run.of(system)
 *         .seed(42)
 *         .populate(walkers, 1_000_000, (walker, index, random) -> walker.born(random))
 *         .phase(walkers, Walker::walk)
 *         .record("walkers", () -> Query.from(walkers).count())
 *         .start()) {
 *     run.until(1000);
 * }
 * }
 *
 * <p>In a cluster, all machines run the same program, and one of them drives. {@link RunBuilder#start}, {@link #until} and
 * {@link #close} wait until all machines have called them. {@link #pause}, {@link #resume}, {@link #step} and
 * {@link #pace} act on the whole run from any one machine.
 */
public interface Run extends AutoCloseable {

    /**
     * {@return a builder of a run}
     *
     * @param system has the actor types of the model
     */
    static RunBuilder of(ActorSystem system) {
        return new RunBuilder(system);
    }

    /**
     * Takes ticks until a number of them has ended, and waits for that. Returns at once if they have, and early if the run
     * is closed. A {@linkplain #pause pause} holds it until the run is resumed.
     *
     * @param tick counted from the beginning of the run, not from a checkpoint
     * @throws RunFailedException if the run has failed
     * @throws io.kay.ActorSystemStoppedException if the system stops first
     * @throws IllegalStateException in a handler or on the thread of the run, or if the caller is interrupted
     */
    void until(long tick);

    /**
     * Ends a pause, and returns at once. The run goes on to the tick that {@link #until} has asked for. If there is none,
     * it goes on in the background without an end. A run that owns no instances also goes on after a failure.
     *
     * @throws IllegalStateException if the run is closed, or has failed for good
     */
    void resume();

    /**
     * Lets no further tick begin until {@link #resume}, and waits until the present one has ended. A handler or a phase
     * that calls this does not wait.
     *
     * @throws IllegalStateException if the run is closed or has failed for good, or its driver cannot be reached
     */
    void pause();

    /**
     * Takes one tick, and waits for it. A run that is taking ticks is paused first.
     *
     * @throws IllegalStateException as {@link #pause} and {@link #until} do
     */
    void step();

    /**
     * Slows the run down to the clock. A tick that takes longer delays the next, and none is made up for.
     *
     * @param period the least time between the beginnings of two ticks; zero, the default, for full speed
     */
    void pace(Duration period);

    /**
     * Runs code on the thread of the run while no tick is under way, also while the run is paused or has failed. Calls
     * keep their order.
     *
     * @param <T> the type of the result
     * @param code may wait for actors
     * @return the result or the exception of the code. Fails with an {@link IllegalStateException} if the run is closed
     * first, or spans the machines of a cluster
     */
    <T extends @Nullable Object> CompletableFuture<T> between(Supplier<T> code);

    /** {@return the number of ticks that have ended} It falls when the run goes back to a checkpoint. */
    long tick();

    /** {@return what the run does} */
    RunStatus status();

    /** {@return the readings of the last tick, by series} Like {@code countBy}, it lacks values that nobody has. */
    SequencedMap<String, Number> latest();

    /**
     * {@return the readings of the last tick and of all later ones, each once, until the run is closed or has failed for
     * good}
     *
     * <p>A subscriber is called on another thread, and never holds the run up. One that falls 100,000 readings behind gets
     * those, and then an error.
     */
    Flux<Reading> readings();

    /**
     * {@return a history to draw, by series}
     *
     * <p>It has up to 1,000 evenly spaced ticks that this process has seen, and the newest, of the first 100 series.
     */
    SequencedMap<String, List<Reading>> curves();

    /**
     * Lets the tick end, writes a checkpoint unless the run has failed, and removes the instances that the run owns. A
     * handler or a phase that calls this does not wait. A second call does nothing.
     *
     * @throws RunFailedException if the run fails meanwhile
     */
    @Override
    void close();
}
