package com.example.shop;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.failure.Refusal;

/** Each piece of a product is available, held by a cart, or sold. */
@ActorType
public class Product {

    public record Stock(long available, long held, long sold) {}

    @Refusal(status = 409) public record OutOfStock(String sku, long available) {
        @Override public String toString() { return "Only " + available + " of " + sku + " are available"; }
    }

    @Key @MaxLength(20) private String sku;
    private int cents;
    private Stock stock;

    @Spawn public void offer(int cents, int stock) {
        if (cents < 1 || cents > 100_000_000 || stock < 0) {
            throw new RefusedException("cents must be 1 to 100,000,000, and stock 0 or more: " + cents + ", " + stock);
        }
        this.cents = cents;
        this.stock = new Stock(stock, 0, 0);
    }

    public Cart.Line hold(int count) {
        if (count > stock.available()) {
            throw new RefusedException(new OutOfStock(sku, stock.available()));
        }
        change(-count, count, 0);
        return new Cart.Line(sku, count, cents);
    }

    public void release(int count) { change(count, -count, 0); }
    public void sell(int count)    { change(0, -count, count); }
    public void restock(int count) { change(count, 0, 0); }
    public Stock read()            { return stock; }

    private void change(long available, long held, long sold) {
        stock = new Stock(stock.available() + available, stock.held() + held, stock.sold() + sold);
    }
}
