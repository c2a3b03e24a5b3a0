package io.kay.fronts;

import org.springframework.core.env.Environment;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Counts sales. Its constructor needs a bean, as those of applications do. */
@ActorType
abstract class Till implements Actor<Till> {

    private final Environment environment;

    Till(Environment environment) {
        this.environment = environment;
    }

    @Key
    protected abstract int number();

    protected abstract int sales();

    protected abstract void sales(int value);

    @Spawn
    void open(Open open) {}

    @Receive
    void sell(Sell sell) {
        sales(sales() + 1);
    }

    @Receive
    int count(Sales question) {
        return sales();
    }

    @Receive
    void jam(Jam jam) {
        throw new IllegalStateException("Jammed on " + environment.getProperty("kay.cluster.machine"));
    }

    record Open(@Key int number) implements KeyedSpawning<Till> {}

    record Sell() implements Message<Till> {}

    record Sales() implements Question<Till, Integer> {}

    record Jam() implements Message<Till> {}
}
