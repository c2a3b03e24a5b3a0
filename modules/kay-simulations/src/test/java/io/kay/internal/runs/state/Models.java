package io.kay.internal.runs.state;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.index.Index;
import io.kay.sim.SeededRandom;

/** The actor types of this package's tests. A stored file has their fields, so these must not change. */
final class Models {

    /** Longer than any test. */
    static final Duration LIMIT = Duration.ofMinutes(3);

    @ActorType
    static class Walker {

        private Id<Walker> id;
        private SeededRandom random;
        private int number;
        private int x;

        @Spawn
        public void born(int number, SeededRandom random) {
            this.number = number;
            this.random = random;
        }

        public void walk() { x += random.nextInt(-100, 101); }

        public String show() { return number + " at " + x + " with " + random; }

        public int domain() { return Id.domain(id.bits()); }
    }

    @ActorType
    static class Town {

        enum Size { SMALL, LARGE }

        record Visit(String guest, int nights) {}

        @Key private String name;
        @Index private Size size;
        private String motto;
        private BigDecimal wealth;
        private List<Visit> visits = new ArrayList<>();
        private Map<String, Long> stock = new TreeMap<>();

        @Spawn
        public void found(int visitors, SeededRandom random) {
            size = visitors > 5 ? Size.LARGE : Size.SMALL;
            motto = "Größe ∞ " + random.nextInt(1000);
            wealth = BigDecimal.TEN.pow(visitors % 40).movePointLeft(2);
            for (int i = 0; i < visitors; i++) {
                visit("guest " + i, random.nextInt(9));
            }
        }

        public void visit(String guest, int nights) {
            visits.add(new Visit(guest, nights));
            stock.merge(guest, (long) nights, Long::sum);
        }

        public String show() { return name + " " + size + " " + motto + " " + wealth + " " + visits + " " + stock; }
    }

    /** Its first message creates it. */
    @ActorType
    static class Cell {

        private World world;
        @Key private int number;
        private int batons;

        /** Sends a baton on through a hundred cells. */
        public void pass(int left) {
            batons++;
            if (left > 1) {
                world.send(Cell.class, (number + 1) % 100, next -> next.pass(left - 1));
            }
        }

        public int batons() { return batons; }
    }

    private Models() {}

    static ActorSystemBuilder builder() {
        return new ActorSystemBuilder().workers(2)
                .askTimeout(LIMIT)
                .inboxWait(LIMIT)
                .failurePolicy(FailurePolicy.UNDO)
                .actorType(Walker.class)
                .actorType(Town.class)
                .actorType(Cell.class);
    }

    static Instances instances(ActorSystem system) {
        return new Instances(system, List.of(Walker.class, Town.class, Cell.class), LIMIT, () -> {});
    }

    static Population<Walker> walkers(ActorSystem system, int count) {
        return Population.of(system.actors(Walker.class), count, (walker, index, random) -> walker.born(index, random));
    }

    static Population<Town> towns(ActorSystem system, int count) {
        return Population.of(system.actors(Town.class), count, index -> "town " + index,
                (town, index, random) -> town.found(index, random));
    }

    /** The state of all walkers and towns, in an order that depends on nothing else. */
    static List<String> shown(ActorSystem system) {
        Actors<Walker> walkers = system.actors(Walker.class);
        Actors<Town> towns = system.actors(Town.class);
        List<String> all = new ArrayList<>();
        all.addAll(system.collect(walkers.all(), walkers.question(Walker::show), Collectors.toList()).join());
        all.addAll(system.collect(towns.all(), towns.question(Town::show), Collectors.toList()).join());
        all.sort(null);
        return all;
    }

    static int batons(ActorSystem system) {
        Actors<Cell> cells = system.actors(Cell.class);
        return system.collect(cells.all(), cells.question(Cell::batons), Collectors.summingInt(each -> each)).join();
    }
}
