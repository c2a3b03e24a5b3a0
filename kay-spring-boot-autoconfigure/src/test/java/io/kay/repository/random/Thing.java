package io.kay.repository.random;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.DoubleList;
import io.kay.Fate;
import io.kay.Id;
import io.kay.IdList;
import io.kay.IdMap;
import io.kay.IntList;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.LongMap;
import io.kay.Message;
import io.kay.RecordList;
import io.kay.TextList;
import io.kay.TextMap;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** A field of each kind that queries compare. */
abstract class Thing {

    enum Colour {
        RED, GREEN, BLUE
    }

    record Place(float x, @MaxLength(4) String town) {}

    record Line(@MaxLength(4) String product, int count, Instant since) {}

    record Scalars(boolean flag, byte tiny, short small, char letter, int stock, long big, double weight, Colour colour,
            Id<InRows> friend, Instant since, Duration span, LocalDate day, UUID token, String note, BigDecimal price,
            Place place) {}

    /** What an instance is born with, and its projection. */
    record Data(String name, Scalars has, Optional<Instant> due, List<Integer> ints, List<Long> longs,
            List<Double> reals, List<Id<InRows>> friends, List<String> tags, List<Line> lines, List<Line> few,
            Map<Long, Line> slots, Map<String, Integer> counts, Map<Id<InRows>, String> labels) {}

    abstract Scalars has();

    abstract void has(Scalars value);

    abstract Alarm due();

    @MaxLength(3)
    abstract IntList ints();

    abstract LongList longs();

    abstract DoubleList reals();

    abstract IdList<InRows> friends();

    abstract TextList tags();

    abstract RecordList<Line> lines();

    @MaxLength(3)
    abstract RecordList<Line> few();

    abstract LongMap<Line> slots();

    abstract TextMap<Integer> counts();

    abstract IdMap<InRows, String> labels();

    @OnAlarm("due")
    void ring() {}

    void fill(Data data) {
        has(data.has());
        data.due().ifPresent(due()::at);
        data.ints().forEach(ints()::add);
        data.longs().forEach(longs()::add);
        data.reals().forEach(reals()::add);
        data.friends().forEach(friends()::add);
        data.tags().forEach(tags()::add);
        data.lines().forEach(lines()::add);
        data.few().forEach(few()::add);
        data.slots().forEach(slots()::put);
        data.counts().forEach(counts()::put);
        data.labels().forEach(labels()::put);
    }

    @ActorType
    abstract static class InRows extends Thing implements Actor<InRows> {

        record Make(@Key String name, Data data) implements KeyedSpawning<InRows> {}

        record Drop() implements Message<InRows> {}

        @Key
        abstract @MaxLength(8) String name();

        @Spawn
        void make(Make make) {
            fill(make.data());
        }

        @Receive
        Fate drop(Drop drop) {
            return Fate.DIE;
        }
    }

    @ActorType(layout = ActorType.Layout.COLUMNS)
    abstract static class InColumns extends Thing implements Actor<InColumns> {

        record Make(@Key String name, Data data) implements KeyedSpawning<InColumns> {}

        record Drop() implements Message<InColumns> {}

        @Key
        abstract String name();

        @Spawn
        void make(Make make) {
            fill(make.data());
        }

        @Receive
        Fate drop(Drop drop) {
            return Fate.DIE;
        }
    }
}
