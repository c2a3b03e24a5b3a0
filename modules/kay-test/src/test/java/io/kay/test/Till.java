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

    record Sell() implements Question<Till, Integer> {}

    record SellOnce(@RequestId String request) implements Question<Till, Integer> {}

    protected abstract int sales();

    protected abstract void sales(int value);

    @Spawn
    void open(Open open) {
        sales(0);
    }

    @Receive
    int sellOnce(SellOnce sell) {
        return sell(new Sell());
    }

    @Receive
    int sell(Sell sell) {
        sales(sales() + 1);
        return sales();
    }
}
