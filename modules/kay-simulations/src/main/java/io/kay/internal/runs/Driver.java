package io.kay.internal.runs;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.DomainLostException;
import io.kay.KayException;
import io.kay.commits.CommitException;
import io.kay.internal.guard.Thrown;
import io.kay.internal.guard.UserCode;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.runs.Attempt.Broken;
import io.kay.internal.runs.Protocol.Drop;
import io.kay.internal.runs.Protocol.End;
import io.kay.internal.runs.Protocol.Joined;
import io.kay.internal.runs.Protocol.Leaving;
import io.kay.internal.runs.Protocol.Outcome;
import io.kay.internal.runs.Protocol.Wish;
import io.kay.internal.tick.Tickers;
import io.kay.runs.Run;
import io.kay.runs.RunFailedException;

/** Makes attempts at a run, for as long as this machine is the one to drive. For the thread of the run. */
final class Driver {

    private static final Logger LOG = LoggerFactory.getLogger(Run.class);
    /** How often a resting driver looks at the other machines. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    /** A domain that is about to move fails its calls before the cluster tells of the move. */
    private static final long MOST_DOUBT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Seat seat;
    private final Controls controls;
    private final Progress progress;
    private final boolean alone;
    /** What a failure would be a failure of. */
    private String doing = "at its start";
    private @Nullable Long tickBegan;
    /** Since when domains have seemed lost although all machines confirm, and no later tick has ended. */
    private @Nullable Long doubtBegan;
    private long furthest = -1;

    Driver(Seat seat) {
        this.seat = seat;
        this.controls = seat.controls();
        this.progress = new Progress(seat);
        this.alone = seat.machines().isAlone();
    }

    /** Returns when the run is over, this machine leaves, or another is to drive. */
    void drive(Roster first) throws IOException {
        seat.member().driving(true);
        controls.prepare();
        try (progress) {
            Roster roster = first;
            do {
                long seen = controls.changes();
                // Going back would take the instances and rows away from an application that has its result.
                if (!seat.model().owns() || !controls.isContent()) {
                    attempt(new Attempt(seat, roster));
                }
                if (controls.isOver() || controls.leavesNow()) {
                    return;
                }
                controls.keepWaiting();
                controls.rest(seen, LOOK_NANOS);
                roster = seat.machines().roster();
            } while (seat.member().obstacle(roster).isPresent() || roster.driver().equals(seat.machines().name()));
        } finally {
            seat.member().driving(false);
        }
    }

    private void attempt(Attempt attempt) {
        Throwable thrown = UserCode.attempt(() -> {
            begin(attempt);
            while (!controls.isOver()) {
                goOn(attempt);
                Thread.interrupted(); // a phase may have left the flag set
            }
        });
        if (thrown != null && !controls.isOver()) {
            String loss = lossBehind(thrown, attempt);
            if (loss == null) {
                fail(attempt, causeOf(thrown));
            } else if (!controls.isOver()) {
                giveUp(attempt, loss);
            }
        }
        Outcome outcome = controls.outcome();
        if (outcome != null && outcome.failure() != null) {
            removeWhenClosed(attempt);
        }
    }

    private void giveUp(Attempt attempt, String loss) {
        boolean wasReady = controls.isReady();
        seat.member().drop(seat.member().attempt(), loss);
        if (wasReady) {
            LOG.info("The run {} is interrupted after tick {}. {}", seat.model().name(), controls.tick(), loss);
            attempt.tellOthers(new Drop(loss));
        }
    }

    private void begin(Attempt attempt) throws IOException {
        doing = "at its start";
        Collection<Joined> members = attempt.join();
        progress.open();
        if (seat.model().owns()) {
            progress.rewind(attempt, members);
            return;
        }
        progress.takeOver(attempt, members.stream().mapToLong(Joined::tick).max().orElse(0));
        if (members.stream().anyMatch(Joined::ran)) {
            hold("after tick " + progress.tick() + ": The machines have changed, so a tick may have reached only some"
                    + " instances. It has no population and no checkpoint to go back to; resume it to go on as they are",
                    null);
        }
    }

    /** Does one thing between ticks, or takes one. */
    private void goOn(Attempt attempt) throws IOException {
        long seen = controls.changes();
        Map<String, Wish> others = announce(attempt);
        runJobs();
        Decision decision = Decision.of(progress.tick(), controls.wish(), others);
        controls.waitFor(decision.reason());
        if (decision.action() != Decision.Action.TICK && decision.action() != Decision.Action.REST) {
            doing = "at the checkpoint of tick " + progress.tick();
            progress.save(attempt);
        }
        switch (decision.action()) {
            case TICK -> tickInTime(attempt, seen);
            case REST, LINGER -> controls.rest(seen, alone ? Long.MAX_VALUE : LOOK_NANOS);
            case DROP -> throw new Broken(decision.reason());
            case FAIL -> {
                doing = "after tick " + progress.tick();
                throw new IllegalStateException(decision.reason());
            }
            case END -> end(attempt);
        }
    }

    /** The others hear of a tick first, since this application may end as soon as it does. */
    private Map<String, Wish> announce(Attempt attempt) {
        if (progress.tick() > furthest) {
            furthest = progress.tick();
            doubtBegan = null;
        }
        try {
            return attempt.announce(controls.announcement(progress.tick(), progress.readings()));
        } finally {
            controls.arrive(progress.tick(), progress.readings());
        }
    }

    private void runJobs() {
        List<Runnable> jobs = controls.takeJobs();
        if (!jobs.isEmpty()) {
            progress.touch();
            jobs.forEach(Runnable::run);
        }
    }

    private void tickInTime(Attempt attempt, long seen) throws IOException {
        long now = System.nanoTime();
        long early = tickBegan == null ? 0 : controls.paceNanos() - (now - tickBegan);
        if (early > 0 && controls.wish().stepTo() <= progress.tick()) {
            controls.rest(seen, alone ? early : Math.min(early, LOOK_NANOS));
            return;
        }
        tickBegan = now;
        doing = "in tick " + (progress.tick() + 1);
        if (seat.model().owns()) {
            progress.takeTick(attempt);
            return;
        }
        Throwable thrown = UserCode.attempt(() -> progress.takeTick(attempt));
        if (thrown instanceof Broken broken) {
            throw broken;
        } else if (thrown != null) {
            hold(doing + ": " + textOf(causeOf(thrown)), causeOf(thrown));
        }
    }

    private void end(Attempt attempt) throws IOException {
        doing = "at the removal of its instances";
        attempt.confirm();
        progress.remove(attempt::confirm);
        // A run that owns nothing leaves its instances as a failed tick has left them, and kay's storage may keep them.
        if (controls.failure() != null) {
            Tickers.of(seat.system())
                    .noteFailure("Tick " + (progress.tick() + 1) + " of the run " + seat.model().name());
        }
        Outcome outcome = new Outcome(progress.tick(), progress.readings(), null);
        attempt.tellOthers(new End(outcome));
        controls.end(outcome, null);
    }

    // Failures

    /** Tells which loss of a machine explains an exception; null if it is a failure of the run. */
    private @Nullable String lossBehind(Throwable thrown, Attempt attempt) {
        if (alone) {
            return null;
        } else if (thrown instanceof Broken || thrown instanceof LockedFile.InUseException) {
            return String.valueOf(thrown.getMessage()); // a former driver may still have the files
        } else if (UserCode.attempt(attempt::confirm) instanceof Broken broken) {
            return String.valueOf(broken.getMessage());
        } else if (Thrown.causesOf(thrown).stream().noneMatch(Driver::isLoss) && !isLoss(thrown)) {
            return null;
        }
        long now = System.nanoTime();
        doubtBegan = doubtBegan == null ? now : doubtBegan;
        return now - doubtBegan < MOST_DOUBT_NANOS ? textOf(causeOf(thrown)) : null;
    }

    private static boolean isLoss(Throwable thrown) {
        return thrown instanceof DomainLostException || thrown instanceof DomainCallException
                || thrown instanceof ActorSystemStoppedException || thrown instanceof CommitException;
    }

    /** Stops a run that owns nothing until it is resumed. */
    private void hold(String problem, @Nullable Throwable cause) {
        String text = "The run " + seat.model().name() + " has failed " + problem;
        LOG.error("{}", text, cause);
        controls.fail(new RunFailedException(text, cause));
    }

    private void fail(Attempt attempt, Throwable cause) {
        Outcome outcome = seat.failed("has failed " + doing + ": " + textOf(cause));
        LOG.error("{}", outcome.failure(), cause);
        attempt.tellOthers(new End(outcome));
        controls.end(outcome, cause);
    }

    /** The instances of a failed run stay until it is closed, so that one can look at them. */
    private void removeWhenClosed(Attempt attempt) {
        for (long seen = controls.changes(); controls.wish().leaving() == Leaving.NO; seen = controls.changes()) {
            runJobs();
            controls.rest(seen, Long.MAX_VALUE);
        }
        // The run is over on the other machines, so they confirm nothing.
        Throwable left =
                attempt.hasSameRoster() ? UserCode.attempt(() -> progress.remove(attempt::requireSameRoster)) : null;
        if (left != null) {
            LOG.warn("The failed run {} could not remove its instances: {}", seat.model().name(),
                    textOf(causeOf(left)));
        }
    }

    private static Throwable causeOf(Throwable thrown) {
        return thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
    }

    /** The class is named where the text alone may say little, as with a file that is missing. */
    private static String textOf(Throwable cause) {
        boolean speaks = cause instanceof KayException || cause instanceof IllegalStateException
                || cause instanceof IllegalArgumentException;
        return speaks && cause.getMessage() != null ? cause.getMessage() : cause.toString();
    }
}
