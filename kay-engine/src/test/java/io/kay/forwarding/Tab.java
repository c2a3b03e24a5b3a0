package io.kay.forwarding;

import java.time.Duration;
import java.util.stream.Collectors;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Counts drinks. An essential message ends it, so a death can come between any two others. */
@ActorType
abstract class Tab implements Actor<Tab> {

    record Open(@Key String name) implements KeyedSpawning<Tab> {}

    record Order(String drink) implements Question<Tab, Integer> {}

    record Add(int drinks) implements Message<Tab> {}

    record Count() implements Question<Tab, Integer> {}

    @Essential
    record Peek() implements Question<Tab, Integer> {}

    @Essential
    record Tear() implements Message<Tab> {}

    /** Has a handler turn to another tab. The reply is added to the tab "sum"; -1 for a failure, -100 for a refusal. */
    record Treat(String other, How how) implements Message<Tab> {}

    enum How {
        SEND, ASK, ASK_BRIEFLY, ASK_KEY_BRIEFLY, COLLECT, WRONG_KEY
    }

    /** Is never answered. */
    record Wait() implements Question<Tab, Integer> {}

    static KeyAddress<Tab> key(String name) {
        return new KeyAddress<>(Tab.class, name);
    }

    @Key
    protected abstract String name();

    protected abstract int drinks();

    protected abstract void drinks(int value);

    @Spawn
    void open(Open open) {
        if (open.name().startsWith("minor")) {
            throw new RefusedException("too young");
        }
    }

    @Receive
    int order(Order order) {
        if (order.drink().isEmpty()) {
            throw new RefusedException("no such drink");
        }
        drinks(drinks() + 1);
        return drinks();
    }

    @Receive
    void add(Add add) {
        drinks(drinks() + add.drinks());
    }

    @Receive
    int count(Count count) {
        return drinks();
    }

    @Receive
    int peek(Peek peek) {
        return drinks();
    }

    @Receive
    Fate tear(Tear tear) {
        return Fate.DIE;
    }

    @Receive
    void await(Wait wait, Answer<Integer> answer, World world) {}

    @Receive
    void treat(Treat treat, World world) {
        Open birth = new Open(treat.other());
        KeyAddress<Tab> sum = key("sum");
        Duration briefly = Duration.ofSeconds(1);
        switch (treat.how()) {
            case SEND -> world.send(birth, new Add(1));
            case ASK -> world.ask(birth, new Order("tea"))
                    .thenSend(sum, _ -> new Add(1))
                    .orElseSend(sum, reason -> new Add(reason instanceof RefusedException ? -100 : -1));
            case ASK_BRIEFLY -> world.ask(birth, new Wait(), briefly).orElseSend(sum, new Add(-1));
            case ASK_KEY_BRIEFLY -> world.ask(key(treat.other()), new Wait(), briefly).orElseSend(sum, new Add(-1));
            case COLLECT -> world.collect(key(treat.other()), new Count(), Collectors.counting())
                    .thenSend(sum, answers -> new Add(10 + answers.intValue()));
            case WRONG_KEY -> world.ask(id(), new Count()).thenSend(new KeyAddress<>(Tab.class, 7), Add::new);
        }
    }
}
