package com.example.conditions;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Id;
import io.kay.IdMap;
import io.kay.KeyedSpawning;
import io.kay.LongMap;
import io.kay.TextList;
import io.kay.TextMap;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Spawn;

/** Has each kind of map, and a field and a constant that are named now. */
@ActorType
abstract class Shelf implements Actor<Shelf> {

    enum State {
        OPEN, Open, SOLD_OUT, now
    }

    record Line(int count, State state, boolean paid, @MaxLength(8) String note) {}

    /** It was filled {@code number} hours ago, and is checked in ten minutes for each. */
    record Build(@Key String name, int number) implements KeyedSpawning<Shelf> {}

    @Key
    abstract String name();

    abstract int now();

    abstract void now(int value);

    abstract State state();

    abstract void state(State value);

    abstract Instant filled();

    abstract void filled(Instant value);

    abstract LocalDate day();

    abstract void day(LocalDate value);

    abstract Alarm check();

    abstract TextList tags();

    abstract TextMap<Integer> stock();

    abstract TextMap<String> labels();

    abstract TextMap<Instant> sold();

    abstract LongMap<Line> lines();

    abstract LongMap<String> notes();

    abstract IdMap<Shelf, Integer> distances();

    @Spawn
    void build(Build build, World world) {
        int number = build.number();
        now(number);
        state(State.values()[number]);
        filled(world.now().minus(Duration.ofHours(number)));
        day(LocalDate.ofInstant(world.now(), ZoneOffset.UTC).minusDays(number));
        if (number == 0) {
            return;
        }
        check().at(world.now().plus(Duration.ofMinutes(10L * number)));
        for (int i = 0; i < 150; i++) { // more than one step of the filter, before the entries that count
            stock().put("a" + i, 9);
            lines().put(i, new Line(9, State.OPEN, true, "other"));
        }
        stock().put("pear", 2 * number);
        stock().put("it's ]ä€", number);
        labels().put("", "none");
        labels().put("de", "Regal " + number);
        sold().put("pear", filled());
        lines().put(170, new Line(number, state(), number == 2, "n" + number));
        notes().put(-number, "minus");
        distances().put(Id.parse("0.1.17.1"), number);
    }

    @OnAlarm("check")
    void checked() {}
}
