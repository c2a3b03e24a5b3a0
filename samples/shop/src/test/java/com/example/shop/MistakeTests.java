package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import com.example.shop.ShopProcess.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the shop with a wallet that divides by zero when its balance becomes 13 cents, and then with the fix. */
@Timeout(600)
@Tag("slow")
class MistakeTests {

    private static final Path WALLET = Path.of("src/main/java/com/example/shop/Wallet.java");
    private static final String MISTAKE = "long _ = 1 / (balance - 13);";
    private static final String PARKED = "/actuator/kay/parked";

    @Test
    void aMistakeCostsOneRequest(@TempDir Path folder) throws IOException {
        try (ShopProcess shop = new ShopProcess(folder)) {
            shop.replace(Files.writeString(folder.resolve("Wallet.java"), Files.readString(WALLET)
                    .replace("+= cents;\n        return", "+= cents;" + MISTAKE + "return")
                    .replace("return new Receipt", MISTAKE + "return new Receipt")));
            shop.start();
            shop.post("/products", "1", "{\"sku\": \"pear\", \"cents\": 50, \"stock\": 10}");

            // A question fails, and has changed nothing.
            Outcome deposit = shop.post("/wallets/ann/deposits", "2", "{\"cents\": 13}");
            assertThat(deposit.status()).isEqualTo(500);
            assertThat(deposit.body().toString()).contains("\"mayTakeEffect\":false").doesNotContain("by zero");
            assertThat(shop.post("/wallets/ann/deposits", "3", "{\"cents\": 63}").body().asLong()).isEqualTo(63);

            // The wallet fails within a checkout, and the cart keeps its lines. Neither the sale nor the receipt has left.
            shop.post("/carts/ann/items?sku=pear&count=1", "4", "");
            Outcome checkout = shop.post("/carts/ann/checkout", "5", "");
            assertThat(checkout.status()).isEqualTo(500);
            assertThat(checkout.body().toString()).contains("\"mayTakeEffect\":false").doesNotContain("by zero");
            assertThat(shop.get("/wallets/ann").asLong()).isEqualTo(63);
            assertThat(shop.get("/products/pear").get("sold").asLong()).isZero();
            assertThat(shop.get("/carts/ann").get("lines")).hasSize(1);
            assertThat(shop.get("/actuator/health").get("status").asString()).isEqualTo("UP");
            assertThat(shop.log()).contains("ArithmeticException: / by zero", "The call is undone");

            shop.kill();
            shop.replace(WALLET);
            shop.start();

            EVENTUALLY.untilAsserted(() -> assertThat(shop.post("/carts/ann/checkout", "5", "").body().toString())
                    .contains("\"paid\":50", "\"balance\":13"));
            EVENTUALLY.until(() -> shop.get("/products/pear").get("sold").asLong() == 1);
            shop.assertRevenue("pear", 50); // the failed attempt has published nothing
            assertThat(shop.get(PARKED).get("total").asLong()).isZero();
            assertThat(shop.post("/wallets/ann/deposits", "2", "{\"cents\": 13}").body().asLong()).isEqualTo(26);
        }
    }
}
