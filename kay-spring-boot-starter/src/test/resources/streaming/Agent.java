package com.example;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.events.*;
import io.kay.events.supervision.TaskSupervisor;
import java.util.*;

@ActorType
@Publishes(Agent.Reply.class)
public abstract class Agent implements TaskSupervisor {

    public record Reply(String prompt) implements Task {}
    public record Part(int number, String kind, String text) {}

    private World world;
    @Key private String name;
    private List<Part> parts = new ArrayList<>();

    public void ask(String prompt) {
        stop();
        add("prompt", prompt);
        tasks(world).start(new Reply(prompt));
    }

    public void stop()                    { if (tasks(world).cancelAll()) add("end", "(stopped)"); }
    public void failed(TaskFailed failed) { add("end", "(failed)"); }
    public List<Part> since(int seen)     { return parts.stream().filter(part -> part.number() > seen).toList(); }

    public void add(String kind, String text) {
        parts.add(new Part(parts.size() + 1, kind, text));
        world.emit(parts.getLast());
    }
}
