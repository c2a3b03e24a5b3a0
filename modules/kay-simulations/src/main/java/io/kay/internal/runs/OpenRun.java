package io.kay.internal.runs;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;

import io.kay.ActorSystem;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.UserCode;
import io.kay.internal.runs.Protocol.Command;
import io.kay.internal.runs.Protocol.Done;
import io.kay.internal.runs.Protocol.End;
import io.kay.internal.runs.Protocol.Failed;
import io.kay.internal.runs.Protocol.Hello;
import io.kay.internal.runs.Protocol.Leaving;
import io.kay.internal.runs.Protocol.Out;
import io.kay.internal.runs.Protocol.Outcome;
import io.kay.internal.runs.Protocol.Reply;
import io.kay.internal.runs.Protocol.Request;
import io.kay.internal.runs.Protocol.Verb;
import io.kay.internal.tick.Ticker;
import io.kay.internal.tick.Tickers;
import io.kay.runs.Reading;
import io.kay.runs.Run;
import io.kay.runs.RunFailedException;
import io.kay.runs.RunStatus;

/** A run in one process, with the thread that drives it or follows its driver. Any thread. */
final class OpenRun implements Run, Ticker {

    private static final Logger LOG = LoggerFactory.getLogger(Run.class);
    /** How often a follower asks the driver. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Seat seat;
    private final Controls controls;
    private final Feed feed;
    private final Tickers tickers;
    private final SystemRuns all;
    private final Thread thread;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    OpenRun(Seat seat, Feed feed, Tickers tickers, SystemRuns all) {
        this.seat = seat;
        this.controls = seat.controls();
        this.feed = feed;
        this.tickers = tickers;
        this.all = all;
        this.thread = Thread.ofPlatform().name("kay-run-" + seat.model().name()).daemon().unstarted(this::work);
    }

    Seat seat() {
        return seat;
    }

    void start() {
        boolean running = tickers.started().isDone();
        if (!tickers.add(this)) {
            controls.stop();
        }
        UserCode.whenDone(tickers.started(), (_, _) -> controls.change());
        thread.start();
        if (running) {
            try {
                controls.awaitTick(0, () -> false);
            } catch (RuntimeException e) {
                close();
                throw e;
            }
        }
    }

    // The thread

    private void work() {
        Throwable thrown = UserCode.attempt(this::takePart);
        if (thrown != null) {
            LOG.error("The run {} has failed", seat.model().name(), thrown);
            controls.end(seat.failed("has failed: " + thrown), thrown);
        }
        for (long seen = controls.changes(); staysToShowFailure(); seen = controls.changes()) {
            controls.takeJobs().forEach(Runnable::run);
            controls.rest(seen, Long.MAX_VALUE);
        }
        try {
            seat.member().leave();
            all.remove(this);
            tickers.remove(this);
        } finally {
            controls.closed();
            controls.takeJobs().forEach(Runnable::run);
            ended.complete(null);
        }
    }

    private boolean staysToShowFailure() {
        return controls.failure() != null && controls.wish().leaving() == Leaving.NO;
    }

    private void takePart() throws IOException {
        while (!controls.isOver() && !mayLeave()) {
            long seen = controls.changes();
            if (tickers.started().getNow(false)) {
                takeRole(seat.machines().roster());
            } else if (controls.isBounded()) { // the caller of until may be the one who should start the system
                controls.interrupt("The system has not started");
            }
            if (!controls.isOver() && !mayLeave()) {
                controls.rest(seen, LOOK_NANOS);
            }
        }
    }

    /** A member of an attempt stays until the driver has saved, and lets it go. */
    private boolean mayLeave() {
        return controls.leavesNow() && seat.member().attempt() == Protocol.NO_ATTEMPT;
    }

    private void takeRole(Roster roster) throws IOException {
        long attempt = seat.member().attempt();
        Optional<String> obstacle = seat.member().obstacle(roster);
        if (obstacle.isPresent()) {
            seat.member().drop(attempt, obstacle.get());
        } else if (roster.driver().equals(seat.machines().name())) {
            controls.drivenBy(seat.machines().isAlone() ? "" : roster.driver(), true);
            new Driver(seat).drive(roster);
        } else {
            controls.drivenBy(roster.driver(), false);
            follow(roster, attempt);
        }
    }

    private void follow(Roster roster, long attempt) {
        Reply reply = seat.machines()
                .call(roster.driver(), roster, seat.envelope(attempt, new Hello()), Machines.BRIEF,
                        () -> controls.isOver() || mayLeave());
        if (reply instanceof Outcome outcome) {
            seat.adopt(outcome);
        } else if (reply instanceof Out out) {
            seat.member().drop(attempt, out.reason());
        }
    }

    // Other machines

    Reply answer(long attempt, Request request) {
        return switch (request) {
            case Hello _ -> greet(attempt);
            case Command command -> {
                if (!status().drives()) {
                    yield new Out("The run has another driver");
                }
                obey(command);
                yield new Done();
            }
            case End end -> {
                seat.adopt(end.outcome());
                yield new Done();
            }
            default -> seat.member().answer(attempt, request);
        };
    }

    private Reply greet(long attempt) {
        if (attempt != Protocol.NO_ATTEMPT && attempt == seat.member().attempt()) {
            controls.change();
            return new Done();
        }
        String reason = status().reason();
        return new Out(reason.isEmpty() ? "The driver has not noticed this machine yet" : reason);
    }

    private void obey(Command command) {
        switch (command.verb()) {
            case PAUSE -> controls.pause(mayWait());
            case RESUME -> controls.resume(command.argument() != 0);
            case STEP -> controls.step();
            case PACE -> controls.pace(command.argument());
        }
    }

    /** Passes a command to the driver, and returns why that has not taken it. */
    private Optional<String> forward(Command command) {
        Roster roster = seat.machines().roster();
        String driver = status().driver();
        if (!controls.isReady()) {
            return Optional.of(status().reason());
        } else if (!mayWait()) {
            Thread.startVirtualThread(() -> forward(command));
            return Optional.empty();
        }
        return switch (seat.machines()
                .call(driver, roster, seat.envelope(Protocol.NO_ATTEMPT, command), seat.model().limit(), () -> false)) {
            case Failed failed -> throw new IllegalStateException(failed.reason());
            case Out out -> Optional.of(out.reason());
            case Outcome _ -> Optional.of("The run is over");
            default -> Optional.empty();
        };
    }

    private boolean follows() {
        RunStatus status = status();
        return !status.drives() && !status.driver().isEmpty();
    }

    /** A command that makes sense only if the driver takes it now. */
    private void command(Verb verb) {
        controls.requireOpen();
        if (!follows()) {
            obey(new Command(verb, 0));
            return;
        }
        forward(new Command(verb, 0)).ifPresent(reason -> {
            throw new IllegalStateException(
                    "The driver of the run " + seat.model().name() + " cannot be asked. " + reason);
        });
    }

    /** A command that this machine keeps too, since it may come to drive. The driver's own program gives it as well. */
    private void setting(Command command) {
        obey(command);
        if (follows()) {
            var _ = forward(command);
        }
    }

    // The application

    private boolean mayWait() {
        return !Thread.currentThread().equals(thread) && !isInHandler(seat.system());
    }

    static boolean isInHandler(ActorSystem system) {
        return system instanceof Tickers.Provider provider && provider.isInHandler();
    }

    private void requireMayWait(String method) {
        if (!mayWait()) {
            throw new IllegalStateException("A handler, a phase or a record cannot call " + method + " of the run "
                    + seat.model().name() + ", which would wait for it; call resume, or use another thread");
        }
    }

    @Override
    public void until(long tick) {
        if (tick < 0) {
            throw new IllegalArgumentException("A run cannot go until tick " + tick + "; use 0 or more");
        }
        requireMayWait("until");
        controls.until(tick);
    }

    @Override
    public void resume() {
        setting(new Command(Verb.RESUME, controls.isBounded() ? 1 : 0));
    }

    @Override
    public void pause() {
        command(Verb.PAUSE);
    }

    @Override
    public void step() {
        requireMayWait("step");
        controls.awaitTick(0, () -> false);
        command(Verb.STEP);
    }

    @Override
    public void pace(Duration period) {
        setting(new Command(Verb.PACE, Durations.nanos(Durations.requireNotNegative("period", period))));
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> between(Supplier<T> code) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable refusal =
                () -> result.completeExceptionally(
                        new IllegalStateException("The run " + seat.model().name() + " is closed"));
        Runnable job = () -> {
            if (controls.status().state() == RunStatus.State.CLOSED) {
                refusal.run();
            } else {
                var _ = result.completeAsync(code, Runnable::run);
            }
        };
        if (!seat.machines().isAlone()) {
            result.completeExceptionally(
                    new IllegalStateException("The run " + seat.model().name() + " spans a cluster,"
                            + " and may go back to a checkpoint; put the code into a phase or a record"));
        } else if (!controls.offer(job)) {
            refusal.run();
        }
        return result;
    }

    @Override
    public long tick() {
        return controls.tick();
    }

    @Override
    public RunStatus status() {
        return controls.status();
    }

    @Override
    public SequencedMap<String, Number> latest() {
        SequencedMap<String, Number> values = new LinkedHashMap<>();
        controls.readings().forEach(reading -> values.put(reading.series(), reading.value()));
        return Collections.unmodifiableSequencedMap(values);
    }

    @Override
    public Flux<Reading> readings() {
        return feed.readings();
    }

    @Override
    public SequencedMap<String, List<Reading>> curves() {
        return feed.curves();
    }

    @Override
    public void close() {
        boolean hadFailed = controls.failure() != null;
        controls.close();
        if (!mayWait()) {
            return;
        }
        try {
            ended.get();
        } catch (InterruptedException | ExecutionException _) {
            controls.stop(); // which waits for no machine that is missing
            ended.join();
            Thread.currentThread().interrupt();
        }
        RunFailedException failure = controls.failure();
        if (failure != null && !hadFailed) {
            throw Controls.copyOf(failure);
        }
    }

    // The stop of the system

    @Override
    public CompletableFuture<?> finish() {
        controls.stop();
        return ended.copy();
    }

    @Override
    public Thread thread() {
        return thread;
    }

    @Override
    public String toString() {
        return "the run " + seat.model().name();
    }
}
