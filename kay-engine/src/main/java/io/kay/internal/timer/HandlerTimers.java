package io.kay.internal.timer;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.Timer;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Outbox;
import io.kay.message.Block;

/**
 * Sets the timers of one partition's handlers. They start when the turn's messages are published, so that they overtake
 * none of them. Owner only.
 */
public final class HandlerTimers extends TimerSetter {

    /** One broadcast may set millions of timers, whose handles would fill the heap. */
    private static final int MAX_UNSTARTED = 1024;

    private final OutsideTimers outside;
    private final PartitionTimers own;
    private final PartitionTime time;
    private final Turn turn;
    private final List<TimerHandle> unstarted = new ArrayList<>();
    /** The uptime from which their delays count until they start. */
    private long since;

    /** What timers need of the partition's turns. */
    public interface Turn {

        /** Whether the calling thread runs a handler of the partition. Any thread. */
        boolean isInHandler();

        Outbox outbox();

        /** Publishes what the turn has sent so far. */
        void publish();

        /** The wall clock of the running handler. */
        long now();

        /** The running handler sets or cancels a timer. */
        void changesTimers();

        /** Whether the running call can be undone. */
        boolean isUndoable();

        /** Runs an action once the running call has succeeded; at once if it cannot be undone. */
        void whenKept(Runnable action);

        /** Runs an action if the running call is undone. */
        void ifUndone(Runnable action);

        /** Whether the effects of the running call may be held back beyond its turn. */
        boolean mayBeHeld();

        /** Runs one action when they are, and the other when they go on. */
        void whileHeld(Runnable hide, Runnable show);
    }

    public HandlerTimers(Timers all, PartitionTimers own, PartitionTime time, Turn turn) {
        super(all.system, all.homes, all.names);
        this.outside = all.outside();
        this.own = own;
        this.time = time;
        this.turn = turn;
    }

    @Override
    EncodedMessage encode(Object message, byte[] key) {
        if (!turn.isInHandler()) {
            throw new IllegalStateException("A timer from a World can be set only in the handler that received it, on"
                    + " its thread; elsewhere use ActorSystem.timer");
        }
        return EncodedMessage.keyed(turn.outbox().shelf(), turn.outbox().find(message), message, key);
    }

    @Override
    Timer set(TimerSpec spec) {
        turn.changesTimers();
        if (spec.name() != null) {
            TimerCommand command = TimerCommand.set(spec, SystemTime.plus(turn.now(), spec.interval()));
            turn.whenKept(() -> setNamed(command)); // it replaces the former timer, which cannot be undone
            return NOT_SET; // its name cancels it
        }
        if (turn.isUndoable()) {
            turn.whenKept(this::startIfMany);
        } else {
            startIfMany();
        }
        TimerHandle timer = add(spec);
        if (turn.mayBeHeld()) {
            return new HeldTimer(spec, timer);
        }
        if (turn.isUndoable()) {
            turn.ifUndone(() -> timer.home().cancel(timer, false));
        }
        return timer;
    }

    private TimerHandle add(TimerSpec spec) {
        beginDelays();
        TimerHandle timer = homes.homeOf(spec.to(), own).add(spec, SystemTime.plus(since, spec.interval()));
        added(timer);
        return timer;
    }

    /** A timer that does not exist while its call is held back, and is set anew afterwards. */
    private final class HeldTimer implements Timer {

        /** Volatile: replaced by the owner, read by whoever cancels it. */
        private volatile TimerHandle timer;

        HeldTimer(TimerSpec spec, TimerHandle first) {
            timer = first;
            Runnable remove = () -> timer.home().cancel(timer, false);
            turn.ifUndone(remove);
            turn.whileHeld(remove, () -> timer = add(spec));
        }

        @Override
        public void cancel() {
            system.registry.calls().whenKept(() -> timer.cancel());
        }

        @Override
        public String toString() {
            return timer.toString();
        }
    }

    /** Ends an unnamed timer of this partition at once. Unlike {@link Timer#cancel}, it also works during a stop. */
    public void end(Timer timer) {
        TimerHandle handle = timer instanceof HeldTimer held ? held.timer : (TimerHandle) timer;
        turn.changesTimers();
        handle.home().cancel(handle, false);
    }

    private void setNamed(TimerCommand command) {
        startIfMany();
        beginDelays();
        TimerHandle timer = command(command);
        if (timer != null) {
            added(timer);
        }
    }

    private void startIfMany() {
        if (unstarted.size() >= MAX_UNSTARTED) {
            turn.publish();
            start();
        }
    }

    private void beginDelays() {
        if (unstarted.isEmpty() || system.ticks().isRecorded()) {
            since = time.uptime();
        }
    }

    private void added(TimerHandle timer) {
        unstarted.add(timer);
        // A tick later in this turn must see it, as it will in a replay.
        if (system.ticks().isRecorded() && timer.home().equals(own)) {
            synchronized (own) {
                own.schedule(timer, 0);
            }
        }
    }

    @Override
    void cancel(String name) {
        if (turn.isInHandler()) {
            turn.changesTimers();
            turn.whenKept(() -> command(TimerCommand.cancel(name)));
        } else {
            outside.cancel(name);
        }
    }

    private @Nullable TimerHandle command(TimerCommand command) {
        int lane = names.route(command);
        if (lane == system.registry.lanes()) {
            return names.apply(command, false);
        }
        Block encoded = command.encode();
        turn.outbox().pass(encoded, 0, encoded.capacity(), 1, lane);
        return null;
    }

    /** Starts the timers that were set. All that their handlers have sent is published. */
    public void start() {
        if (!unstarted.isEmpty()) {
            startAll();
        }
    }

    private void startAll() {
        long delay = system.ticks().isRecorded() ? 0 : time.uptime() - since;
        for (int i = 0; i < unstarted.size();) {
            PartitionTimers home = unstarted.get(i).home();
            synchronized (home) {
                for (; i < unstarted.size() && unstarted.get(i).home().equals(home); i++) {
                    home.schedule(unstarted.get(i), delay);
                }
                home.announce();
            }
        }
        unstarted.clear();
    }

    /** Carries out a command of {@link StagedTimers}, between two handlers. Its delay counts from now. */
    public void apply(Block staged) {
        TimerCommand command = TimerCommand.read(staged, 0);
        time.expire();
        if (command.kind() == Envelope.CANCEL_NAMED_TIMER) {
            var _ = command(command);
        } else {
            var _ = set(command.spec());
        }
    }
}
