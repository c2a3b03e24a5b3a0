package io.kay.events.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.External;
import io.kay.Fate;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.events.attempt.Call;
import io.kay.events.attempt.Outcome;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.Operated.Failure;
import io.kay.events.runtime.Operated.Repair;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.internal.guard.Invariants;
import io.kay.internal.guard.UsesReserve;
import io.kay.internal.row.ExpiryClock;
import io.kay.upgrade.Backfill;

/**
 * One schedule of the cluster. It stores up to which time it is done, so no time runs twice. That goes back only after
 * a clock that was ahead: by itself into times that were left out, and otherwise when an operator says so.
 *
 * <p>Its times are stored too, and are not those of the pod that happens to have it. Each pod declares its own again and
 * again, which changes nothing while all agree. So the times change once in a rolling update, however the schedule moves.
 */
@ActorType(name = "KaySchedule", partitions = 1)
@UsesReserve
@OnFailure(FailurePolicy.UNDO)
public abstract class Schedule implements Actor<Schedule> {

    /** Times that no pod has declared for so long give way to others. */
    private static final Duration ABANDONED = Declarations.PERIOD.multipliedBy(4);
    /** A schedule that has had neither a method nor a declaration for so long was removed. */
    private static final Duration REMOVED = Duration.ofMinutes(10);
    /** The clocks of two pods may differ by less. */
    private static final Duration FAR_AHEAD = Duration.ofMinutes(1);
    private static final Duration LATER = Duration.ofSeconds(1);
    private static final Duration LOOK_FOR_METHOD = Duration.ofSeconds(5);

    /** What a schedule waits for. */
    enum Phase {
        /** Its alarm, for the next time. */
        IDLE,
        /** The end of a call, or its alarm as the timeout. */
        CALLING,
        /** Its alarm, to repeat the run. */
        BACKING_OFF
    }

    @UsesReserve
    record Open(@Key String name) implements KeyedSpawning<Schedule> {}

    /** @param starting whether it is the first declaration of a process */
    @UsesReserve
    record Declare(Times.Text times, boolean starting) implements Question<Schedule, Boolean> {}

    record Ended(long call, Outcome outcome) implements Message<Schedule> {}

    @UsesReserve
    record Mend(String run, Repair repair) implements Question<Schedule, Boolean> {}

    record Look() implements Question<Schedule, Status> {}

    /** @param oldest the first time that is due and not done */
    record Status(String name, Times.Text times, Instant now, Optional<Instant> oldest, Optional<Failure> failure) {}

    private final ScheduleMethods methods;
    private final EventsRuntime runtime;

    Schedule(ScheduleMethods methods, EventsRuntime runtime) {
        this.methods = methods;
        this.runtime = runtime;
    }

    @Key
    abstract String name();

    /** Makes its ids differ from those of another application's schedule with the same name. */
    abstract UUID salt();

    abstract void salt(UUID value);

    /** Empty before the first declaration. */
    abstract String cron();

    abstract void cron(String value);

    abstract String zone();

    abstract void zone(String value);

    /** The times before the last change, as text. */
    abstract String former();

    abstract void former(String value);

    /** Since when only other times have been declared; the start of 1970 if that is not so. */
    abstract Instant contestedSince();

    abstract void contestedSince(Instant value);

    /** No run begins for a time up to this one. */
    abstract Instant through();

    abstract void through(Instant value);

    /** The times between this one and {@link #gapEnd} were the last that were left out. */
    @Backfill("1970-01-01T00:00:00Z")
    abstract Instant gapStart();

    abstract void gapStart(Instant value);

    @Backfill("1970-01-01T00:00:00Z")
    abstract Instant gapEnd();

    abstract void gapEnd(Instant value);

    abstract Phase phase();

    abstract void phase(Phase value);

    /** The time of the run, unless it is idle. */
    abstract Instant due();

    abstract void due(Instant value);

    abstract int attempts();

    abstract void attempts(int value);

    /** The number of the last call, which tells a late outcome. */
    abstract long calls();

    abstract void calls(long value);

    /** Why the last attempt of the run has failed; empty if none has. */
    abstract String failure();

    abstract void failure(String value);

    abstract Instant failingSince();

    abstract void failingSince(Instant value);

    /** Since when its pod has no method for it, by the {@link ExpiryClock}; the start of 1970 if it has. */
    abstract Instant orphanedSince();

    abstract void orphanedSince(Instant value);

    /** The last declaration while it was orphaned, by the same clock. */
    abstract Instant wantedAt();

    abstract void wantedAt(Instant value);

    abstract Alarm deadline();

    abstract External<Call> call();

    @Spawn
    void open(Open open, World world) {
        salt(world.newUuid());
    }

    private Times.Text times() {
        return new Times.Text(cron(), zone());
    }

    private Instant expiryTime() {
        return ExpiryClock.now(deadline());
    }

    private boolean isOrphaned() {
        return !orphanedSince().equals(Instant.EPOCH);
    }

    /** Returns whether the schedule has the declared times afterwards. */
    @Receive
    boolean declare(Declare declared, World world) {
        Instant now = world.now();
        followClock(now);
        boolean contested = !contestedSince().equals(Instant.EPOCH);
        if (isOrphaned()) {
            wantedAt(expiryTime());
        }
        if (declared.times().equals(times())) {
            if (contested) {
                contestedSince(Instant.EPOCH);
            }
            return true;
        }
        boolean isNew = declared.starting() && !declared.times().toString().equals(former());
        if (cron().isEmpty() || isNew || (contested && !now.isBefore(contestedSince().plus(ABANDONED)))) {
            adopt(declared.times(), now);
            return true;
        }
        if (!contested) {
            contestedSince(now);
        }
        return false;
    }

    /** Takes back the times that were noted under a clock that was ahead. */
    private void followClock(Instant now) {
        Instant limit = now.plus(FAR_AHEAD);
        if (contestedSince().isAfter(limit)) {
            contestedSince(now);
        }
        if (orphanedSince().isAfter(expiryTime().plus(FAR_AHEAD))) {
            orphanedSince(expiryTime());
        }
        ScheduleMethod method = methods.named(name());
        if (isAhead(now) && phase() != Phase.CALLING && !now.isBefore(gapStart()) && now.isBefore(gapEnd())) {
            rewind(now);
        } else if (oldest(now) != null && deadline().isSet()
                && deadline().due().isAfter(method == null ? limit : limit.plus(method.retries().longestWait()))) {
            deadline().at(now);
        }
    }

    private boolean isAhead(Instant now) {
        return through().isAfter(now.plus(FAR_AHEAD));
    }

    private void rewind(Instant now) {
        methods.log()
                .warn(name(), "The schedule \"" + name() + "\" has run up to " + through()
                        + " under a clock that was ahead. It goes on from " + now, null);
        call().get().ifPresent(Call::cancel);
        call().clear();
        gapEnd(now);
        through(now);
        awaitNext();
    }

    private void adopt(Times.Text times, Instant now) {
        former(times().toString());
        cron(times.cron());
        zone(times.zone());
        contestedSince(Instant.EPOCH);
        passOver(now); // or the new times of the past would count as missed
        if (phase() == Phase.IDLE) {
            awaitNext();
        }
    }

    private void passOver(Instant time) {
        if (time.isAfter(through())) {
            through(time);
        }
    }

    private void awaitNext() {
        phase(Phase.IDLE);
        attempts(0);
        failure("");
        orphanedSince(Instant.EPOCH);
        Instant next = times().parse().next(through());
        if (next == null) {
            deadline().cancel();
        } else {
            deadline().at(next);
        }
    }

    @OnAlarm("deadline")
    Fate wake(World world) {
        if (phase() == Phase.CALLING) {
            call().get().ifPresent(Call::cancel);
            end(Outcome.TIMED_OUT, world);
            return Fate.LIVE;
        }
        ScheduleMethod method = methods.named(name());
        if (method == null) {
            return awaitMethod(expiryTime());
        }
        orphanedSince(Instant.EPOCH);
        if (!runtime.isRunning()) {
            deadline().after(LATER);
        } else if (phase() == Phase.IDLE) {
            beginRun(method, world);
        } else if (attempts() < method.retries().attempts()) {
            attempt(method, world);
        } else { // another version has made the last attempt
            giveUp(failure(), null);
        }
        return Fate.LIVE;
    }

    /** This version has removed the schedule, or the next one adds it. Declarations tell the two apart. */
    private Fate awaitMethod(Instant now) {
        if (!isOrphaned()) {
            orphanedSince(now);
        }
        if (now.isAfter(orphanedSince().plus(REMOVED)) && now.isAfter(wantedAt().plus(REMOVED))) {
            return Fate.DIE;
        }
        deadline().after(LOOK_FOR_METHOD);
        return Fate.LIVE;
    }

    private void beginRun(ScheduleMethod method, World world) {
        Times times = times().parse();
        Instant next = times.next(through());
        if (next == null || next.isAfter(world.now())) {
            awaitNext();
            return;
        }
        due(method.runsEach() ? next : times.latest(next, world.now()));
        assert due().isAfter(through()) : Invariants.broken("no time of a schedule runs twice");
        if (due().isAfter(next.plus(FAR_AHEAD))) {
            gapStart(through());
            gapEnd(due());
        }
        through(due());
        attempt(method, world);
    }

    private UUID idOf(Instant time) {
        return UUID.nameUUIDFromBytes((salt() + " " + time.getEpochSecond()).getBytes(UTF_8));
    }

    private void attempt(ScheduleMethod method, World world) {
        assert phase() != Phase.CALLING : Invariants.broken("a schedule has one attempt at a time");
        phase(Phase.CALLING);
        attempts(attempts() + 1);
        calls(calls() + 1);
        deadline().after(method.retries().timeout());
        Call call = new Call();
        call().set(call);
        Instant due = due();
        UUID run = idOf(due);
        long number = calls();
        world.offload(() -> method.run(due, run, call))
                .thenSend(id(), outcome -> new Ended(number, outcome))
                .orElseSend(id(), new Ended(number, Outcome.LOST));
    }

    @Receive
    void ended(Ended ended, World world) {
        if (phase() == Phase.CALLING && ended.call() == calls()) {
            end(ended.outcome(), world);
        }
    }

    private void end(Outcome outcome, World world) {
        Throwable thrown = call().get().map(Call::thrown).orElse(null);
        call().clear();
        switch (outcome.ending()) {
            case RETURNED -> awaitNext();
            case FAILED -> fail(outcome.reason(), thrown, world);
            case FAILED_FOR_GOOD, UNREADABLE -> giveUp(outcome.reason(), thrown);
            case NOT_BEGUN -> {
                attempts(attempts() - 1);
                backOff(LATER);
            }
        }
    }

    private void fail(String reason, @Nullable Throwable thrown, World world) {
        ScheduleMethod method = methods.named(name());
        if (method != null && attempts() >= method.retries().attempts()) {
            giveUp(reason, thrown);
            return;
        }
        if (failure().isEmpty()) {
            failingSince(world.now());
        }
        failure(reason);
        backOff(method == null ? LATER : method.retries().pauses().after(attempts()));
        methods.log()
                .warn(name(), title() + " has failed in attempt " + attempts() + ", and is repeated: " + reason,
                        thrown);
    }

    private void backOff(Duration delay) {
        phase(Phase.BACKING_OFF);
        deadline().after(delay);
    }

    private void giveUp(String reason, @Nullable Throwable thrown) {
        methods.log().error(name(), title() + " is given up after attempt " + attempts() + ": " + reason, thrown);
        awaitNext();
    }

    private String title() {
        return "The run of the schedule \"" + name() + "\" for " + due();
    }

    /** The first time that is due and not done; null if there is none. */
    private @Nullable Instant oldest(Instant now) {
        if (phase() != Phase.IDLE) {
            return due();
        }
        Instant next = cron().isEmpty() ? null : times().parse().next(through());
        return next == null || next.isAfter(now) ? null : next;
    }

    @Receive
    boolean mend(Mend mend, World world) {
        if (isAhead(world.now()) && mend.repair() == Repair.RETRY && idOf(through()).toString().equals(mend.run())) {
            rewind(world.now());
            return true;
        }
        Instant oldest = oldest(world.now());
        if (oldest == null || mend.repair() == Repair.ACCEPT
                || (mend.repair() != Repair.SKIP_ALL && !idOf(oldest).toString().equals(mend.run()))) {
            return false;
        }
        if (mend.repair() != Repair.RETRY) {
            call().get().ifPresent(Call::cancel);
            call().clear();
            due(oldest);
            passOver(mend.repair() == Repair.SKIP_ALL ? world.now() : oldest);
            giveUp("An operator has skipped it", null);
        } else if (phase() != Phase.CALLING) {
            deadline().at(world.now());
        }
        return true;
    }

    @Receive
    Status look(Look look, World world) {
        Instant now = world.now();
        if (isAhead(now)) {
            return new Status(name(), times(), now, Optional.of(now),
                    Optional.of(new Failure(idOf(through()).toString(),
                            Instant.class.getName(), 0, through(),
                            "It has run up to " + through() + ", so a clock was ahead or is"
                                    + " behind. Check the clock. Then retry, which runs the times from now on again",
                            true, false)));
        }
        boolean wanted = expiryTime().isBefore(wantedAt().plus(ABANDONED));
        Instant oldest = isOrphaned() && !wanted ? null : oldest(now);
        if (oldest == null || (failure().isEmpty() && !isOrphaned())) {
            return new Status(name(), times(), now, Optional.ofNullable(oldest), Optional.empty());
        }
        String reason = isOrphaned() ? "The pod that has the schedule has no @KaySchedule with its name" : failure();
        Instant since = isOrphaned() ? now.minus(Duration.between(orphanedSince(), expiryTime())) : failingSince();
        return new Status(name(), times(), now, Optional.of(oldest),
                Optional.of(new Failure(idOf(oldest).toString(), Instant.class.getName(), attempts(),
                        since, reason, isOrphaned(), false)));
    }
}
