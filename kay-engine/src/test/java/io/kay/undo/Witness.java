package io.kay.undo;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Has no policy, and notes all that reaches it. */
@ActorType
abstract class Witness implements Actor<Witness> {

    private final Notes notes;

    protected Witness(Notes notes) {
        this.notes = notes;
    }

    static final class Notes {

        final List<String> seen = new CopyOnWriteArrayList<>();
        final List<Answer<String>> handles = new CopyOnWriteArrayList<>();
    }

    record Come(@Key String name) implements KeyedSpawning<Witness> {}

    record See(String what) implements Message<Witness> {}

    record Count(int number) implements Message<Witness> {}

    record Total() implements Question<Witness, Long> {}

    record Echo(String what) implements Question<Witness, String> {}

    record Wait() implements Question<Witness, String> {}

    record WaitFor(@RequestId(keep = "1h") String id) implements Question<Witness, String> {}

    @Key
    abstract String name();

    abstract long total();

    abstract void total(long value);

    @Spawn
    void come(Come come) {
        notes.seen.add("came " + come.name());
    }

    @Receive
    void see(See see) {
        notes.seen.add(see.what());
    }

    @Receive
    void count(Count count) {
        total(total() + count.number());
    }

    @Receive
    long sum(Total question) {
        return total();
    }

    @Receive
    String echo(Echo echo) {
        notes.seen.add("asked " + echo.what());
        return echo.what();
    }

    @Receive
    void keep(Wait question, Answer<String> answer) {
        notes.handles.add(answer);
    }

    @Receive
    void keepRequest(WaitFor request, Answer<String> answer) {
        notes.handles.add(answer);
    }
}
