package io.kay.internal.storage.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.junit.jupiter.api.Test;

import io.kay.upgrade.Backfill;

class BackfillPathsTest {

    record Line(long price, @Backfill("EUR") String currency) {}

    record Plain(long count) {}

    record Order(@Backfill("1") int version, List<Line> lines, Map<String, Optional<Line>> byName, Plain plain,
            List<Order> parts, byte[] note) {}

    @Test
    void eachIsFoundWithTheRecordsAndListsAroundIt() {
        assertThat(Backfills.of(Order.class).paths()).containsExactly("byName", "byName.currency", "lines",
                "lines.currency", "version");
    }
}
