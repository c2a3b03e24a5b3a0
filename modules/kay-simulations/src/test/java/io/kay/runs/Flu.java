package io.kay.runs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.query.Query;
import io.kay.sim.SeededRandom;
import io.kay.space.Grid;

/** A model whose readings change if a call, a message or a put is lost or repeated. Each process has one. */
final class Flu {

    static final int PEOPLE = 120;
    static final int SIDE = 12;
    static final Duration LONG = Duration.ofMinutes(5);

    final Grid<Dot> grid = Grid.of(Dot.class, SIDE, SIDE).wrapped();

    record Dot(int load) {}

    @ActorType
    static class Person {

        private final Grid<Dot> grid;
        private World world;
        @Key private int number;
        private SeededRandom random;
        private int x;
        private int y;
        private int load;
        private int letters;

        Person(Grid<Dot> grid) {
            this.grid = grid;
        }

        @Spawn
        public void born(SeededRandom random) {
            this.random = random;
            load = this.random.nextInt(1000);
            move();
        }

        /** It reads what the phase that has filled the grid last has put, so a checkpoint must have that. */
        public void infect() {
            for (var other : grid.near(x, y, 1)) {
                load = (load + other.value().load()) % 1000;
            }
            int amount = load;
            world.send(Person.class, random.nextInt(PEOPLE), other -> other.receive(amount));
        }

        public void receive(int amount) {
            letters += amount;
        }

        public void move() {
            load = (load + letters) % 1000;
            letters = 0;
            x = random.nextInt(SIDE);
            y = random.nextInt(SIDE);
            grid.put(x, y, new Dot(load));
        }

        public void cure() {
            load = 0;
        }

        public void faint(int who) {
            if (number == who) {
                throw new IllegalStateException("fainted");
            }
        }

        public int load() {
            return load;
        }
    }

    ActorSystemBuilder builder() {
        return new ActorSystemBuilder().actorType(Person.class)
                .dependency(Grid.class, grid)
                .workers(1)
                .failurePolicy(FailurePolicy.UNDO)
                .askTimeout(LONG)
                .inboxWait(LONG);
    }

    RunBuilder run(ActorSystem system) {
        Actors<Person> people = system.actors(Person.class);
        return Run.of(system)
                .name("flu")
                .seed(42)
                .populate(people, PEOPLE, (person, _, random) -> person.born(random))
                .fills(grid)
                .phase(people, Person::infect)
                .phase(people, Person::move)
                .fills(grid)
                .record("people", () -> Query.from(people).count())
                .record("load", () -> system.collect(people.all(), people.question(Person::load),
                        Collectors.summingLong(Integer::longValue)));
    }

    /** The CSV file of a run in one process that nothing disturbs. */
    static String undisturbed(long seed, int ticks, Path folder) throws IOException {
        Flu flu = new Flu();
        Path file = folder.resolve("undisturbed.csv");
        try (ActorSystem system = flu.builder().start(); Run run = flu.run(system).seed(seed).csv(file).start()) {
            run.until(ticks);
        }
        return Files.readString(file);
    }
}
