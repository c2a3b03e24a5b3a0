package io.kay.internal.query;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.UUID;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.index.Index;

@ActorType(partitions = 2)
abstract class Member implements Actor<Member> {

    enum Level {
        GUEST, PATRON
    }

    record Home(int floor, int door) {}

    record Join(@Key long number) implements KeyedSpawning<Member> {}

    record Rename(String email, boolean fails) implements Message<Member> {}

    record Rate(double score, BigDecimal credit) implements Message<Member> {}

    record Promote(int every) implements Message<Member> {}

    record Visit() implements Message<Member> {}

    record Leave(int unlessMultipleOf) implements Message<Member> {}

    @Key
    abstract long number();

    @Index
    abstract String email();

    abstract void email(String value);

    @Index
    @MaxLength(12)
    abstract String code();

    abstract void code(String value);

    @Index
    abstract Level level();

    abstract void level(Level value);

    @Index
    abstract double score();

    abstract void score(double value);

    @Index
    abstract BigDecimal credit();

    abstract void credit(BigDecimal value);

    @Index
    abstract UUID card();

    abstract void card(UUID value);

    @Index
    abstract Instant joined();

    abstract void joined(Instant value);

    @Index
    abstract Id<Member> sponsor();

    abstract void sponsor(Id<Member> value);

    @Index
    abstract Home home();

    abstract void home(Home value);

    abstract int visits();

    abstract void visits(int value);

    @Spawn
    void join(Join join) {
        int number = (int) join.number();
        email(number + "@example.com");
        code("ç€" + number);
        score(number);
        credit(BigDecimal.valueOf(number));
        card(new UUID(1, number));
        joined(Instant.ofEpochSecond(1, number));
        sponsor(number == 0 ? Id.none() : id());
        home(new Home(number % 3, number / 3));
    }

    @Receive
    void rename(Rename rename) {
        email(rename.email());
        if (rename.fails()) {
            throw new IllegalStateException("a bug");
        }
    }

    @Receive
    void rate(Rate rate) {
        score(rate.score());
        credit(rate.credit());
    }

    @Receive
    void promote(Promote promote) {
        level(number() % promote.every() == 0 ? Level.PATRON : Level.GUEST);
    }

    @Receive
    void visit(Visit visit) {
        visits(visits() + 1);
    }

    @Receive
    Fate leave(Leave leave) {
        return leave.unlessMultipleOf() > 0 && number() % leave.unlessMultipleOf() == 0 ? Fate.LIVE : Fate.DIE;
    }
}
