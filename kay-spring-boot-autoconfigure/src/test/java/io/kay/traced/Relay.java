package io.kay.traced;

import org.slf4j.LoggerFactory;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Logs each step, so that a test sees its context. */
@ActorType
public abstract class Relay implements Actor<Relay> {

    public record Start() implements Spawning<Relay> {}

    public record Order(Id<Relay> supplier) implements Question<Relay, Integer> {}

    public record Price() implements Question<Relay, Integer> {}

    public record Priced(Answer<Integer> answer, int price) implements Message<Relay> {}

    public record Booked(Answer<Integer> answer, int price) implements Message<Relay> {}

    public record Note(String text, Id<Relay> next, int hops) implements Message<Relay> {}

    public record Break() implements Message<Relay> {}

    static void log(String line) {
        LoggerFactory.getLogger(Relay.class).warn(line);
    }

    @Spawn
    void start(Start start) {}

    @Receive
    void order(Order order, Answer<Integer> answer, World world) {
        log("order");
        world.ask(order.supplier(), new Price()).thenSend(id(), price -> new Priced(answer, price));
    }

    @Receive
    int price(Price question) {
        log("price");
        return 7;
    }

    @Receive
    void priced(Priced priced, World world) {
        world.offload(() -> log("offload")).thenSend(id(), _ -> new Booked(priced.answer(), priced.price()));
    }

    @Receive
    void booked(Booked booked, World world) {
        world.answer(booked.answer(), booked.price());
    }

    @Receive
    void note(Note note, World world) {
        log(note.text());
        if (note.hops() > 0) {
            world.send(note.next(), new Note(note.text(), note.next(), note.hops() - 1));
        }
    }

    @Receive
    void breakDown(Break order) {
        throw new IllegalStateException("broken");
    }
}
