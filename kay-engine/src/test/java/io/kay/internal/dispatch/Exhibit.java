package io.kay.internal.dispatch;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.IntList;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.MaxLength;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Handlers in which the processor finds no write. Some write all the same, through a function in a field. */
@ActorType(partitions = 1)
abstract class Exhibit implements Actor<Exhibit> {

    static final int KINDS_OF_WRITES = 7;

    record Put() implements Spawning<Exhibit> {}

    record Glance() implements Message<Exhibit> {}

    record Describe() implements Question<Exhibit, String> {}

    record Tamper(int kind) implements Question<Exhibit, Integer> {}

    record TamperStaged(int kind) implements Question<Exhibit, Integer> {}

    private final List<Runnable> writes = List.of(() -> total(total() + 1), () -> label(label() + "l"),
            () -> note(note() + "n"), () -> amount(amount().add(BigDecimal.ONE)), () -> bounded().add(1),
            () -> growing().add(1), () -> end().at(end().due().plus(Duration.ofDays(365_000))));

    abstract long total();

    abstract void total(long value);

    @MaxLength(5)
    abstract String label();

    abstract void label(String value);

    abstract String note();

    abstract void note(String value);

    abstract BigDecimal amount();

    abstract void amount(BigDecimal value);

    @MaxLength(4)
    abstract IntList bounded();

    abstract IntList growing();

    abstract Alarm end();

    @Spawn
    void put(Put put) {}

    @OnAlarm("end")
    void ended() {}

    @Receive
    void glance(Glance glance) {}

    @Receive
    String describe(Describe describe) {
        return List.of(total(), label(), note(), amount(), bounded().size(), growing().size(), end().due()).toString();
    }

    @Receive
    int tamper(Tamper tamper) {
        writes.get(tamper.kind()).run();
        return 0;
    }

    @Receive
    int tamperStaged(TamperStaged tamper) {
        writes.get(tamper.kind()).run();
        return bounded().size();
    }
}
