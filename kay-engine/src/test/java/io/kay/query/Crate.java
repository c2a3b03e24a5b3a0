package io.kay.query;

import java.math.BigDecimal;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.TextList;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

@ActorType
abstract class Crate implements Actor<Crate> {

    record Pack(int weight) implements Spawning<Crate> {}

    record Add(int weight) implements Question<Crate, Integer> {}

    record Label(String text) implements Message<Crate> {}

    record Burst() implements Message<Crate> {}

    record Drop() implements Message<Crate> {}

    abstract int weight();

    abstract void weight(int value);

    abstract String label();

    abstract void label(String value);

    abstract BigDecimal price();

    abstract void price(BigDecimal value);

    abstract TextList tags();

    @Spawn
    void pack(Pack pack) {
        weight(pack.weight());
        label("crate");
        price(BigDecimal.valueOf(pack.weight(), 2));
        tags().add("wood");
    }

    @Receive
    Integer add(Add add) {
        weight(weight() + add.weight());
        return weight();
    }

    @Receive
    void relabel(Label label) {
        label(label.text());
    }

    @Receive
    void burst(Burst burst) {
        weight(-1);
        throw new IllegalStateException("burst");
    }

    @Receive
    Fate drop(Drop drop) {
        return Fate.DIE;
    }
}
