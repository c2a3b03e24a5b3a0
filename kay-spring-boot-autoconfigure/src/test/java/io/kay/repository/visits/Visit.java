package io.kay.repository.visits;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.UUID;

import io.kay.Actor;
import io.kay.ActorSystem;
import io.kay.Alarm;
import io.kay.KeyedSpawning;
import io.kay.TextList;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Spawn;

@ActorType
abstract class Visit implements Actor<Visit> {

    record Address(String city) {}

    record Make(@Key String name, Instant seen, boolean due) implements KeyedSpawning<Visit> {}

    @Key
    abstract @MaxLength(8) String name();

    abstract Instant seen();

    abstract void seen(Instant value);

    abstract UUID token();

    abstract void token(UUID value);

    abstract int guests();

    abstract void guests(int value);

    abstract float rating();

    abstract void rating(float value);

    abstract BigDecimal price();

    abstract void price(BigDecimal value);

    abstract Address address();

    abstract void address(Address value);

    abstract String addressCity();

    abstract void addressCity(String value);

    abstract TextList tags();

    abstract Alarm due();

    @Spawn
    void make(Make make) {
        seen(make.seen());
        address(new Address("nested"));
        addressCity("flat");
        if (make.due()) {
            due().at(make.seen());
        }
    }

    @OnAlarm("due")
    void ring() {}

    /** Around the 31st of January; only "first" and "last" are due. */
    static void four(ActorSystem system) {
        system.findOrSpawn(new Make("before", Instant.parse("2200-01-30T23:59:59.999999999Z"), false)).join();
        system.findOrSpawn(new Make("first", Instant.parse("2200-01-31T00:00:00Z"), true)).join();
        system.findOrSpawn(new Make("last", Instant.parse("2200-01-31T23:59:59.999999Z"), true)).join();
        system.findOrSpawn(new Make("af%er", Instant.parse("2200-02-01T00:00:00Z"), false)).join();
    }
}
