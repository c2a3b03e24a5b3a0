package io.kay.benchmarks.simulations;

import static io.kay.benchmarks.simulations.KayHerds_Animal__Fields.WOLF;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Fate;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;
import io.kay.benchmarks.kay.Kay;
import io.kay.engine.ActorSystemBuilder;
import io.kay.query.Query;
import io.kay.sim.SeededRandom;
import io.kay.space.Grid;

/**
 * Wolves and sheep in a plain actor class. The animals of a cell draw lots: the first sheep gets the grass, and the first
 * wolves get the first sheep. As on all sides, the {@link Meadow} has the grass. Only the driver's thread touches it.
 */
@SuppressWarnings("NullAway.Init") // kay sets the fields
final class KayHerds implements Run {

    record Lot(int number) {}

    record Grids(Grid<Lot> pack, Grid<Lot> flock, Grid<Lot> grass, Grid<Lot> prey) {}

    record Start(long seed, boolean wolf, int x, int y, double energy) {}

    @ActorType
    static class Animal {
        private final Grids grids;
        private World world;
        private SeededRandom random;
        private boolean wolf;
        private int x, y, lot;
        private double energy;

        Animal(Grids grids) { this.grids = grids; }

        @Spawn
        public void born(Start start) {
            random = new SeededRandom(start.seed);
            wolf = start.wolf;
            x = start.x;
            y = start.y;
            energy = start.energy;
            meetWolves();
        }

        public void walk() {
            int around = (5 + random.nextInt(Meadow.DIRECTIONS)) % 9; // of nine cells, it skips the middle one
            x = grids.flock.wrapX(x + around % 3 - 1);
            y = grids.flock.wrapY(y + around / 3 - 1);
            draw(wolf ? grids.pack : grids.flock);
        }

        public Fate graze() { return wolf ? Fate.LIVE : eat(wins(grids.grass, grids.grass) ? Meadow.FROM_GRASS : 0); }

        public Fate hunt() { return wolf ? eat(wins(grids.pack, grids.prey) ? Meadow.FROM_SHEEP : 0) : flee(); }

        private Fate flee() { return wins(grids.prey, grids.pack) ? Fate.DIE : Fate.LIVE; }

        private Fate eat(int food) {
            energy += food - 1;
            if (energy < (wolf ? 0 : 1)) {
                return Fate.DIE;
            }
            meetWolves();
            if (random.nextDouble() < (wolf ? Meadow.WOLF_BIRTH : Meadow.SHEEP_BIRTH)) {
                Start young = new Start(random.nextLong(), wolf, x, y, energy /= 2);
                // A lambda that used a field would give each call of the handler a new object.
                world.create(Animal.class, it -> it.born(young));
            }
            return Fate.LIVE;
        }

        private void meetWolves() {
            if (!wolf && grids.pack.count(x, y) > 0) {
                draw(grids.prey);
            }
        }

        private void draw(Grid<Lot> lottery) {
            lot = random.nextInt();
            lottery.put(x, y, new Lot(lot));
        }

        /** Whether its lot in a lottery comes early enough for one of the others in its cell. */
        private boolean wins(Grid<Lot> lottery, Grid<Lot> others) {
            return others.count(x, y) > 0 && lottery.rank(x, y, new Lot(lot)) < others.count(x, y);
        }
    }

    private final Meadow meadow;
    private final ActorSystem system;
    private final io.kay.runs.Run run;

    KayHerds(int count, long seed, Function<ActorSystemBuilder, ActorSystem> start) {
        SeededRandom scatter = new SeededRandom(seed);
        meadow = new Meadow(count, scatter);
        int side = meadow.side();
        List<Start> all = new ArrayList<>();
        meadow.populate(count, scatter,
                (cell, energy) -> all.add(new Start(scatter.nextLong(), false, cell % side, cell / side, energy)),
                (cell, energy) -> all.add(new Start(scatter.nextLong(), true, cell % side, cell / side, energy)));
        Grids grids = new Grids(Grid.of(Lot.class, side, side), Grid.of(Lot.class, side, side),
                Grid.of(Lot.class, side, side), Grid.of(Lot.class, side, side));
        system = start.apply(Kay.builder(Animal.class, grids));
        Actors<Animal> animals = system.actors(Animal.class);
        var model = io.kay.runs.Run.of(system).populate(animals, all.size(), (it, i, _) -> it.born(all.get(i)));
        model.phase(animals, Animal::walk).fills(grids.pack, grids.flock).phase(() -> mow(grids)).fills(grids.grass);
        run = model.phase(animals, Animal::graze).fills(grids.prey).phase(animals, Animal::hunt).start();
    }

    /** Gives the grass of each cell to its first sheep, by putting that lot into a grid that all machines see. */
    private void mow(Grids grids) {
        for (var sheep : grids.flock.near(0, 0, meadow.side())) {
            if (meadow.hasGrass(sheep.dy() * meadow.side() + sheep.dx())) {
                meadow.graze(sheep.dy() * meadow.side() + sheep.dx());
                grids.grass.put(sheep.dx(), sheep.dy(), sheep.value());
            }
        }
        meadow.grow();
    }

    @Override
    public void advance(int steps) { run.until(run.tick() + steps); }

    @Override
    public Map<String, Double> observe() {
        Map<Boolean, Long> counts = Query.from(system.actors(Animal.class)).countBy(WOLF).join();
        return meadow.observe(counts.getOrDefault(false, 0L), counts.getOrDefault(true, 0L));
    }

    @Override
    public void close() { system.close(); }
}
