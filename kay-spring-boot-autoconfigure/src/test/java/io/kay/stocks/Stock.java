package io.kay.stocks;

import io.kay.Actor;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Counts deliveries. */
@ActorType
abstract class Stock implements Actor<Stock> {

    protected abstract int count();

    protected abstract void count(int value);

    @Spawn
    void open(Open open) {}

    @Receive
    int deliver(Deliver deliver) {
        count(count() + 1);
        return count();
    }

    record Open() implements Spawning<Stock> {}

    record Deliver() implements Question<Stock, Integer> {}
}
