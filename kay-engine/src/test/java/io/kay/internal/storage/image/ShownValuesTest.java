package io.kay.internal.storage.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

import org.junit.jupiter.api.Test;

import io.kay.Excerpt;
import io.kay.Id;

class ShownValuesTest {

    @Test
    void eachKindOfShownStateComesBackWithItsClass() throws IOException {
        List<Object> values = List.of(true, (byte) -1, (short) 2, '\ud800', 3, 4L, -0.0f, Double.NaN,
                "ä".repeat(70_000),
                new BigDecimal("1.50"), Instant.MAX, Duration.ofNanos(-1), LocalDate.MIN, new UUID(1, 2), new Id<>(7),
                new byte[] {1, 2}, new Excerpt(List.of(1), 1, 9), Map.of(5L, Map.of("x", 1)),
                new TreeMap<>(Map.of("a", "b")));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ShownValues.write(new DataOutputStream(bytes), values);

        List<?> read = (List<?>) ShownValues.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));

        assertThat(read.toArray()).containsExactly(values.toArray());
        assertThat(read.getLast()).isInstanceOf(SortedMap.class);
    }
}
