package io.kay.benchmarks.ordinary;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summarizingInt;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import io.kay.benchmarks.ordinary.Product.Listing;
import io.kay.benchmarks.ordinary.Product.State;

/** The same classes as plain objects. Parallel streams read them from lists, and concurrent maps find them by key. */
final class ObjectStore implements Store {

    /** A product's place in this list is its serial number, since only kay sets a key. */
    private final List<Product> products = new ArrayList<>();
    private final List<Sensor> sensors = new ArrayList<>();
    private final Map<Long, Product> productsByKey = new ConcurrentHashMap<>();
    private final Map<Integer, Sensor> sensorsByKey = new ConcurrentHashMap<>();

    ObjectStore(int count) {
        for (int number = 0; number < Sensor.RESIDENT; number++) {
            sensors.add(install(number));
        }
        for (long serial = 0; serial < count; serial++) {
            Product product = new Product();
            product.describe(serial);
            products.add(product);
            productsByKey.put(serial, product);
        }
    }

    @Override
    public LongSupplier run(Operation operation, int run) {
        return switch (operation) {
            case NUMBER_STEP -> step(product -> product.view(run));
            case COUNT -> count(product -> product.stock() < LOW_STOCK && product.state() == State.LISTED);
            case TEXT_COUNT -> count(product -> product.name().equals(WANTED));
            case THREE_GROUPS ->
                Digests.ofCounts(products.parallelStream().collect(groupingBy(Product::state, counting())));
            case MANY_GROUPS ->
                digest(products.parallelStream().collect(groupingBy(Product::shelf, summarizingInt(Product::stock))));
            case TOP -> Digests.inOrder(top());
            case RECORDS -> Digests.inAnyOrder(serials().mapToObj(this::listing).toList());
            case STREAM -> Digests.known(serials().mapToObj(this::listing).mapToLong(Listing::digest).sum());
            case LIST_STEP -> step(product -> product.note(run));
            case MAP_STEP -> sell(Product.REGIONS.get(run % Product.REGIONS.size()));
            case SMALL_STEP -> tick();
            case SMALL_COLLECT -> Digests.known(ticks());
            case SEND -> sendToEach(run);
            case BIRTH_AND_DEATH -> installAndRemove();
        };
    }

    private LongSupplier step(Consumer<Product> call) {
        products.parallelStream().forEach(call);
        return this::digest;
    }

    private LongSupplier sell(String region) {
        return step(product -> product.sell(region));
    }

    private long digest() {
        return products.parallelStream().mapToLong(Product::digest).sum();
    }

    private LongSupplier count(Predicate<Product> condition) {
        return Digests.known(products.parallelStream().filter(condition).count());
    }

    private static LongSupplier digest(Map<Integer, IntSummaryStatistics> shelves) {
        return () -> shelves.entrySet().stream().mapToLong(shelf -> {
            IntSummaryStatistics stock = shelf.getValue();
            return Digests.of(shelf.getKey(), stock.getCount(), stock.getSum(), stock.getMin(), stock.getMax());
        }).sum();
    }

    /** Keeps only the best so far, which is far faster than a sort of all products. */
    private List<Listing> top() {
        Comparator<Integer> byPrice = Comparator.comparing(serial -> products.get(serial).price());
        Queue<Integer> best = serials().collect(() -> new PriorityQueue<>(byPrice),
                (queue, serial) -> offer(queue, serial, byPrice),
                (queue, other) -> other.forEach(serial -> offer(queue, serial, byPrice)));
        return best.stream().sorted(byPrice.reversed()).map(this::listing).toList();
    }

    private static void offer(Queue<Integer> best, Integer serial, Comparator<Integer> order) {
        if (best.size() < TOP) {
            best.add(serial);
        } else if (order.compare(serial, best.element()) > 0) {
            best.remove();
            best.add(serial);
        }
    }

    private IntStream serials() {
        return IntStream.range(0, products.size()).parallel();
    }

    private Listing listing(int serial) {
        Product product = products.get(serial);
        return new Listing(serial, product.name(), product.stock(), product.state());
    }

    private LongSupplier tick() {
        sensors.parallelStream().forEach(Sensor::tick);
        return this::ticks;
    }

    private long ticks() {
        return sensors.parallelStream().mapToLong(Sensor::ticks).sum();
    }

    private LongSupplier sendToEach(int times) {
        for (long serial = 0; serial < products.size(); serial++) {
            productsByKey.compute(serial, (_, product) -> {
                requireNonNull(product).view(times); // under the map's lock, as a handler runs alone
                return product;
            });
        }
        return this::digest;
    }

    private LongSupplier installAndRemove() {
        int end = Sensor.RESIDENT + products.size();
        for (int number = Sensor.RESIDENT; number < end; number++) {
            install(number);
        }
        long most = sensorsByKey.size();
        for (int number = Sensor.RESIDENT; number < end; number++) {
            sensorsByKey.remove(number);
        }
        return () -> Digests.of(most, sensorsByKey.size());
    }

    private Sensor install(int number) {
        Sensor sensor = new Sensor();
        sensor.install(number);
        sensorsByKey.put(number, sensor);
        return sensor;
    }
}
