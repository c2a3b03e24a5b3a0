package io.kay.repository.random;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;

import io.kay.Id;
import io.kay.repository.random.Thing.Colour;
import io.kay.repository.random.Thing.Data;
import io.kay.repository.random.Thing.InRows;
import io.kay.repository.random.Thing.Line;
import io.kay.repository.random.Thing.Place;
import io.kay.repository.random.Thing.Scalars;

/** Things as plain objects. Values come from few, so that they tie, and include the extremes. */
final class Model {

    private static final Instant LATER = Instant.parse("2200-01-01T00:00:00Z");

    private final Random random;

    /** One instance. */
    record Entry(Id<?> id, Data data, Map<String, List<Object>> known) {

        /** All values of a path: none for an alarm that is not set, any number for elements. */
        List<Object> values(String path) {
            return known.computeIfAbsent(path, _ -> {
                if (path.equals("id")) {
                    return List.of(id);
                } else if (path.startsWith("size(")) {
                    return List.of((int) step(data, path.substring(5, path.length() - 1)).count());
                }
                Stream<Object> found = Stream.of(data);
                for (String name : path.split("\\.", -1)) {
                    found = found.flatMap(value -> step(value, name));
                }
                return found.toList();
            });
        }

        @Nullable
        Object value(String path) {
            return values(path).stream().findFirst().orElse(null);
        }

        private static Stream<?> step(Object from, String name) {
            if (from instanceof Map.Entry<?, ?> entry) {
                return Stream.of(name.equals("key") ? entry.getKey() : entry.getValue());
            }
            return switch (name.equals("value") ? from
                    : Objects.requireNonNull(new DirectFieldAccessor(from).getPropertyValue(name))) {
                case Optional<?> optional -> optional.stream();
                case List<?> list -> list.stream();
                case Map<?, ?> map -> map.entrySet().stream();
                case Object plain -> Stream.of(plain);
            };
        }
    }

    Model(Random random) {
        this.random = random;
    }

    @SuppressWarnings("unchecked")
    static int compare(@Nullable Object one, @Nullable Object other) {
        if (one == null || other == null) {
            return (one == null ? 1 : 0) - (other == null ? 1 : 0);
        } else if (one instanceof Id<?> id) {
            return Long.compare(id.bits(), ((Id<?>) other).bits());
        } else if ((one instanceof Double || one instanceof Float)
                && ((Number) one).doubleValue() == ((Number) other).doubleValue()) {
            return 0;
        }
        return ((Comparable<Object>) one).compareTo(other);
    }

    Data data(int number) {
        Scalars scalars = new Scalars(random.nextBoolean(), (byte) whole(), (short) whole(),
                pick('a', '\'', Character.MAX_VALUE), (int) whole(), whole(), real(), pick(Colour.values()), id(),
                instant(), Duration.ofSeconds(random.nextInt(-2, 3), random.nextInt(2)),
                LocalDate.ofEpochDay(random.nextInt(-3, 4)), new UUID(whole(), whole()), text(), decimal(),
                new Place((float) real(), text()));
        return new Data(text() + number, scalars,
                Optional.of(LATER.plusNanos(1000L * random.nextInt(4))).filter(_ -> random.nextBoolean()),
                list(() -> (int) whole()), list(this::whole), list(this::real), list(this::id), list(this::text),
                Stream.generate(this::line).limit(random.nextInt(40) == 0 ? 70 : random.nextInt(3)).toList(),
                list(this::line), map(this::whole, this::line), map(this::text, () -> (int) whole()),
                map(this::id, this::text));
    }

    @SafeVarargs
    final <T> T pick(T... values) {
        return values[random.nextInt(values.length)];
    }

    String text() {
        return String.join("", list(() -> pick("a", "a", "A", "b", "é", "Ω", "ω", "%", "_", "'", "\\", " ")));
    }

    private long whole() {
        return pick(Long.MIN_VALUE, Long.MAX_VALUE, (long) Integer.MIN_VALUE, -1L, 0L, 1024L, random.nextLong(-9, 9));
    }

    private double real() {
        return random.nextInt(30) == 0 ? pick(Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY)
                : pick(0.0, -0.0, 0.1, random.nextInt(-9, 9) / 4.0);
    }

    private BigDecimal decimal() {
        return pick(new BigDecimal("0.10000000000000000001"), new BigDecimal("-1E+130"), new BigDecimal("0.1"),
                new BigDecimal("9999999999999999"), BigDecimal.valueOf(random.nextInt(-20, 20), random.nextInt(-1, 3)),
                BigDecimal.valueOf(random.nextInt(20), 2));
    }

    private Id<InRows> id() {
        return pick(Id.none(), new Id<>(Id.bits(0, 1, random.nextInt(3), 1)));
    }

    private Instant instant() {
        return Instant.ofEpochSecond(random.nextInt(-2, 3), random.nextInt(2));
    }

    private Line line() {
        return new Line(text(), random.nextInt(100), instant());
    }

    private <T> List<T> list(Supplier<T> elements) {
        return Stream.generate(elements).limit(random.nextInt(4)).toList();
    }

    private <K, V> Map<K, V> map(Supplier<K> keys, Supplier<V> values) {
        return list(keys).stream().distinct().collect(Collectors.toMap(key -> key, _ -> values.get()));
    }
}
