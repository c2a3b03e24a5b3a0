package io.kay.outcomes;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Takes questions, and passes their handles on in ways that fail. */
@ActorType(partitions = 1)
abstract class Desk implements Actor<Desk> {

    enum Way {
        UNKNOWN_KEY, NO_ID, REFUSED_BIRTH, REFUSED_BIRTH_WITH_MESSAGE, UNHEARD_BIRTH, UNHEARD_TAKEN_KEY,
        UNHEARD_QUESTION, UNHEARD_QUESTION_BY_KEY, UNHEARD_QUESTION_WITH_BIRTH, SENT_QUESTION, TOO_LONG, TIMER, NESTED,
        HEARD_BIRTH, TAKEN_KEY, PANIC
    }

    record Open() implements Spawning<Desk> {}

    record Order(@RequestId String request, Way way, Id<Depot> depot) implements Question<Desk, Long> {}

    record OrderWithoutId(Way way, Id<Depot> depot) implements Question<Desk, Long> {}

    record Relay(Id<Desk> other, String request, Way way) implements Message<Desk> {}

    record Heard(String what) implements Message<Desk> {}

    record GiveUp(String reason) implements Message<Desk> {}

    record AnswerLast(long value) implements Message<Desk> {}

    record Close() implements Message<Desk> {}

    abstract Answer<Long> last();

    abstract void last(Answer<Long> value);

    abstract String heard();

    abstract void heard(String value);

    @Spawn
    void open(Open open) {}

    /** Nobody listens to the reply, which is what is tested. */
    private static void ignore(Object reply) {}

    /** Without an id if the request is empty. */
    static Question<Desk, Long> orderOf(String request, Way way, Id<Depot> depot) {
        return request.isEmpty() ? new OrderWithoutId(way, depot) : new Order(request, way, depot);
    }

    @Receive
    void order(Order order, Answer<Long> answer, World world) {
        orderWithoutId(new OrderWithoutId(order.way(), order.depot()), answer, world);
    }

    @Receive
    void orderWithoutId(OrderWithoutId order, Answer<Long> answer, World world) {
        last(answer);
        KeyAddress<Depot> nobody = new KeyAddress<>(Depot.class, "nobody");
        Depot.Build refused = new Depot.Build(Depot.REFUSED, Answer.none());
        switch (order.way()) {
            case UNKNOWN_KEY -> world.send(nobody, new Depot.Ship("", answer));
            case NO_ID -> world.send(Id.<Depot>none(), new Depot.Ship("", answer));
            case REFUSED_BIRTH -> world.send(new Depot.Build(Depot.REFUSED, answer), new Depot.Ship("", Answer.none()));
            case REFUSED_BIRTH_WITH_MESSAGE -> world.send(refused, new Depot.Ship("", answer));
            case UNHEARD_BIRTH -> world.findOrSpawn(new Depot.Build(Depot.REFUSED, answer));
            case UNHEARD_TAKEN_KEY -> ignore(world.trySpawn(new Depot.Build("main", answer)));
            case UNHEARD_QUESTION -> ignore(world.ask(order.depot(), new Depot.Check(answer)));
            case UNHEARD_QUESTION_BY_KEY -> ignore(world.ask(nobody, new Depot.Check(answer)));
            case UNHEARD_QUESTION_WITH_BIRTH ->
                ignore(world.ask(new Depot.Build(Depot.REFUSED, answer), new Depot.Check(Answer.none())));
            case SENT_QUESTION -> world.send(order.depot(), new Depot.Check(answer));
            case TOO_LONG -> world.send(order.depot(), new Depot.Ship("far too long", answer));
            case TIMER -> world.sendAfter(Duration.ofMillis(1), nobody, new Depot.Ship("", answer));
            case NESTED -> world.send(nobody,
                    new Depot.Load("Gr\u00fc\u00dfe \u20ac", new BigDecimal("1.50"), order.way(), new long[] {1, 2},
                            List.of(new Open(), new Open()), new Depot.Crate(Map.of(), List.of(new Depot.Crate(
                                    Map.of("a", Optional.empty(), "b", Optional.of(answer)), List.of())))));
            case HEARD_BIRTH -> world.trySpawn(new Depot.Build(Depot.REFUSED, answer))
                    .orElseSend(id(), failure -> new GiveUp(String.valueOf(failure.getMessage())));
            case TAKEN_KEY -> world.send(new Depot.Build("main", answer), new Depot.Ship("", answer));
            case PANIC -> world.send(order.depot(), new Depot.Ship(Depot.THROWS, answer));
        }
    }

    @Receive
    void relay(Relay relay, World world) {
        world.ask(relay.other(), orderOf(relay.request(), relay.way(), Id.none()))
                .orElseSend(id(), failure -> new Heard(failure.getClass().getSimpleName()));
    }

    @Receive
    void hear(Heard heard) {
        heard(heard.what());
    }

    @Receive
    void giveUp(GiveUp giveUp, World world) {
        world.refuse(last(), giveUp.reason());
    }

    @Receive
    void answerLast(AnswerLast answer, World world) {
        world.answer(last(), answer.value());
    }

    @Receive
    Fate close(Close close) {
        return Fate.DIE;
    }
}
