package io.kay.stored;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.kay.Actor;
import io.kay.ActorSystem;
import io.kay.Fate;
import io.kay.Id;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/**
 * The actor type of {@code stored/plain}, and the program that writes such a directory. Its messages are stored with their
 * class names and components, so they must not change.
 *
 * <p>It uses only what e19960f7 offers. That commit has the builder in {@code io.kay.run} and the settings in
 * {@code io.kay.snapshot}: change the imports of {@link Writing} for it.
 */
@ActorType
abstract class Notebook implements Actor<Notebook> {

    static final int IN_SNAPSHOT = 150;
    static final int ALL = 170;

    enum Colour {
        RED, GREEN, BLUE
    }

    record Begin(int number, String title, Colour colour, double weight) implements Spawning<Notebook> {}

    record Note(long value) implements Message<Notebook> {}

    record NoteAndCount(long value) implements Question<Notebook, Integer> {}

    record Refer(Id<Notebook> to) implements Message<Notebook> {}

    record Burn() implements Message<Notebook> {}

    record Read() implements Question<Notebook, Content> {}

    record Content(Begin begin, long refersTo, List<Long> notes) {}

    abstract int number();

    abstract void number(int value);

    abstract String title();

    abstract void title(String value);

    abstract Colour colour();

    abstract void colour(Colour value);

    abstract double weight();

    abstract void weight(double value);

    abstract Id<Notebook> refersTo();

    abstract void refersTo(Id<Notebook> value);

    abstract LongList notes();

    @Spawn
    void begin(Begin begin) {
        number(begin.number());
        title(begin.title());
        colour(begin.colour());
        weight(begin.weight());
        refersTo(id());
    }

    @Receive
    void note(Note note) {
        notes().add(note.value());
    }

    @Receive
    int noteAndCount(NoteAndCount note) {
        notes().add(note.value());
        return notes().size();
    }

    @Receive
    void refer(Refer refer) {
        refersTo(refer.to());
    }

    @Receive
    Fate burn(Burn burn) {
        return Fate.DIE;
    }

    @Receive
    Content read(Read question) {
        return new Content(new Begin(number(), title(), colour(), weight()), refersTo().bits(),
                Arrays.stream(notes().toArray()).boxed().toList());
    }

    static Begin birth(int number) {
        return new Begin(number, (number % 2 == 0 ? "Heft " : "ノート ") + number, Colour.values()[number % 3],
                number / 8.0);
    }

    /** The argument is a new directory. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path directory = Path.of(args[0]);
        ActorSystem system = Writing.builder(directory).actorType(Notebook.class).start();
        List<Id<Notebook>> ids = new ArrayList<>();
        for (int i = 0; i < IN_SNAPSHOT; i++) {
            ids.add(system.spawn(birth(i)));
            system.send(ids.get(i), new Note(i));
            system.ask(ids.get(i), new Read()).join();
            if (i % 10 == 9) {
                system.send(ids.get(i), new Burn());
            }
        }
        system.snapshot().join();

        for (int i = IN_SNAPSHOT; i < ALL; i++) {
            ids.add(system.spawn(birth(i)));
            system.ask(ids.get(i), new Read()).join();
        }
        system.send(system.all(Notebook.class), new Note(77));
        for (int i = 0; i < ALL; i += 10) {
            system.send(ids.get(i), new Refer(ids.get(ALL - 1 - i)));
            system.ask(ids.get(i + 1), new NoteAndCount(-i)).join();
            system.send(ids.get(i + 2), new Burn());
        }
        Writing.kill(directory, List.copyOf(ids));
    }
}
