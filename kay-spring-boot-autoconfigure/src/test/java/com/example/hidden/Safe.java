package com.example.hidden;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.RefusedException;
import io.kay.TextList;
import io.kay.TextMap;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.failure.Refusal;
import io.kay.hidden.Hidden;
import io.kay.index.Index;

/** Has the names of {@code io.kay.vault.Safe}, so that the same routes apply, but hides its values. */
@ActorType
public abstract class Safe implements Actor<Safe> {

    public enum Door {
        OPEN, SHUT
    }

    public record Lock(int size, @Hidden int pin) {}

    public static class Card {
        public String holder = "ann";
        @Hidden public String code;

        Card(String code) { this.code = code; }

        @Override
        public String toString() { return holder + code; }
    }

    public record Build(@Key String name, @Hidden String text, @Hidden int number) implements KeyedSpawning<Safe> {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Fill(String label, @Hidden String text, Lock lock, Optional<Lock> spare, Lock[] more,
            Map<String, List<Lock>> byRoom, Set<Card> cards, Card none) implements Message<Safe> {

        public static Fill of(String text, int number) {
            Lock lock = new Lock(3, number);
            return new Fill("LABEL", text, lock, Optional.of(lock), new Lock[] {lock}, Map.of("hall", List.of(lock)),
                    Set.of(new Card(text)), null);
        }
    }

    /** Sends a {@link Fill} to a safe that does not exist. */
    public record Pass(String label) implements Message<Safe> {}

    public record Crack(String label, @Hidden String text) implements Message<Safe> {}

    public record Try() implements Question<Safe, Boolean> {}

    @Refusal
    public record Locked(String label, @Hidden String hint, List<Lock> locks, Set<Card> cards) {
        @Override
        public String toString() { return label + " is locked by " + locks + "; try " + hint; }
    }

    @Key
    protected abstract String name();

    protected abstract String label();

    protected abstract void label(String value);

    @Hidden
    @Index
    protected abstract int weight();

    protected abstract void weight(int value);

    @Hidden
    protected abstract Door door();

    protected abstract void door(Door value);

    protected abstract Lock lock();

    protected abstract void lock(Lock value);

    @Hidden
    protected abstract Lock master();

    protected abstract void master(Lock value);

    protected abstract BigDecimal worth();

    @Hidden
    protected abstract void worth(BigDecimal value);

    @Hidden
    protected abstract String note();

    protected abstract void note(String value);

    @Hidden
    protected abstract TextList tags();

    protected abstract TextMap<Lock> byText();

    protected abstract RecordList<Lock> spares();

    @Hidden
    protected abstract Alarm check();

    @Spawn
    void build(Build build) {
        fill(Fill.of(build.text(), build.number()));
    }

    @Receive
    void fill(Fill fill) {
        int number = fill.lock().pin();
        label(fill.label());
        weight(number);
        lock(fill.lock());
        master(new Lock(number, number));
        worth(BigDecimal.valueOf(100L * number, 2));
        note(fill.text());
        tags().add(fill.text());
        byText().put("front", fill.lock());
        spares().add(fill.lock());
        check().at(Instant.parse("2200-01-01T00:00:00Z").plusNanos(1000L * number));
    }

    @Receive
    void pass(Pass pass, World world) {
        world.send(new KeyAddress<>(Safe.class, "nobody"), Fill.of(note(), weight()));
    }

    @Receive
    void crack(Crack crack) {
        throw new IllegalStateException(crack + " of " + note(), new IllegalArgumentException(lock() + " " + worth()));
    }

    @Receive
    boolean attempt(Try question) {
        throw new RefusedException(new Locked(label(), note(), List.of(lock()), Set.of(new Card(note()))));
    }

    @OnAlarm("check")
    void checked() {
        door(Door.SHUT);
    }
}
