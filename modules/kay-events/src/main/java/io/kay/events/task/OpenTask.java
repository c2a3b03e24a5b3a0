package io.kay.events.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Answer;
import io.kay.External;
import io.kay.Fate;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.events.EventId;
import io.kay.events.TaskFailed;
import io.kay.events.TaskPublisher;
import io.kay.events.attempt.Call;
import io.kay.events.attempt.Outcome;
import io.kay.events.relay.Cancellable;
import io.kay.events.relay.Supervising;
import io.kay.events.relay.Supervising.Content;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.Reasons;
import io.kay.events.stored.StoredEvent;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.hidden.Hidden;
import io.kay.internal.guard.Fingerprint;
import io.kay.internal.guard.Invariants;
import io.kay.internal.guard.UsesReserve;

/**
 * One task, in the domain of its publisher. It tells the publisher and dies in one call, so that happens exactly once.
 *
 * <p>The handler that counts an attempt also offloads it, and offloaded work begins only when its commit is durable. So
 * even a task that kills its process comes to an end.
 *
 * <p>Supervision has no fields of its own, and tasks are stored that way: a supervised task is marked in
 * {@link #calls}, and a cancelled one has no {@link #publisher}.
 */
@ActorType(name = "KayTask", partitions = 1)
@UsesReserve(admitted = true)
@OnFailure(FailurePolicy.UNDO)
public abstract class OpenTask implements Actor<OpenTask>, Cancellable {

    private static final Duration ALARM_PERIOD = Duration.ofMinutes(10);
    private static final Duration LATER = Duration.ofSeconds(1);
    private static final Duration STUCK_PAUSE = Duration.ofSeconds(30);
    /** A room that is gone fails the ask by itself. A short timeout would only add work while the domain is busy. */
    private static final Duration SEATING = Duration.ofMinutes(1);
    /** A supervised task numbers its calls from here. */
    private static final long SUPERVISED = 1L << 40;
    private static final String NO_METHOD = "This version has no @KayTask with its name";

    /** They quote none of the application's data. */
    private static final Set<String> OWN_REASONS = Set.of(NO_METHOD, Outcome.LOST.reason(), Outcome.TIMED_OUT.reason());

    /** What a task waits for. */
    enum Phase {
        /** Its alarm, to begin an attempt. */
        PAUSED,
        /** A permit, in its room. */
        WAITING,
        /** The end of its call, or its alarm as the timeout. */
        CALLING
    }

    record Begin(String name, @Hidden String line, String reference, Id<TaskPublisher> publisher)
            implements Spawning<OpenTask> {}

    record BeginSupervised(String name, @Hidden String line, String reference, Id<TaskPublisher> publisher)
            implements Spawning<OpenTask> {}

    record Admitted() implements Message<OpenTask> {}

    /** The room may not have the task. The task leaves it, in case it has. */
    record NotSeated(Id<WaitingRoom> room) implements Message<OpenTask> {}

    record Ended(long call, Outcome outcome) implements Message<OpenTask> {}

    @UsesReserve
    record Retry() implements Question<OpenTask, Boolean> {}

    @UsesReserve
    record Skip() implements Question<OpenTask, Boolean> {}

    record SkipAll(String name) implements Message<OpenTask> {}

    private final TaskMethods methods;
    private final EventsRuntime runtime;

    OpenTask(TaskMethods methods, EventsRuntime runtime) {
        this.methods = methods;
        this.runtime = runtime;
    }

    abstract String name();

    abstract void name(String value);

    /** The stored event. */
    @Hidden
    abstract String line();

    abstract void line(String value);

    /** The id in the line, for queries. */
    abstract UUID event();

    abstract void event(UUID value);

    /** The time in the line, for queries. */
    abstract Instant published();

    abstract void published(Instant value);

    abstract String reference();

    abstract void reference(String value);

    abstract Id<TaskPublisher> publisher();

    abstract void publisher(Id<TaskPublisher> value);

    abstract Phase phase();

    abstract void phase(Phase value);

    abstract Id<WaitingRoom> room();

    abstract void room(Id<WaitingRoom> value);

    /** With the one that is running. */
    abstract int attempts();

    abstract void attempts(int value);

    /** The number of the last call. Unlike an attempt it is never taken back, so it tells a late outcome. */
    abstract long calls();

    abstract void calls(long value);

    /** Why the last attempt has failed, or the task is stuck; otherwise empty. */
    abstract String failure();

    abstract void failure(String value);

    /** The class in the line, for queries; empty until it has failed. */
    abstract String failedClass();

    abstract void failedClass(String value);

    /** Where the failure was thrown, or its reason if that is one of kay's own; otherwise empty. */
    abstract String place();

    abstract void place(String value);

    abstract Instant failingSince();

    abstract void failingSince(Instant value);

    /** Whether it waits for a version of the application that can carry it out. */
    abstract boolean stuck();

    abstract void stuck(boolean value);

    abstract Alarm deadline();

    /** Set only while the deadline is more than its period away, as kay does not pull such an alarm back. */
    abstract Alarm clockCheck();

    abstract External<Call> call();

    @Spawn
    void begin(Begin begin, World world) {
        StoredEvent stored = StoredEvent.parse(begin.line());
        name(begin.name());
        line(begin.line());
        event(stored.id());
        published(stored.at());
        reference(begin.reference());
        publisher(begin.publisher());
        advance(world);
        TaskMethod method = methods.named(begin.name());
        if (method != null) {
            method.backlog().opened(id(), begin.line(), begin.reference());
        }
    }

    /** Each end of a task comes through here. */
    private Fate close() {
        TaskMethod method = methods.named(name());
        if (method != null) {
            method.backlog().closed(id(), line(), reference());
        }
        return Fate.DIE;
    }

    @Spawn
    void beginSupervised(BeginSupervised begin, World world) {
        calls(SUPERVISED);
        begin(new Begin(begin.name(), begin.line(), begin.reference(), begin.publisher()), world);
    }

    private boolean isSupervised() {
        return calls() >= SUPERVISED;
    }

    private Id<Supervising> supervisor() {
        return isSupervised() ? new Id<>(publisher().bits()) : Id.none();
    }

    private boolean isCancelled() {
        return isSupervised() && publisher().isNone();
    }

    /** Begins an attempt, or waits for what that needs. */
    private void advance(World world) {
        TaskMethod method = methods.named(name());
        if (method == null) {
            stick(NO_METHOD, world);
            return;
        }
        if (stuck() && failure().equals(NO_METHOD)) {
            failure("");
            stuck(false);
        }
        if (!runtime.isRunning()) {
            cancelReservation();
            pause(LATER);
        } else if (method.permits().reserve(id())) {
            attempt(method, world);
        } else {
            Id<WaitingRoom> room = methods.rooms().seat(name(), id(), world);
            phase(Phase.WAITING);
            room(room);
            deadline().cancel();
            world.ask(room, new WaitingRoom.Enter(name(), id()), SEATING).orElseSend(id(), new NotSeated(room));
        }
    }

    private void attempt(TaskMethod method, World world) {
        assert phase() != Phase.CALLING : Invariants.broken("a task has one attempt at a time");
        phase(Phase.CALLING);
        attempts(attempts() + 1);
        calls(calls() + 1);
        wakeAfter(method.retries().timeout());
        Call call = new Call();
        call().set(call);
        Id<OpenTask> task = id();
        String line = line();
        long number = calls();
        Id<Supervising> supervisor = supervisor();
        world.offload(
                () -> method.carryOut(new Reporter.Origin(task, number, supervisor), StoredEvent.parse(line), call))
                .thenSend(task, outcome -> new Ended(number, outcome))
                .orElseSend(task, new Ended(number, Outcome.LOST));
    }

    @Receive
    void admitted(Admitted admitted, World world) {
        if (phase() == Phase.WAITING) {
            advance(world);
        } else if (phase() == Phase.PAUSED) {
            cancelReservation();
        }
    }

    @Receive
    void notSeated(NotSeated refused, World world) {
        methods.rooms().close(name(), refused.room());
        if (phase() == Phase.WAITING && room().equals(refused.room())) {
            world.send(room(), new WaitingRoom.Leave(id()));
            advance(world);
        }
    }

    /** It always moves or cancels the alarm. The period only makes kay pull it back after a clock that was ahead. */
    @OnAlarm(value = "deadline", every = "10m")
    Fate wake(World world) {
        if (phase() == Phase.CALLING) {
            call().get().ifPresent(Call::cancel);
            return end(Outcome.TIMED_OUT, world);
        }
        if (isCancelled()) {
            return close();
        }
        TaskMethod method = methods.named(name());
        if (method != null && attempts() >= method.retries().attempts()) { // another version has made the last one
            return giveUp(stuck() ? Outcome.LOST.reason() : failure(), null, world);
        }
        advance(world);
        return Fate.LIVE;
    }

    @Receive
    Fate ended(Ended ended, World world) {
        return phase() == Phase.CALLING && ended.call() == calls() ? end(ended.outcome(), world) : Fate.LIVE;
    }

    private Fate end(Outcome outcome, World world) {
        assert attempts() > 0 : Invariants.broken("an attempt is counted before it is made");
        Call call = call().get().orElse(null);
        call().clear();
        if (isCancelled()) {
            cancelReservation();
            return close();
        }
        if (call != null && call.isUnwanted()) { // a part was turned down, so Cancel is on its way or the publisher is dead
            forgetPublisher();
            pause(LATER);
            return Fate.LIVE;
        }
        Throwable thrown = call == null ? null : call.thrown();
        TaskMethod method = methods.named(name());
        return switch (outcome.ending()) {
            case RETURNED -> call == null || method == null ? fail(Outcome.LOST.reason(), null, world)
                    : succeed(method, call.result(), world);
            case FAILED -> fail(outcome.reason(), thrown, world);
            case FAILED_FOR_GOOD -> giveUp(outcome.reason(), thrown, world);
            case NOT_BEGUN -> {
                attempts(attempts() - 1);
                pause(LATER);
                yield Fate.LIVE;
            }
            case UNREADABLE -> {
                attempts(attempts() - 1);
                stick(outcome.reason(), world);
                yield Fate.LIVE;
            }
        };
    }

    private Fate succeed(TaskMethod method, @Nullable Object result, World world) {
        if (result == null && !method.isVoid()) {
            return giveUp(method.bean() + " has returned null", null, world);
        }
        try {
            tell(result, world);
            return close();
        } catch (RuntimeException e) {
            return giveUp("The result of " + method.bean() + " cannot be sent: " + Reasons.of(e), e, world);
        }
    }

    /** Sends the outcome, which is null for the success of a method without a result. */
    @SuppressWarnings("unchecked") // the start has checked that the publisher handles each result
    private void tell(@Nullable Object outcome, World world) {
        if (isSupervised()) {
            world.send(supervisor(), new Supervising.End(new Id<>(id().bits()),
                    Optional.ofNullable(outcome).map(message -> Content.of(message, runtime.json()))));
        } else if (outcome != null) {
            world.send(publisher(), (Message<TaskPublisher>) outcome);
        }
    }

    private Fate fail(String reason, @Nullable Throwable thrown, World world) {
        TaskMethod method = methods.named(name());
        if (method != null && attempts() >= method.retries().attempts()) {
            return giveUp(reason, thrown, world);
        }
        note(reason, thrown, false, world);
        pause(method == null ? LATER : method.retries().pauses().after(attempts()));
        methods.log()
                .warn(name(), title() + " has failed in attempt " + attempts() + ", and is repeated: " + reason,
                        thrown);
        return Fate.LIVE;
    }

    private void stick(String reason, World world) {
        // The first pause is short, as a rolling update often brings the right version at once.
        pause(stuck() ? STUCK_PAUSE : LATER);
        note(reason, null, true, world);
        methods.log()
                .warn(name(), title() + " waits for a version that can carry it out, or to be skipped: " + reason,
                        null);
    }

    private void note(String reason, @Nullable Throwable thrown, boolean needsVersion, World world) {
        if (failure().isEmpty()) {
            failingSince(world.now());
            failedClass(StoredEvent.parse(line()).type());
        }
        if (thrown != null && runtime.isMemoryFull()) { // a reason can be larger than the task that was admitted
            place("");
            failure(thrown.getClass().getName());
        } else {
            place(thrown != null ? Fingerprint.place(thrown) : OWN_REASONS.contains(reason) ? reason : "");
            failure(reason);
        }
        stuck(needsVersion);
    }

    private void pause(Duration delay) {
        phase(Phase.PAUSED);
        wakeAfter(delay);
    }

    private void wakeAfter(Duration delay) {
        deadline().after(delay);
        if (delay.compareTo(ALARM_PERIOD) > 0) {
            clockCheck().after(ALARM_PERIOD);
        }
    }

    /** Brings a deadline back that was set under a clock that was ahead. */
    @OnAlarm(value = "clockCheck", every = "10m")
    void checkClock(World world) {
        TaskMethod method = methods.named(name());
        Instant latest = world.now().plus(method == null ? ALARM_PERIOD : method.retries().longestWait());
        if (!deadline().isSet()) {
            clockCheck().cancel();
        } else if (deadline().due().isAfter(latest)) {
            deadline().at(latest);
        }
    }

    private Fate giveUp(String reason, @Nullable Throwable thrown, World world) {
        cancelReservation();
        try {
            tell(new TaskFailed(name(), new EventId(event()), reference(), attempts(), reason), world);
        } catch (IllegalArgumentException _) {
            // No actor type of this version handles it, as none publishes tasks. What is left can still be skipped.
        }
        methods.log().error(name(), title() + " is given up after attempt " + attempts() + ": " + reason, thrown);
        return close();
    }

    private void cancelReservation() {
        TaskMethod method = methods.named(name());
        if (method != null) {
            method.permits().cancel(id());
        }
    }

    private String title() {
        return "The task \"" + name() + "\" " + event();
    }

    /** The task stays for the message that its call or its room may still send, which would otherwise be a dead letter. */
    @Receive
    Fate cancel(Cancel cancel, World world) {
        forgetPublisher();
        if (phase() == Phase.PAUSED) {
            return close();
        }
        if (phase() == Phase.WAITING) {
            world.send(room(), new WaitingRoom.Leave(id()));
            pause(LATER);
        }
        call().get().ifPresent(call -> {
            call.markUnwanted();
            call.cancel();
        });
        return Fate.LIVE;
    }

    private void forgetPublisher() {
        publisher(Id.none());
        failure("");
        stuck(false);
    }

    @Receive
    boolean retry(Retry retry, World world) {
        if (phase() == Phase.PAUSED) {
            deadline().at(world.now());
        }
        return !failure().isEmpty();
    }

    @Receive
    Fate skip(Skip skip, Answer<Boolean> answer, World world) {
        world.answer(answer, true);
        return drop(world);
    }

    @Receive
    Fate skipAll(SkipAll all, World world) {
        return all.name().equals(name()) ? drop(world) : Fate.LIVE;
    }

    private Fate drop(World world) {
        if (phase() == Phase.WAITING) {
            world.send(room(), new WaitingRoom.Leave(id()));
        }
        call().get().ifPresent(Call::cancel);
        return isCancelled() ? close() : giveUp("An operator has skipped the task", null, world);
    }
}
