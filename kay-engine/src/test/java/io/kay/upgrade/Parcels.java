package io.kay.upgrade;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Three versions of one actor type. The messages of the first convert to those of the second, but not the third. */
final class Parcels {

    private Parcels() {}

    /** What the handlers of one process have seen. */
    static final class Log {

        final List<Object> handled = new ArrayList<>();
        boolean failing;

        void add(Object message) {
            if (failing) {
                throw new IllegalStateException("planned");
            }
            handled.add(message);
        }
    }

    /** What no version changes. */
    @ActorTrait
    interface Parcel {

        record Scan(int station) implements Message<Parcel> {}

        @Essential
        record Lose() implements Message<Parcel> {}

        @Receive
        default Fate lose(Lose lose) {
            return Fate.DIE;
        }
    }

    @ActorType(name = "Box")
    abstract static class First implements Actor<First>, Parcel {

        static final Ship SHIP = new Ship(7, "secret", Speed.FAST);

        enum Speed {
            SLOW, FAST
        }

        record Pack(@Key String code, int grams) implements KeyedSpawning<First> {}

        record Ship(int round, String note, Speed speed) implements Message<First> {}

        record Quote(int cents) {}

        record Price(@RequestId long request) implements Question<First, Quote> {}

        record Offer(int cents) implements Message<First> {}

        record Await() implements Message<First> {}

        private final Log log;

        First(Log log) {
            this.log = log;
        }

        @Key
        abstract String code();

        abstract Answer<Quote> asker();

        abstract void asker(Answer<Quote> value);

        @Spawn
        void pack(Pack pack) {
            log.add(pack);
        }

        @Receive
        void scan(Scan scan) {
            log.add(scan);
        }

        @Receive
        void ship(Ship ship) {
            log.add(ship);
        }

        @Receive
        void price(Price price, Answer<Quote> answer) {
            asker(answer);
        }

        @Receive
        void offer(Offer offer, World world) {
            world.send(id(), new Scan(0));
            world.answer(asker(), new Quote(offer.cents()));
        }

        @Receive
        void await(Await await, World world) {
            world.ask(id(), new Price(1), Duration.ofDays(1)).thenSend(id(), _ -> new Scan(0)).orElseSend(id(), SHIP);
        }
    }

    @ActorType(name = "Box")
    abstract static class Second implements Actor<Second>, Parcel {

        static final Ship SHIP = new Ship(Optional.empty(), Speed.FAST, "secret", 7);

        enum Speed {
            EXPRESS, SLOW, FAST
        }

        @Formerly("First.Pack")
        record Pack(double grams, @Key String code) implements KeyedSpawning<Second> {}

        @Formerly("io.kay.upgrade.Parcels.First.Ship")
        record Ship(Optional<String> reason, Speed speed, String note, @Formerly("round") long turn)
                implements
                Message<Second> {}

        record Quote(@Backfill("USD") String currency, @Formerly("cents") long amount) {}

        @Formerly("Parcels$First$Price")
        record Price(boolean insured, @RequestId long request) implements Question<Second, Quote> {}

        record Offer(long amount) implements Message<Second> {}

        private final Log log;

        Second(Log log) {
            this.log = log;
        }

        @Key
        abstract String code();

        abstract Answer<Quote> asker();

        abstract void asker(Answer<Quote> value);

        @Spawn
        void pack(Pack pack) {
            log.add(pack);
        }

        @Receive
        void scan(Scan scan) {
            log.add(scan);
        }

        @Receive
        void ship(Ship ship) {
            log.add(ship);
        }

        @Receive
        void price(Price price, Answer<Quote> answer) {
            log.add(price);
        }

        @Receive
        void offer(Offer offer, World world) {
            world.answer(asker(), new Quote("EUR", offer.amount()));
        }
    }

    @ActorType(name = "Box")
    abstract static class Third implements Actor<Third>, Parcel {

        @Formerly("First.Pack")
        record Pack(@Key String code, short grams) implements KeyedSpawning<Third> {}

        @Formerly("First.Ship")
        record Ship(String round) implements Message<Third> {}

        @Formerly("First.Price")
        record Price(@RequestId long request) implements Question<Third, String> {}

        private final Log log;

        Third(Log log) {
            this.log = log;
        }

        @Key
        abstract String code();

        abstract Answer<String> asker();

        abstract void asker(Answer<String> value);

        @Spawn
        void pack(Pack pack) {
            log.add(pack);
        }

        @Receive
        void scan(Scan scan) {
            log.add(scan);
        }

        @Receive
        void ship(Ship ship) {
            log.add(ship);
        }

        @Receive
        void price(Price price, Answer<String> answer) {
            log.add(price);
        }
    }
}
