package io.kay.stored;

import java.time.Duration;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Answer;
import io.kay.KeyedSpawning;
import io.kay.Question;
import io.kay.TextList;
import io.kay.TextMap;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Has the kinds of state that snapshot format 3 has added. A stored snapshot contains it: do not change it. */
@ActorType
@ExpireWhenIdle("48h")
public abstract class Ticket implements Actor<Ticket> {

    @Key
    protected abstract String name();

    protected abstract Alarm deadline();

    protected abstract TextList notes();

    protected abstract TextMap<Integer> counts();

    protected abstract Answer<Integer> waiting();

    protected abstract void waiting(Answer<Integer> answer);

    @Spawn
    void open(Open open) {
        deadline().after(Duration.ofHours(1));
    }

    @Receive
    int note(Note note) {
        notes().add(note.text());
        counts().merge(note.text(), 1, Integer::sum);
        return notes().size();
    }

    @Receive
    void await(Await question, Answer<Integer> answer) {
        notes().add("awaited");
        waiting(answer);
    }

    @OnAlarm("deadline")
    void close(World world) {
        world.answer(waiting(), notes().size());
    }

    @Receive
    String show(Show show) {
        return String.join(" ", notes()) + " " + counts().toMap();
    }

    public record Open(@Key String name) implements KeyedSpawning<Ticket> {}

    public record Note(@RequestId(keep = "24h") String request, String text) implements Question<Ticket, Integer> {}

    public record Await(@RequestId(keep = "24h") String request) implements Question<Ticket, Integer> {}

    public record Show() implements Question<Ticket, String> {}
}
