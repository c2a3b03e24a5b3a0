package io.kay.events.task;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Fate;
import io.kay.Id;
import io.kay.IdList;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.events.runtime.EventsRuntime;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.internal.guard.UsesReserve;

/**
 * Tasks of one name and domain that wait for a permit. One thread waits for all of them, and nothing is written meanwhile.
 * The room has no key, so it lives and moves with its tasks. It ends when it is empty.
 *
 * <p>It holds up to a thousand ids. After a crash or a move, its {@code orElseSend} makes it wait again on its new pod.
 */
@ActorType(name = "KayTaskWaitingRoom", partitions = 1)
@UsesReserve(admitted = true)
@OnFailure(FailurePolicy.UNDO)
public abstract class WaitingRoom implements Actor<WaitingRoom> {

    /** How many tasks are sent to one room, so that no commit grows with the backlog. */
    static final int SEATS = 1000;
    private static final Duration LATER = Duration.ofSeconds(1);

    record Open(String name) implements Spawning<WaitingRoom> {}

    @UsesReserve
    record Enter(String name, Id<OpenTask> task) implements Question<WaitingRoom, Boolean> {}

    record Leave(Id<OpenTask> task) implements Message<WaitingRoom> {}

    /** These tasks have a permit. None has if the wait was ended by a stop, a crash or a move. */
    record Granted(List<Id<OpenTask>> tasks) implements Message<WaitingRoom> {}

    private final TaskMethods methods;
    private final EventsRuntime runtime;

    WaitingRoom(TaskMethods methods, EventsRuntime runtime) {
        this.methods = methods;
        this.runtime = runtime;
    }

    abstract String name();

    abstract void name(String value);

    abstract IdList<OpenTask> tasks();

    /** Whether its offloaded work waits for permits. Otherwise its alarm is set. */
    abstract boolean awaiting();

    abstract void awaiting(boolean value);

    abstract Alarm pause();

    @Spawn
    void open(Open open) {
        name(open.name());
        pause().after(LATER);
    }

    @Receive
    boolean enter(Enter enter, World world) {
        if (!enter.name().equals(name())) { // a crash has undone the birth of the room that had this id
            throw new RefusedException("This room is for other tasks");
        }
        tasks().add(enter.task());
        if (!awaiting()) {
            await(world);
        }
        return true;
    }

    @Receive
    void leave(Leave leave) {
        remove(leave.task());
    }

    private boolean remove(Id<OpenTask> task) {
        int index = tasks().indexOf(task);
        if (index >= 0) {
            tasks().removeAt(index);
        }
        return index >= 0;
    }

    private void await(World world) {
        TaskMethod method = methods.named(name());
        if (method == null) { // each task finds that out for itself, and shows as stuck
            tasks().forEach(task -> world.send(task, new OpenTask.Admitted()));
            tasks().clear();
            pause().after(LATER);
            return;
        }
        List<Id<OpenTask>> first = new ArrayList<>();
        for (int i = 0; i < Math.min(tasks().size(), method.concurrency()); i++) {
            first.add(tasks().get(i));
        }
        awaiting(true);
        pause().cancel();
        EventsRuntime application = runtime;
        world.offload(() -> method.permits().await(first, application::isRunning))
                .thenSend(id(), Granted::new)
                .orElseSend(id(), new Granted(List.of()));
    }

    @Receive
    void granted(Granted granted, World world) {
        awaiting(false);
        TaskMethod method = methods.named(name());
        for (Id<OpenTask> task : granted.tasks()) {
            if (remove(task)) {
                world.send(task, new OpenTask.Admitted());
            } else if (method != null) {
                method.permits().cancel(task);
            }
        }
        if (tasks().isEmpty()) {
            // It stays a moment for the tasks that are on their way to it.
            methods.rooms().close(name(), id());
            pause().after(LATER);
        } else {
            resume(world);
        }
    }

    private void resume(World world) {
        if (runtime.isRunning()) {
            await(world);
        } else {
            pause().after(LATER);
        }
    }

    /** It always moves or cancels the alarm. The period only makes kay pull it back after a clock that was ahead. */
    @OnAlarm(value = "pause", every = "1s")
    Fate wake(World world) {
        if (tasks().isEmpty()) {
            methods.rooms().close(name(), id());
            return Fate.DIE;
        }
        resume(world);
        return Fate.LIVE;
    }
}
