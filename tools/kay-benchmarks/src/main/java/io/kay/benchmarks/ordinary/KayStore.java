package io.kay.benchmarks.ordinary;

import static io.kay.benchmarks.ordinary.Product__Fields.NAME;
import static io.kay.benchmarks.ordinary.Product__Fields.PRICE;
import static io.kay.benchmarks.ordinary.Product__Fields.SERIAL;
import static io.kay.benchmarks.ordinary.Product__Fields.SHELF;
import static io.kay.benchmarks.ordinary.Product__Fields.STATE;
import static io.kay.benchmarks.ordinary.Product__Fields.STOCK;
import static io.kay.benchmarks.ordinary.Sensor__Fields.CELSIUS;
import static io.kay.benchmarks.ordinary.Sensor__Fields.INDOORS;
import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.benchmarks.kay.Kay;
import io.kay.benchmarks.ordinary.Product.Listing;
import io.kay.benchmarks.ordinary.Product.State;
import io.kay.failure.FailurePolicy;
import io.kay.query.Query;
import io.kay.query.Summary;

/** kay without commits, with a worker for each core and the policy {@code undo}, which Spring Boot gives it. */
final class KayStore implements Store {

    /** The births whose answers may be outstanding. */
    private static final int WINDOW = 10_000;

    private final ActorSystem system =
            Kay.builder(Product.class, Sensor.class).failurePolicy(FailurePolicy.UNDO).start();
    private final Actors<Product> products = system.actors(Product.class);
    private final Actors<Sensor> sensors = system.actors(Sensor.class);
    private final Query<Product> all = Query.from(products).within(Kay.PATIENCE);
    private final int count;

    KayStore(int count) {
        this.count = count;
        install(0, Sensor.RESIDENT);
        for (long i = 0; i < count; i++) {
            long serial = i;
            products.send(serial, product -> product.describe(serial));
        }
        awaitProducts();
    }

    @Override
    public LongSupplier run(Operation operation, int run) {
        return switch (operation) {
            case NUMBER_STEP -> step(product -> product.view(run));
            case COUNT -> all.where(STOCK.lessThan(LOW_STOCK).and(STATE.is(State.LISTED))).count().join()::longValue;
            case TEXT_COUNT -> all.where(NAME.is(WANTED)).count().join()::longValue;
            case THREE_GROUPS -> Digests.ofCounts(all.countBy(STATE).join());
            case MANY_GROUPS -> digest(all.summaryBy(SHELF, STOCK).join());
            case TOP -> Digests.inOrder(all.orderBy(PRICE.descending()).limit(TOP).list(Listing.class).join());
            case RECORDS -> Digests.inAnyOrder(all.list(Listing.class).join());
            case STREAM -> Digests.known(stream());
            case LIST_STEP -> step(product -> product.note(run));
            case MAP_STEP -> sell(Product.REGIONS.get(run % Product.REGIONS.size()));
            case SMALL_STEP -> tick();
            case SMALL_COLLECT -> Digests.known(sum(sensors, Sensor::ticks));
            case SEND -> sendToEach(run);
            case BIRTH_AND_DEATH -> installAndRemove();
        };
    }

    /** An application has several types. With only one, the JIT would specialize kay's shared code for it. */
    @Override
    public void distract() {
        Query<Sensor> query = Query.from(sensors).within(Kay.PATIENCE);
        for (int i = 0; i < 10; i++) {
            sensors.step(sensor -> sensor.report(20, "drift")).join();
            for (int number = 0; number < Sensor.RESIDENT; number++) {
                sensors.send(number, sensor -> sensor.report(21, "noise"));
            }
            var _ = query.where(CELSIUS.atMost(20.0).and(INDOORS.is(true))).count().join();
            var _ = query.countBy(INDOORS).join();
            var _ = query.summaryBy(CELSIUS, CELSIUS).join();
            var _ = query.orderBy(CELSIUS.ascending()).limit(TOP).list(Sensor.Reading.class).join();
            var _ = query.list(Sensor.Reading.class).join();
            var _ = query.select(List.of("celsius")).stream().mapToDouble(row -> row.get(CELSIUS)).sum();
        }
    }

    private LongSupplier step(Consumer<Product> call) {
        products.step(call).join();
        return () -> sum(products, Product::digest);
    }

    private LongSupplier sell(String region) {
        return step(product -> product.sell(region));
    }

    private LongSupplier tick() {
        sensors.step(Sensor::tick).join();
        return () -> sum(sensors, Sensor::ticks);
    }

    private <A> long sum(Actors<A> actors, Function<A, Long> question) {
        return system.collect(actors.all(), actors.question(question), Collectors.summingLong(x -> x)).join();
    }

    private static LongSupplier digest(Map<Integer, Summary<Integer, BigDecimal>> shelves) {
        return () -> shelves.entrySet().stream().mapToLong(shelf -> {
            Summary<Integer, BigDecimal> stock = shelf.getValue();
            return Digests.of(shelf.getKey(), stock.count(), requireNonNull(stock.sum()).longValueExact(),
                    requireNonNull(stock.min()), requireNonNull(stock.max()));
        }).sum();
    }

    private long stream() {
        return all.select(List.of("serial", "name", "stock", "state"))
                .stream()
                .map(row -> new Listing(row.get(SERIAL), row.get(NAME), row.get(STOCK), row.get(STATE)))
                .mapToLong(Listing::digest)
                .sum();
    }

    private LongSupplier sendToEach(int times) {
        for (long serial = 0; serial < count; serial++) {
            products.send(serial, product -> product.view(times));
        }
        awaitProducts();
        return () -> sum(products, Product::digest);
    }

    /** A step comes after all that this thread has sent. */
    private void awaitProducts() {
        products.step(product -> product.view(0)).join();
    }

    private LongSupplier installAndRemove() {
        int end = Sensor.RESIDENT + count;
        install(Sensor.RESIDENT, end);
        long most = countSensors();
        for (int number = Sensor.RESIDENT; number < end; number++) {
            sensors.send(number, Sensor::remove);
        }
        return Digests.known(Digests.of(most, countSensors()));
    }

    /** A broadcast comes after all that this thread has sent. */
    private long countSensors() {
        return system.collect(sensors.all(), sensors.question(Sensor::ticks), Collectors.counting()).join();
    }

    private void install(int from, int to) {
        List<CompletableFuture<Void>> births = new ArrayList<>();
        for (int number = from; number < to; number++) {
            int place = number;
            births.add(sensors.run(number, sensor -> sensor.install(place)));
            if (births.size() == WINDOW || number == to - 1) {
                births.forEach(CompletableFuture::join);
                births.clear();
            }
        }
    }
}
