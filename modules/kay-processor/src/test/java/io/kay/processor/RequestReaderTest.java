package io.kay.processor;

import org.junit.jupiter.api.Test;

import io.kay.internal.processor.model.DurationText;

class RequestReaderTest extends RefusalTest {

    @Test
    void aRequestIdIsOneComponentOfAMessageWithAKnownTypeAndKeep() {
        assertRefused("""
                record Inner(@RequestId long id) {} // here
                @ActorTrait interface Paying {}
                record A(@RequestId int id) implements Message<Paying> {} // here
                record B(@RequestId long id, @RequestId UUID other) implements Message<Paying> {} // here
                record C(@RequestId(keep = "soon") String id) implements Message<Paying> {} // here
                """, "Inner.id: only a message or question has a @RequestId; move it there, or give a birth a @Key",
                "A.id: a request id is a UUID, String or long, not int; use one of these",
                "B.other: a message has one request id; remove @RequestId here",
                "C.id: keep = \"soon\" " + DurationText.EXPECTED);
    }

    @Test
    void recordsMayOutliveAnIdleInstance() {
        assertAccepted("""
                @ActorType @ExpireWhenIdle("30m") abstract class Cart implements Actor<Cart> {
                    record Pay(@RequestId(keep = "24h") long id) implements Message<Cart> {}
                    @Receive void pay(Pay pay) {}
                }
                """);
    }

    @Test
    void aHandleFitsItsQuestion() {
        assertRefused("""
                @ActorType abstract class Cart implements Actor<Cart> {
                    record Tick() implements Message<Cart> {}
                    record Sum() implements Question<Cart, Long> {}
                    @Receive void a(Tick tick, Answer<Long> answer) {} // here
                    @Receive void b(Sum sum, Answer<String> answer) {} // here
                    @Receive long c(Sum sum, Answer<Long> answer) { return 0; } // here
                    @Receive void d(Sum sum, World world, Answer<Long> answer) {} // here
                }
                """, "Cart.a: Cart.Tick is a message and has no answer; remove the Answer, or declare a Question",
                "Cart.b: Answer<String> cannot answer Cart.Sum; declare: Answer<Long>",
                "Cart.c: the handler of question Cart.Sum must return void or Fate if it takes an Answer, not long",
                "Cart.d: these are not the parameters of a handler that answers later; declare the question, then Answer,"
                        + " then World if needed");
    }

    @Test
    void pagesHaveNeitherHandlesNorRecords() {
        String crossing = ": an Answer never crosses to or from a page; keep it in an actor of the server";
        assertRefused("""
                @ActorTrait interface Server {}
                @ActorTrait @InBrowser interface Page {}
                @FromBrowser record A(List<Answer<Long>> all) implements Message<Server> {} // here
                @FromBrowser record B() implements Question<Server, Answer<Long>> {} // here
                record C(Optional<Answer<Long>> one) implements Message<Page> {} // here
                record D(@RequestId long id) implements Message<Page> {} // here
                @ActorType @InBrowser abstract class View implements Actor<View> { // here
                    record Size() implements Question<View, Long> {}
                    @Receive void size(Size size, Answer<Long> answer) {}
                }
                """, "A" + crossing, "B" + crossing, "C" + crossing,
                "D.id: actors in pages remember no requests; remove @RequestId",
                "View.size: actors in pages neither answer later nor remember requests; remove the Answer, and return the"
                        + " answer");
    }

    @Test
    void traitsRecursiveRecordsAndArraysOfHandlesCompile() {
        assertAccepted("""
                @ActorTrait interface Paying {
                    record Tree(List<Tree> children, Answer<List<String>>[] all, Map<Answer<Long>, Answer<?>> by) {}
                    record Pay(@RequestId String id, Tree tree) implements Question<Paying, List<String>> {}
                    @Receive default void pay(Pay pay, Answer<List<String>> answer, World world) {
                        world.offload(() -> answer.isNone());
                    }
                }
                @ActorType abstract class Cart implements Actor<Cart>, Paying {}
                """);
    }
}
