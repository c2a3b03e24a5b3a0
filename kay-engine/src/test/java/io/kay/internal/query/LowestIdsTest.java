package io.kay.internal.query;

import static io.kay.internal.query.LowestIdsTest_Ticket__Fields.SHADE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.PanicScope;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Key;
import io.kay.engine.KeptPanics;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.query.Query;
import io.kay.query.QuerySource;
import io.kay.test.ActorTestKit;

/** A short list without an order reads only the first slots of large partitions, and has the rows that a scan finds. */
@Slow
class LowestIdsTest {

    private static final int TICKETS = 12_000;
    private static final int RARE = 99;

    @ActorType(partitions = 2)
    public static class Ticket {

        @Key private int number;
        private int shade;

        public void paint(int value) {
            shade = value;
        }

        @Essential
        public void repaint(int value) {
            shade = value;
        }

        public void spoil() {
            throw new AssertionError("spoiled");
        }

        public Fate tearEach(int nth) {
            return number % nth == 0 ? Fate.DIE : Fate.LIVE;
        }
    }

    record Numbered(int number) {}

    private static Actors<Ticket> print(ActorTestKit kit, int from, int to) {
        Actors<Ticket> tickets = kit.actors(Ticket.class);
        kit.system()
                .together(() -> IntStream.range(from, to)
                        .forEach(number -> tickets.send(number, ticket -> ticket.paint(number % 3))));
        kit.run();
        return tickets;
    }

    /** A list without a limit scans. */
    private static void assertBeginsAsAScan(Query<Ticket> query) {
        List<Id<Ticket>> all = query.ids().join();
        for (int limit : List.of(1, 20, 100)) {
            assertThat(query.limit(limit).ids().join()).isEqualTo(all.stream().limit(limit).toList());
            assertThat(query.skip(7).limit(limit).ids().join()).isEqualTo(all.stream().skip(7).limit(limit).toList());
            assertThat(query.limit(limit).page().join().total()).isEqualTo(all.size());
        }
    }

    @Test
    void aFirstPageReadsFewRowsAndKnowsTheTotal() {
        try (ActorTestKit kit = ActorTestKit.of(Ticket.class).inOrder()) {
            QuerySource.Page page = Query.from(print(kit, 0, TICKETS)).limit(20).explainedPage().join();

            assertThat(page.rows()).hasSize(20);
            assertThat(page.read().matches()).isEqualTo(TICKETS);
            assertThat(page.read().rowsRead()).isLessThan(100);
            assertThat(page.read().usedIndex()).isFalse();
        }
    }

    @Test
    void deathsAndBirthsThatMoveRowsChangeNoResult() {
        try (ActorTestKit kit = ActorTestKit.of(Ticket.class).inOrder()) {
            Actors<Ticket> tickets = print(kit, 0, TICKETS);
            tickets.step(ticket -> ticket.tearEach(5)).join();
            print(kit, TICKETS, TICKETS + 500).of(TICKETS - 1).paint(RARE);

            assertBeginsAsAScan(Query.from(tickets));
            assertBeginsAsAScan(Query.from(tickets).where(SHADE.is(1)));
            assertBeginsAsAScan(Query.from(tickets).where(SHADE.is(2).or(SHADE.is(0))));
            assertBeginsAsAScan(Query.from(tickets).where(SHADE.is(RARE)));
        }
    }

    @Test
    void aPausedInstanceCountsAsItWasBeforeItsHandler() {
        try (ActorTestKit kit = ActorTestKit.of(Ticket.class)
                .failurePolicy(FailurePolicy.PANIC)
                .settings(builder -> builder.panicScope(PanicScope.INSTANCE))
                .inOrder()
                .allowPanics()) {
            Actors<Ticket> tickets = print(kit, 0, TICKETS);
            KeptPanics.in(kit.system());
            Query<Ticket> first = Query.from(tickets).where(SHADE.is(1)).limit(1);
            List<Numbered> before = first.list(Numbered.class).join();

            tickets.send(before.getFirst().number(), Ticket::spoil);
            kit.run();
            tickets.of(before.getFirst().number()).repaint(RARE);

            assertThat(kit.panics()).hasSize(1);
            assertThat(first.list(Numbered.class).join()).isEqualTo(before);
        }
    }
}
