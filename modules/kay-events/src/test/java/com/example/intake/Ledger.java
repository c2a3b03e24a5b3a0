package com.example.intake;

import java.util.List;

import io.kay.Actor;
import io.kay.IntList;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Keeps each number that it gets, so a test sees what is lost, repeated or out of order. */
@ActorType
public abstract class Ledger implements Actor<Ledger> {

    public record Open(@Key String name) implements KeyedSpawning<Ledger> {}

    @Formerly("Ledger.Book")
    public record Add(int number) implements Message<Ledger> {}

    public record Note(int number, String text) implements Message<Ledger> {}

    public record Label(@MaxLength(9) String label) implements Message<Ledger> {}

    /** Pauses the ledgers, or the system. */
    public record Spoil() implements Message<Ledger> {}

    public record Read() implements Question<Ledger, Content> {}

    public record Content(List<Integer> numbers, String text) {}

    @Key
    abstract @MaxLength(20) String name();

    abstract IntList numbers();

    abstract String text();

    abstract void text(String value);

    abstract @MaxLength(5) String label();

    abstract void label(String value);

    @Spawn
    void open(Open open) {}

    @Receive
    void add(Add add) {
        numbers().add(add.number());
    }

    @Receive
    void note(Note note) {
        numbers().add(note.number());
        text(note.text());
    }

    @Receive
    void relabel(Label label) {
        label(label.label());
    }

    @Receive
    void spoil(Spoil spoil) {
        throw new IllegalStateException("Spoilt for a test");
    }

    @Receive
    Content read(Read read) {
        return new Content(numbers().toList(), text());
    }
}
