package com.example.shop;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.failure.Refusal;

/** Each piece of a product is available, held by a cart, or sold. */
@ActorType
public abstract class Product implements Actor<Product> {

    public record Offer(@Key String sku, int cents, int stock) implements KeyedSpawning<Product> {}
    public record Hold(String customer, int count, Answer<Cart.Content> answer) implements Message<Product> {}
    public record Release(int count) implements Message<Product> {}
    public record Sell(int count) implements Message<Product> {}
    public record Restock(int count) implements Message<Product> {}
    public record Read() implements Question<Product, Stock> {}
    public record Stock(long available, long held, long sold) {}

    @Refusal(status = 409) public record OutOfStock(String sku, long available) {
        @Override public String toString() { return "Only " + available + " of " + sku + " are available"; }
    }

    protected abstract @Key @MaxLength(20) String sku();
    protected abstract int cents();
    protected abstract void cents(int value);
    protected abstract Stock stock();
    protected abstract void stock(Stock value);

    @Spawn void offer(Offer offer) {
        if (offer.cents() < 1 || offer.cents() > 100_000_000 || offer.stock() < 0) {
            throw new RefusedException("cents must be 1 to 100,000,000, and stock 0 or more: " + offer);
        }
        cents(offer.cents());
        change(offer.stock(), 0, 0);
    }

    @Receive void hold(Hold hold, World world) {
        if (hold.count() > stock().available()) {
            world.refuse(hold.answer(), new OutOfStock(sku(), stock().available()));
            return;
        }
        change(-hold.count(), hold.count(), 0);
        Cart.Line line = new Cart.Line(sku(), hold.count(), cents());
        world.send(new Cart.Open(hold.customer()), new Cart.Put(line, hold.answer()));
    }

    @Receive void release(Release release) { change(release.count(), -release.count(), 0); }
    @Receive void sell(Sell sell)          { change(0, -sell.count(), sell.count()); }
    @Receive void restock(Restock restock) { change(restock.count(), 0, 0); }
    @Receive Stock read(Read question)     { return stock(); }

    private void change(long available, long held, long sold) {
        stock(new Stock(stock().available() + available, stock().held() + held, stock().sold() + sold));
    }
}
