package com.example.archive;

import io.kay.Fate;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.events.Publishes;
import io.kay.events.Task;
import io.kay.events.TaskFailed;
import io.kay.events.TaskPublisher;

/** Has nothing to do with the overload, and needs memory and a task of its own. */
@ActorType(partitions = 1)
@Publishes(Customer.Greet.class)
public class Customer implements TaskPublisher {

    public record Greet() implements Task {}

    private World world;
    @Key private int number;
    private String notes = "";

    public void note(int chars) { notes = "n".repeat(chars); }

    public void hear(String text) { notes = text; }

    public int noted() { return notes.length(); }

    public void greet() { world.publish(new Greet()); }

    public Fate forget() { return Fate.DIE; }

    public void failed(TaskFailed failed) {}
}
