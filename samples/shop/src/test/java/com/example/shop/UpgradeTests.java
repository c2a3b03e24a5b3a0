package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import com.example.shop.ShopProcess.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(600)
@Tag("slow")
class UpgradeTests {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSecondVersionHasTheCartsRequestsCustomersAndTimerOfTheFirst(boolean killed, @TempDir Path folder)
            throws IOException {
        try (ShopProcess shop = new ShopProcess(folder)) {
            shop.start();
            EVENTUALLY.until(() -> shop.get("/actuator/kay/timers").toString().contains("restock"));
            shop.post("/products", "1", "{\"sku\": \"pear\", \"cents\": 50, \"stock\": 10}");
            shop.post("/wallets/ann/deposits", "2", "{\"cents\": 500}");
            Outcome added = shop.post("/carts/ann/items?sku=pear&count=3", "3", "");
            Regulars regulars = new Regulars(shop);
            regulars.registerAndBuy();
            if (killed) {
                shop.kill();
            } else {
                shop.stop();
            }

            String product = Files.readString(Path.of("version-2/Product.java")) // also the message of the timer changes
                    .replace("restock(int count) { change(count",
                            "restock(@Formerly(\"count\") long pieces) { change(pieces");
            shop.replace(Files.writeString(folder.resolve("Product.java"), product),
                    Path.of("version-2/RevenueController.java"));
            shop.start();

            assertThat(shop.post("/carts/ann/items?sku=pear&count=3", "3", "")).isEqualTo(added);
            assertThat(shop.post("/carts/ann/checkout", "4", "").body().get("balance").asLong()).isEqualTo(350);
            EVENTUALLY.untilAsserted(() -> assertThat(shop.get("/products/pear").toString())
                    .isEqualTo("{\"available\":7,\"held\":0,\"sold\":3}"));
            assertThat(shop.get("/products/pear/revenue").asLong()).isEqualTo(150);
            assertThat(shop.log()).contains("count is now called pieces");
            assertThat(shop.get("/actuator/kay/timers").toString()).containsOnlyOnce("\"restock\"");
            regulars.assertOrdersGoOn();
            regulars.assertAddressesHold();
        }
    }
}
