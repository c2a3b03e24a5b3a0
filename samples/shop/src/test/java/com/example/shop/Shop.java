package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import com.example.shop.ShopProcess.Outcome;
import tools.jackson.databind.JsonNode;

/** The shop as its customers see them. Each request is repeated until it has an outcome. */
interface Shop {

    JsonNode get(String path);

    Outcome post(String path, String key, String json);

    /** Whether a pod is starting, and is still far from taking a domain. Requests only slow it down. */
    default boolean isBooting() {
        return false;
    }

    /** A customer's pause, which passes at a tenth of the speed while a pod boots. */
    default void pause(long millis, BooleanSupplier isCutShort) {
        for (long left = millis; left > 0 && !isCutShort.getAsBoolean(); left -= isBooting() ? 10 : 100) {
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
    }

    /** Waits until the table has booked so much for the products whose names begin with the prefix. */
    default void assertRevenue(String prefix, long cents) {
        EVENTUALLY.pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(get("/revenue").valueStream()
                        .filter(sales -> sales.get("sku").asString().startsWith(prefix))
                        .mapToLong(sales -> sales.get("cents").asLong())
                        .sum()).as("revenue of %s", prefix).isEqualTo(cents));
    }
}
