package com.example.archive;

import java.time.Duration;

import io.kay.Alarm;
import io.kay.Fate;
import io.kay.KeyAddress;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.events.Publishes;
import io.kay.events.Task;
import io.kay.events.TaskFailed;
import io.kay.events.TaskPublisher;
import io.kay.plain.Calls;

/** Leaves the memory through a task or an event, which is larger than the order unless that is filled. */
@ActorType(partitions = 2)
@Publishes({Order.Store.class, Order.Left.class})
public class Order implements TaskPublisher {

    /** It takes two bytes for a char, and just misses a size class. */
    static final String BULK = "€".repeat(4_100);

    public record Store(int number, String text) implements Task {}

    public record Left(int number, String text) {}

    private World world;
    private Alarm old;
    @Key private int number;
    private boolean byTask;
    private String text = "";

    public void place(boolean task, boolean filled) {
        byTask = task;
        text = filled ? BULK : "";
    }

    public void age() { old.after(Duration.ofMillis(100)); }

    public void remind() {
        world.sendAfter(Duration.ofMillis(100), new KeyAddress<>(Order.class, number),
                Calls.message(Order.class, Order::leave));
    }

    @OnAlarm("old")
    void aged() { leave(); }

    public void leave() { world.publish(byTask ? new Store(number, BULK) : new Left(number, BULK)); }

    public Fate stored() { return Fate.DIE; }

    public void failed(TaskFailed failed) { age(); }
}
