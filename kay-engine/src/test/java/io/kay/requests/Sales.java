package io.kay.requests;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Instances that die of their requests, and a ledger of the effects. A stored snapshot contains them: only add to them. */
final class Sales {

    static final Ledger.Open LEDGER = new Ledger.Open("ledger");

    private Sales() {}

    @ActorType(name = "Order", partitions = 2)
    @ExpireWhenIdle("10m")
    abstract static class Order implements Actor<Order> {

        record Open(@Key String number, boolean welcome) implements KeyedSpawning<Order> {

            Open(String number) {
                this(number, true);
            }
        }

        /** Answers and dies. */
        record Pay(@RequestId(keep = "1h") String request, long cents) implements Question<Order, String> {}

        /** Dies, and leaves the answer to the ledger. */
        record Refund(@RequestId(keep = "1h") String request) implements Question<Order, String> {}

        record Cancel(@RequestId(keep = "1h") String request) implements Message<Order> {}

        /** Lives on. */
        record Tip(@RequestId(keep = "1h") String request, long cents) implements Question<Order, String> {}

        record Drop() implements Message<Order> {}

        static KeyAddress<Order> of(String number) {
            return new KeyAddress<>(Order.class, number);
        }

        @Key
        abstract String number();

        @Spawn
        void open(Open open, World world) {
            if (!open.welcome()) {
                throw new RefusedException("unwelcome");
            }
            world.send(LEDGER, new Ledger.Book(1, 0));
        }

        @Receive
        Fate pay(Pay pay, Answer<String> answer, World world) {
            world.send(LEDGER, new Ledger.Book(0, pay.cents()));
            world.answer(answer, "paid " + pay.cents());
            return Fate.DIE;
        }

        @Receive
        Fate refund(Refund refund, Answer<String> answer, World world) {
            world.send(LEDGER, new Ledger.Hold(answer));
            return Fate.DIE;
        }

        @Receive
        Fate cancel(Cancel cancel, World world) {
            world.send(LEDGER, new Ledger.Book(0, -1));
            return Fate.DIE;
        }

        @Receive
        String tip(Tip tip, World world) {
            world.send(LEDGER, new Ledger.Book(0, tip.cents()));
            return "tipped " + tip.cents();
        }

        @Receive
        Fate drop(Drop drop) {
            return Fate.DIE;
        }
    }

    /** Has no key. */
    @ActorType(name = "Voucher", partitions = 1, layout = ActorType.Layout.COLUMNS)
    abstract static class Voucher implements Actor<Voucher> {

        record Issue() implements Spawning<Voucher> {}

        record Redeem(@RequestId(keep = "1h") long request, long cents) implements Question<Voucher, Long> {}

        record Line(BigDecimal price, Optional<Double> weight, float share, List<Line> parts) {}

        record Quote(@RequestId String request, Map<String, Line> lines, double[] rates)
                implements Question<Voucher, Integer> {}

        abstract int quotes();

        abstract void quotes(int value);

        @Spawn
        void issue(Issue issue) {}

        @Receive
        Fate redeem(Redeem redeem, Answer<Long> answer, World world) {
            world.answer(answer, redeem.cents());
            return Fate.DIE;
        }

        @Receive
        int quote(Quote quote) {
            quotes(quotes() + 1);
            return quotes();
        }
    }

    @ActorType(name = "Ledger", partitions = 1)
    abstract static class Ledger implements Actor<Ledger> {

        record Open(@Key String name) implements KeyedSpawning<Ledger> {}

        record Book(int births, long cents) implements Message<Ledger> {}

        record Hold(Answer<String> answer) implements Message<Ledger> {}

        record Release() implements Message<Ledger> {}

        record Total() implements Question<Ledger, Book> {}

        @Key
        abstract String name();

        abstract Book total();

        abstract void total(Book value);

        abstract Answer<String> held();

        abstract void held(Answer<String> value);

        @Spawn
        void open(Open open) {}

        @Receive
        void book(Book book) {
            total(new Book(total().births() + book.births(), total().cents() + book.cents()));
        }

        @Receive
        void hold(Hold hold) {
            held(hold.answer());
        }

        @Receive
        void release(Release release, World world) {
            world.answer(held(), "refunded");
        }

        @Receive
        Book read(Total total) {
            return total();
        }
    }
}
