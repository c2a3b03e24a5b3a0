package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import tools.jackson.databind.JsonNode;

/** Two registered customers over HTTP. Their addresses, their orders and a token must outlive the process. */
final class Regulars {

    private static final String ORDERS = "/customers/eve/orders";

    private final ShopProcess shop;
    private String next;

    Regulars(ShopProcess shop) {
        this.shop = shop;
    }

    void registerAndBuy() {
        assertThat(register("eve", "Eve@example.com")).isEqualTo(200);
        assertThat(register("bob", "eve@EXAMPLE.com")).isEqualTo(409);
        assertThat(register("bob", "bob@example.com")).isEqualTo(200);
        assertThat(change("eve", "eve@example.org")).isEqualTo(200);
        shop.post("/products", "offer", "{\"sku\": \"plum\", \"cents\": 1, \"stock\": 100}");
        shop.post("/wallets/eve/deposits", "deposit", "{\"cents\": 100}");
        for (int count = 1; count <= 12; count++) {
            buy(count);
        }
        JsonNode first = shop.get(ORDERS);
        assertThat(cents(first)).containsExactly(12, 11, 10, 9, 8, 7, 6, 5, 4, 3);
        next = first.get("next").asString();
    }

    void assertOrdersGoOn() {
        buy(13);
        JsonNode second = shop.get(ORDERS + "?after=" + next);

        assertThat(cents(second)).containsExactly(2, 1);
        assertThat(second.get("next").isNull()).isTrue();
        assertThat(cents(shop.get("/customers/bob/orders?after=" + next))).isEmpty();
        assertThat(shop.get(ORDERS + "?after=" + next.substring(1)).toString()).contains(":400", "is damaged");
    }

    void assertAddressesHold() {
        assertThat(shop.get("/customers?email=EVE@example.org"))
                .hasToString("{\"name\":\"eve\",\"email\":\"eve@example.org\"}");
        assertThat(shop.get("/customers?email=eve@example.com").get("status").asInt()).isEqualTo(404);
        assertThat(change("bob", "eve@example.org")).isEqualTo(409);
        assertThat(change("bob", "eve@example.com")).isEqualTo(200);
    }

    private int register(String name, String email) {
        return shop.post("/customers", name, "{\"name\": \"%s\", \"email\": \"%s\"}".formatted(name, email)).status();
    }

    private int change(String name, String email) {
        return shop.put("/customers/" + name + "/email", "{\"email\": \"" + email + "\"}").status();
    }

    private void buy(int count) {
        shop.post("/carts/eve/items?sku=plum&count=" + count, "add-" + count, "");
        assertThat(shop.post("/carts/eve/checkout", "pay-" + count, "").status()).isEqualTo(200);
    }

    private static List<Integer> cents(JsonNode window) {
        return window.get("content").valueStream().map(order -> order.get("cents").asInt()).toList();
    }
}
