package io.kay.vault;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Fate;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.LongMap;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.TextList;
import io.kay.TextMap;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Puts one text and one number into fields of many kinds. */
@ActorType
public abstract class Safe implements Actor<Safe> {

    public enum Door {
        OPEN, SHUT
    }

    public record Lock(int size, int pin) {}

    public record Build(@Key String name, int number) implements KeyedSpawning<Safe> {}

    public record Fill(String text, int number, Map<String, Integer> more) implements Message<Safe> {}

    /** Sends a {@link Fill} to the safe of that name. */
    public record Pass(String text, int number) implements Message<Safe> {}

    public record Crack(String text) implements Message<Safe> {}

    public record Scrap() implements Message<Safe> {}

    public record Weigh() implements Question<Safe, Integer> {}

    @Key
    protected abstract String name();

    protected abstract int weight();

    protected abstract void weight(int value);

    protected abstract Door door();

    protected abstract void door(Door value);

    protected abstract Lock lock();

    protected abstract void lock(Lock value);

    protected abstract BigDecimal worth();

    protected abstract void worth(BigDecimal value);

    protected abstract Duration delay();

    protected abstract void delay(Duration value);

    protected abstract String note();

    protected abstract void note(String value);

    protected abstract TextList tags();

    protected abstract TextMap<Integer> byText();

    protected abstract LongMap<Integer> byNumber();

    protected abstract RecordList<Lock> spares();

    protected abstract Alarm check();

    @Spawn
    void build(Build build) {
        fill(new Fill(build.name(), build.number(), Map.of()));
    }

    @Receive
    void fill(Fill fill) {
        int number = fill.number();
        weight(number);
        door(number % 2 == 0 ? Door.OPEN : Door.SHUT);
        lock(new Lock(number, number));
        worth(BigDecimal.valueOf(100L * number, 2));
        delay(Duration.ofMillis(number));
        note(fill.text());
        tags().add(fill.text());
        byText().put(name(), number);
        byNumber().put(number, number);
        spares().add(new Lock(number, number));
        check().at(Instant.parse("2200-01-01T00:00:00Z").plusNanos(1000L * number));
    }

    @Receive
    void pass(Pass pass, World world) {
        world.send(new KeyAddress<>(Safe.class, pass.text()),
                new Fill(pass.text(), pass.number(), Map.of(pass.text(), pass.number())));
    }

    @Receive
    void crack(Crack crack) {
        throw new IllegalStateException(crack.text());
    }

    @Receive
    Fate scrap(Scrap scrap) {
        return Fate.DIE;
    }

    @Receive
    int weigh(Weigh question) {
        return weight();
    }

    @OnAlarm("check")
    void checked() {
        door(Door.SHUT);
    }
}
