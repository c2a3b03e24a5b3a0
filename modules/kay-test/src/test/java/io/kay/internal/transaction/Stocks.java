package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Fate;
import io.kay.NoSuchInstanceException;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.migration.Migration;
import io.kay.placement.ShardKey;
import io.kay.query.Query;

/** The versions of an application that gives its stock a shard key. A migration that ran twice would add twice. */
public final class Stocks {

    static final int WAREHOUSES = 7;

    private Stocks() {}

    @ActorType(name = "Stock")
    public static class First {
        @Key private String code;
        private int quantity;

        public void add(int more) {
            quantity += more;
        }
    }

    @ActorType(name = "Stock")
    @Formerly("io.kay.internal.transaction.Stocks.First")
    public static class Second {
        private World world;
        @Key private String code;
        private int quantity;

        public void add(int more) {
            quantity += more;
        }

        @Migration(value = 1, online = true)
        void register() {
            world.of(Warehouse.class, codeOf(code).warehouse()).register();
            if (quantity < 0) {
                throw new IllegalStateException("A quantity of " + quantity);
            }
        }

        @Migration(value = 2, online = true)
        Fate move() {
            Shelf.Code to = codeOf(code);
            world.of(Shelf.class, to).add(quantity);
            world.of(Warehouse.class, to.warehouse()).moved();
            return Fate.DIE;
        }
    }

    @ActorType
    public static class Shelf {
        public record Code(@ShardKey int warehouse, String item) {}

        @Key private Code code;
        private int quantity;

        public void add(int more) {
            quantity += more;
        }

        public int quantity() {
            return quantity;
        }
    }

    @ActorType
    public static class Warehouse {
        @Key private int number;
        private int items;
        private int moves;
        private int registeredLate;

        public void register() {
            items++;
            registeredLate += moves;
        }

        public void moved() {
            moves++;
        }

        public List<Integer> counts() {
            return List.of(items, moves, registeredLate);
        }
    }

    static String code(int item) {
        return item % WAREHOUSES + "/" + item;
    }

    static Shelf.Code codeOf(String code) {
        String[] parts = code.split("/", 2);
        return new Shelf.Code(Integer.parseInt(parts[0]), parts[1]);
    }

    static ActorSystemBuilder version(ActorSystemBuilder builder, Class<?> stock) {
        return builder.failurePolicy(FailurePolicy.UNDO)
                .actorType(stock)
                .actorType(Shelf.class)
                .actorType(Warehouse.class);
    }

    static ActorSystemBuilder version(Path folder, Class<?> stock) {
        return version(new ActorSystemBuilder(), stock).workers(2)
                .chunkBytes(64 << 10)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(folder))
                .commits(true);
    }

    /** Gives each item its number as its quantity. */
    static void fill(ActorSystem system, int items) {
        Actors<First> stock = system.actors(First.class);
        system.together(() -> IntStream.range(0, items).forEach(item -> stock.send(code(item), it -> it.add(item))));
        Query.from(stock).count().join();
    }

    /** What a service does while some instances have moved, and others not. */
    static void add(ActorSystem system, String code, int more) {
        try {
            system.actors(Second.class).existing(code).add(more);
        } catch (NoSuchInstanceException moved) {
            system.actors(Shelf.class).of(codeOf(code)).add(more);
        }
    }

    static void assertMigratedOnceAndInOrder(ActorSystem system, int items, int added) {
        for (int warehouse = 0; warehouse < WAREHOUSES; warehouse++) {
            assertThat(system.actors(Warehouse.class).of(warehouse).counts()).containsExactly(items / WAREHOUSES,
                    items / WAREHOUSES, 0);
        }
        for (int item = 0; item < items; item++) {
            assertThat(system.actors(Shelf.class).existing(codeOf(code(item))).quantity()).isEqualTo(item + added);
        }
    }
}
