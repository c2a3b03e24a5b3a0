package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import com.example.shop.ShopProcess.Outcome;

/** Shops at random, and remembers what the shop said to each request. */
final class Shopper {

    record Request(String path, String key, String json, Outcome outcome) {}

    final String name;
    final List<Request> requests = new ArrayList<>();
    long deposited;
    long paid;
    long receipts;

    private final ShopProcess shop;
    private final Random random;

    Shopper(ShopProcess shop, String name) {
        this.shop = shop;
        this.name = name;
        this.random = new Random(name.hashCode());
    }

    /** The money often does not suffice, and some carts are left to expire. */
    void visit(String sku) {
        int cents = 1 + random.nextInt(400);
        assertThat(post("/wallets/" + name + "/deposits", "{\"cents\": " + cents + "}").status()).isEqualTo(200);
        deposited += cents;
        post("/carts/" + name + "/items?sku=" + sku + "&count=" + (1 + random.nextInt(3)), "");
        if (random.nextInt(4) > 0) {
            long price = post("/carts/" + name + "/checkout", "").body().path("paid").asLong(0);
            paid += price;
            receipts += price > 0 ? 1 : 0;
        }
    }

    long balance() {
        return shop.get("/wallets/" + name).asLong();
    }

    /** The sum of the newest window, which has all orders of a few visits. */
    long ordered() {
        return shop.get("/customers/" + name + "/orders")
                .get("content")
                .valueStream()
                .mapToLong(order -> order.get("cents").asLong())
                .sum();
    }

    /** Repeats all requests, and returns those that have another outcome now. */
    List<Request> contradicted() {
        return requests.stream()
                .filter(request -> !shop.post(request.path(), request.key(), request.json()).equals(request.outcome()))
                .toList();
    }

    private Outcome post(String path, String json) {
        String key = "request-" + requests.size();
        Outcome outcome = shop.post(path, key, json);
        assertThat(outcome.status()).as("%s: %s", path, outcome).isIn(200, 402, 409);
        requests.add(new Request(path, key, json, outcome));
        return outcome;
    }
}
