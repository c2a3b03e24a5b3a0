package io.kay.upgrade;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.External;
import io.kay.KeyedSpawning;
import io.kay.LongMap;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.TextList;
import io.kay.TextMap;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Versions of actor types and messages that lose fields. */
final class Wallets {

    private Wallets() {}

    /** The hash of each file, but for the lock, which names its last owner. */
    static Map<Path, Integer> files(Path tree) {
        Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> all = Files.walk(tree)) {
            for (Path file : all.filter(entry -> !entry.endsWith("lock")).toList()) {
                hashes.put(file, Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return hashes;
    }

    @ActorType(name = "Wallet")
    abstract static class Old implements Actor<Old> {

        record Open(@Key String owner, long balance) implements KeyedSpawning<Old> {}

        record Close() implements Message<Old> {}

        @Key
        abstract String owner();

        abstract long balance();

        abstract void balance(long value);

        @Spawn
        void open(Open open) {
            balance(open.balance());
        }

        @Receive
        void close(Close close) {
            balance(0);
        }
    }

    @ActorType(name = "Wallet")
    abstract static class Renamed implements Actor<Renamed> {

        @Formerly("Old.Open")
        record Open(@Key String owner, long balance) implements KeyedSpawning<Renamed> {}

        @Key
        abstract String owner();

        abstract long credit();

        abstract void credit(long value);

        @Spawn
        void open(Open open) {}
    }

    @ActorType(name = "Wallet")
    abstract static class Annotated implements Actor<Annotated> {

        @Key
        abstract String owner();

        @Formerly("balance")
        abstract long credit();

        abstract void credit(long value);
    }

    @ActorType(name = "Wallet")
    abstract static class Backfilled implements Actor<Backfilled> {

        @Key
        abstract String owner();

        @Backfill("100")
        abstract long credit();

        abstract void credit(long value);
    }

    /** A companion is never stored, so it cannot be the successor of a field. */
    @ActorType(name = "Wallet")
    abstract static class Emptied implements Actor<Emptied> {

        @Key
        abstract String owner();

        abstract External<String> cache();
    }

    @ActorType(name = "Purse")
    abstract static class Purse implements Actor<Purse> {

        @Formerly("Old.Open")
        record Open(@Key String owner, long balance) implements KeyedSpawning<Purse> {}

        @Key
        abstract String owner();

        @Spawn
        void open(Open open) {}
    }

    @ActorType(name = "Ledger")
    abstract static class Ledger implements Actor<Ledger> {

        enum Tier {
            BASIC, GOLD
        }

        record Line(int cents, int count) {}

        record Place(int x, int y) {}

        record Open(@Key int number) implements KeyedSpawning<Ledger> {}

        record Fill(int lines) implements Message<Ledger> {}

        @Key
        abstract int number();

        abstract Place place();

        abstract void place(Place value);

        abstract RecordList<Line> lines();

        @MaxLength(4)
        abstract RecordList<Line> recent();

        abstract LongMap<Line> byDay();

        abstract TextMap<Line> byName();

        abstract TextList tags();

        abstract String note();

        abstract void note(String value);

        @MaxLength(8)
        abstract String code();

        abstract void code(String value);

        abstract BigDecimal rate();

        abstract void rate(BigDecimal value);

        abstract Tier tier();

        abstract void tier(Tier value);

        abstract Alarm reminder();

        /** Number 0 clears all that it has set. */
        @Spawn
        void open(Open open) {
            int n = open.number();
            place(new Place(n, 1));
            for (int i = 0; i < 3; i++) {
                Line line = new Line(n * i, 1);
                lines().add(line);
                recent().add(line);
                byDay().put(i + 1, line);
                byName().put("n" + i, line);
            }
            tags().add("tag");
            note("note");
            code("code");
            rate(new BigDecimal("1.50"));
            reminder().after(Duration.ofDays(1));
            if (n == 0) {
                tags().clear();
                note("");
                code("");
                rate(new BigDecimal("0.00"));
                reminder().cancel();
            }
        }

        @Receive
        void fill(Fill fill) {
            for (int i = 0; i < fill.lines(); i++) {
                lines().add(new Line(1, 1));
            }
        }

        @OnAlarm("reminder")
        void remind() {}
    }

    @ActorType(name = "Ledger")
    abstract static class Journal implements Actor<Journal> {

        record Line(int amount, int count) {}

        record Place(int east, int y) {}

        @Key
        abstract int number();

        abstract Place place();

        abstract void place(Place value);

        abstract RecordList<Line> lines();

        @MaxLength(4)
        abstract RecordList<Line> recent();

        abstract LongMap<Line> byDay();

        abstract TextMap<Line> byName();

        abstract Alarm warning();

        @OnAlarm("warning")
        void warn() {}
    }

    @ActorType(name = "Till")
    abstract static class Till implements Actor<Till> {

        record Item(long cents) {}

        record Open(@Key String name) implements KeyedSpawning<Till> {}

        record Sell(long tip, List<Item> items, Map<String, Item> named, Optional<Item> gift)
                implements
                Message<Till> {}

        record Total(@RequestId String request) implements Question<Till, Item> {}

        @Key
        abstract String name();

        @Spawn
        void open(Open open) {}

        @Receive
        void sell(Sell sell) {
            throw new IllegalStateException("planned");
        }

        @Receive
        Item total(Total total) {
            return new Item(7);
        }
    }

    @ActorType(name = "Till")
    abstract static class Register implements Actor<Register> {

        record Item(@Backfill("0") long amount) {}

        @Formerly("Till.Sell")
        record Sell(long tip, List<Item> items, Map<String, Item> named, Optional<Item> gift)
                implements
                Message<Register> {}

        @Formerly("Till.Total")
        record Total(@RequestId String request) implements Question<Register, Item> {}

        @Key
        abstract String name();

        @Receive
        void sell(Sell sell) {}

        @Receive
        Item total(Total total) {
            return new Item(8);
        }
    }
}
