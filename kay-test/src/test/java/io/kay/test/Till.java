package io.kay.test;

import io.kay.Actor;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Counts sales. */
@ActorType
abstract class Till implements Actor<Till> {

    record Open() implements Spawning<Till> {}

    /** As {@link Sell}, without a request id. */
    record Ring() implements Question<Till, Integer> {}

    record Sell(@RequestId String request) implements Question<Till, Integer> {}

    protected abstract int sales();

    protected abstract void sales(int value);

    @Spawn
    void open(Open open) {
        sales(0);
    }

    @Receive
    int sell(Sell sell) {
        return ring(new Ring());
    }

    @Receive
    int ring(Ring ring) {
        sales(sales() + 1);
        return sales();
    }
}
