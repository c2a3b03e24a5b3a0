package io.kay.demo.city;

import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.IncompleteException;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.runs.Run;
import io.kay.runs.RunStatus;

/**
 * Lets time go by, as a {@link Run} that is paced by the clock. Where several machines share the city, each has a run for
 * its own district, and none waits for another.
 *
 * <p>A tick is a broadcast and a question, and not a step. A step would reach all machines, and fail at each tick while a
 * panic pauses one car.
 */
@Component
public final class Ticker {

    private static final int MAX_WAITING = 256;
    private static final int RETRY_MILLIS = 250;

    private final ActorSystem system;
    private final Borders borders;
    private final RoadUser.Tick tick;
    private final Semaphore room = new Semaphore(MAX_WAITING);
    private final Run run;
    private volatile Beat beat = new Beat(0, 0, 0);

    Ticker(ActorSystem system, Borders borders, CityProperties properties) {
        this.system = system;
        this.borders = borders;
        tick = new RoadUser.Tick(properties.tickSeconds());
        run = Run.of(system)
                .name("city")
                .local()
                .phase(this::letIn)
                .phase(this::drive)
                .record("speed", () -> CompletableFuture.completedFuture(beat.meanKilometresPerHour))
                .start();
        run.pace(properties.period());
    }

    /**
     * What was up to the last tick.
     *
     * @param ticks done
     * @param busyNanos time that all of them took together
     * @param meanKilometresPerHour of all road users, in the last one
     */
    public record Beat(long ticks, long busyNanos, double meanKilometresPerHour) {}

    /** What was up to the last tick. Any thread may ask. */
    public Beat beat() {
        return beat;
    }

    /**
     * Does something that may {@link #await} the actors while no tick is under way. Any thread may ask for it; fails
     * with {@link CityBusyException} if too much waits already or the city has stopped.
     */
    public <T> CompletableFuture<T> betweenTicks(Supplier<T> work) {
        if (isClosed()) {
            return CompletableFuture.failedFuture(new CityBusyException("The city is not running"));
        }
        if (!room.tryAcquire()) {
            return CompletableFuture.failedFuture(
                    new CityBusyException(MAX_WAITING + " requests about the whole city are already pending"));
        }
        CompletableFuture<T> result = run.between(work);
        var _ = result.whenComplete((_, _) -> room.release());
        return result;
    }

    /** Starts to tick, or resumes after a stop. */
    void start() {
        run.resume();
    }

    /** Returns when the last tick is over. */
    void stop() {
        if (!isClosed()) {
            run.pause();
        }
    }

    /** The run closes when the actors stop, as on a machine that the cluster has removed. */
    private boolean isClosed() {
        return run.status().state() == RunStatus.State.CLOSED;
    }

    /** A panic fails the tick that it meets, and so stops the run. The run goes on as soon as anybody can drive. */
    @Scheduled(fixedRate = RETRY_MILLIS)
    void goOnAfterFailure() {
        if (run.status().state() == RunStatus.State.FAILED && !moving().isEmpty()) {
            run.resume();
        }
    }

    private void letIn() {
        if (!borders.areNone() && !isPaused()) {
            await(system.ask(borders.gate(), new District.LetIn()));
        }
    }

    private void drive() {
        List<Id<RoadUser>> moving = moving();
        if (moving.isEmpty()) {
            throw new CityBusyException("An actor has panicked; /actuator/kay/panics shows the evidence");
        }
        long start = System.nanoTime();
        moving.forEach(users -> system.send(users, tick));
        IntSummaryStatistics speeds = new IntSummaryStatistics();
        for (Id<RoadUser> users : moving) {
            speeds.combine(await(
                    system.collect(users, new RoadUser.HowFast(), Collectors.summarizingInt(Integer::intValue))));
        }
        beat = new Beat(run.tick() + 1, beat.busyNanos + System.nanoTime() - start, speeds.getAverage());
    }

    /** Whom time goes by for: all, or after a panic the types that do not stand still. */
    private List<Id<RoadUser>> moving() {
        List<Panic> panics = stops();
        if (panics.isEmpty()) {
            return List.of(system.here(RoadUser.class));
        }
        if (panics.stream().anyMatch(panic -> panic.scope() == PanicScope.SYSTEM)) {
            return List.of();
        }
        return system.types()
                .stream()
                .filter(type -> RoadUser.class.isAssignableFrom(type.type())
                        && panics.stream().noneMatch(panic -> panic.type().equals(type.name())))
                .map(type -> new Id<RoadUser>(type.here().bits()))
                .toList();
    }

    /** Whether a panic stops more than single instances. Any thread may ask. */
    boolean isPaused() {
        return !stops().isEmpty();
    }

    /** Panics that stop more than one instance. */
    private List<Panic> stops() {
        return system.panics().stream().filter(panic -> panic.scope() != PanicScope.INSTANCE).toList();
    }

    /** Waits for what the actors answer. Single vehicles that a panic has paused are left out of the result. */
    @SuppressWarnings("unchecked") // an incomplete result is one of the same collector
    static <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IncompleteException incomplete) {
                return (T) Objects.requireNonNull(incomplete.result());
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
