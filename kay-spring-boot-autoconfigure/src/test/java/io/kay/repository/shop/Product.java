package io.kay.repository.shop;

import java.math.BigDecimal;

import io.kay.Actor;
import io.kay.ActorSystem;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.TextList;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Spawn;

@ActorType
abstract class Product implements Actor<Product> {

    enum State {
        DRAFT, LISTED
    }

    record Size(int width) {}

    record Add(@Key String sku, BigDecimal price, State state) implements KeyedSpawning<Product> {}

    @Key
    abstract @MaxLength(8) String sku();

    abstract BigDecimal price();

    abstract void price(BigDecimal value);

    abstract State state();

    abstract void state(State value);

    abstract Size size();

    abstract void size(Size value);

    abstract boolean div();

    abstract void div(boolean value);

    abstract KeyAddress<Product> successor();

    abstract void successor(KeyAddress<Product> value);

    abstract byte[] picture();

    abstract void picture(byte[] value);

    abstract TextList tags();

    @Spawn
    void add(Add add) {
        price(add.price());
        state(add.state());
        size(new Size(add.sku().length()));
        div(add.state() == State.DRAFT);
        successor(new KeyAddress<>(Product.class, add.sku() + "2"));
        tags().add(add.sku().substring(0, 1));
    }

    static void stock(ActorSystem system) {
        system.findOrSpawn(new Add("pear", new BigDecimal("0.30"), State.LISTED)).join();
        system.findOrSpawn(new Add("plum", new BigDecimal("2"), State.LISTED)).join();
        system.findOrSpawn(new Add("fig", new BigDecimal("1.5"), State.DRAFT)).join();
    }
}
