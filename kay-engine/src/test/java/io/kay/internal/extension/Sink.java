package io.kay.internal.extension;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.TextList;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Sends each event to a log, and says how the call that has published it ends. One thread. */
final class Sink implements EventSink {

    static final Log.Open LOG = new Log.Open("log");

    /** One for each call of {@code publish}, kept or not. */
    final List<Publisher> calls = new ArrayList<>();
    private final Map<String, Supplier<List<String>>> endings = new HashMap<>();

    record Event(String text) {}

    @Override
    public Set<Class<?>> publishers() {
        return Set.of(Source.class, Source.Keyless.class);
    }

    @Override
    public void accept(Object event, Publisher from) {
        calls.add(from);
        from.world().send(LOG, new Log.Note(((Event) event).text()));
    }

    /** The next call that publishes this text ends so. All others return. */
    void endOnce(String text, Supplier<List<String>> ending) {
        endings.put(text, ending);
    }

    void failOnce(String text) {
        endOnce(text, () -> {
            throw new ArithmeticException();
        });
    }

    List<String> publishAndEnd(String text, World world) {
        world.publish(new Event(text));
        Supplier<List<String>> ending = endings.remove(text);
        return ending == null ? List.of() : ending.get();
    }

    @ActorType
    abstract static class Log implements Actor<Log> {

        record Open(@Key String name) implements KeyedSpawning<Log> {}

        record Note(String text) implements Message<Log> {}

        record Read() implements Question<Log, List<String>> {}

        @Key
        abstract String name();

        abstract TextList notes();

        @Spawn
        void open(Open open) {}

        @Receive
        void note(Note note) {
            notes().add(note.text());
        }

        @Receive
        List<String> read(Read read) {
            return notes().toList();
        }
    }
}
