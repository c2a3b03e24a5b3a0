package io.kay.jdbc;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Pod;
import io.kay.sim.SeededRandom;

/** The model of {@code docs/steps.md} on a small meadow, so that sheep often compete for a patch. */
record Meadow(ActorSystem system) {

    static final int FIRST_SHEEP = 200;

    private static final int SIDE = 40;

    @ActorType
    static class Sheep {
        private World world;
        private Id<Sheep> id;
        private SeededRandom random;
        private int cell;
        private int energy;
        private int age;

        @Spawn
        public void born(SeededRandom random, int cell, int energy) {
            this.random = random;
            this.cell = cell;
            this.energy = energy;
        }

        public Fate walk() {
            if (--energy < 0) {
                return Fate.DIE;
            }
            age++;
            cell = beside(cell / SIDE) * SIDE + beside(cell % SIDE);
            world.send(Patch.class, cell, patch -> patch.enter(id, random.nextLong()));
            return Fate.LIVE;
        }

        public void eat() {
            energy += 4;
            if (energy > 5) {
                energy /= 2;
                world.create(Sheep.class, lamb -> lamb.born(random.split(), cell, energy));
            }
        }

        public String state() { return "sheep in " + cell + " with " + energy + " and " + random + ", aged " + age; }

        private int beside(int coordinate) { return Math.floorMod(coordinate + random.nextInt(-1, 2), SIDE); }
    }

    @ActorType
    static class Patch {
        private World world;
        @Key private int cell;
        private int bare;
        private int visits;
        private Id<Sheep> winner = Id.none();
        private long highest;

        public void enter(Id<Sheep> sheep, long ticket) {
            visits++;
            if (winner.isNone() || ticket > highest) {
                winner = sheep;
                highest = ticket;
            }
        }

        public void feed() {
            if (bare > 0) {
                bare--;
            } else if (!winner.isNone()) {
                world.send(Sheep.class, winner, Sheep::eat);
                bare = 8;
            }
            winner = Id.none();
        }

        public String state() { return "patch " + cell + ", bare for " + bare + ", visited " + visits; }
    }

    static ActorSystemBuilder builder(int workers) {
        return new ActorSystemBuilder().actorType(Sheep.class)
                .actorType(Patch.class)
                .workers(workers)
                .askTimeout(Pod.PATIENCE)
                .inboxWait(Pod.PATIENCE);
    }

    /** The state after some steps in a new system. */
    static List<String> run(long seed, int workers, int steps) {
        try (ActorSystem system = builder(workers).start()) {
            return new Meadow(system).populate(seed).advance(steps).state();
        }
    }

    Meadow populate(long seed) {
        SeededRandom random = new SeededRandom(seed);
        for (int i = 0; i < FIRST_SHEEP; i++) {
            var _ = system.actors(Sheep.class).create(it -> it.born(random.split(), random.nextInt(SIDE * SIDE), 3));
        }
        return this;
    }

    Meadow advance(int steps) {
        for (int i = 0; i < steps; i++) {
            system.actors(Sheep.class).step(Sheep::walk).join();
            system.actors(Patch.class).step(Patch::feed).join();
        }
        return this;
    }

    /** A line for each instance, sorted. */
    List<String> state() {
        return Stream.concat(ask(Sheep.class, Sheep::state), ask(Patch.class, Patch::state)).sorted().toList();
    }

    private <A> Stream<String> ask(Class<A> type, Function<A, String> call) {
        Actors<A> actors = system.actors(type);
        return system.collect(actors.all(), actors.question(call), Collectors.toList()).join().stream();
    }
}
