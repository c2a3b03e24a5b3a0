package io.kay.benchmarks.simulations;

import static io.kay.benchmarks.simulations.Meadow.DIRECTIONS;
import static io.kay.benchmarks.simulations.Meadow.FROM_GRASS;
import static io.kay.benchmarks.simulations.Meadow.FROM_SHEEP;
import static io.kay.benchmarks.simulations.Meadow.REGROWTH;
import static io.kay.benchmarks.simulations.Meadow.SHEEP_BIRTH;
import static io.kay.benchmarks.simulations.Meadow.WOLF_BIRTH;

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
import io.kay.sim.SeededRandom;
import io.kay.space.Grid;
import io.kay.space.Layer;

/**
 * Wolves and sheep in plain actor classes. The animals of a cell draw lots: the first wolves get the first sheep, and the
 * sheep with the highest bid gets the grass. A bid is the tick at which the grass will be back, times {@link #LOTS}, plus a
 * lot. So one layer both decides who eats and lets the grass grow. The {@link Meadow} only has the beginning.
 *
 * <p>A sheep looks at the grass in phases of their own, in which the processor waits for the memory of many cells at once.
 */
@SuppressWarnings("NullAway.Init") // kay sets the fields
final class KayHerds implements Run {

    private static final int LOTS = 1 << 20;

    record Lot(int number) {}

    record Land(Layer grass, Grid<Lot> pack, Grid<Lot> prey) {}

    record Start(long seed, int x, int y, double energy) {}

    abstract static class Animal {
        protected final Land land;
        private World world;
        protected SeededRandom random;
        protected int x, y, lot, seen;
        private double energy;

        Animal(Land land) { this.land = land; }

        @Spawn
        public void born(Start start) {
            random = new SeededRandom(start.seed);
            x = start.x;
            y = start.y;
            energy = start.energy;
        }

        public void walk() {
            int around = (5 + random.nextInt(DIRECTIONS)) % 9; // of nine cells, it skips the middle one
            x = land.pack.wrapX(x + around % 3 - 1);
            y = land.pack.wrapY(y + around / 3 - 1);
        }

        void draw(Grid<Lot> lottery, int prizes) {
            if ((seen = prizes) > 0) {
                lot = random.nextInt();
                lottery.put(x, y, new Lot(lot));
            }
        }

        boolean won(Grid<Lot> lottery, int prizes) { return prizes > 0 && lottery.rank(x, y, new Lot(lot)) < prizes; }

        Fate eat(Class<? extends Animal> kind, boolean finds, int food, int least, double fertility) {
            boolean lives = (energy += finds ? food - 1 : -1) >= least;
            if (lives && random.nextDouble() < fertility) {
                Start young = new Start(random.nextLong(), x, y, energy /= 2);
                // A lambda that used a field would give each call of the handler a new object.
                world.create(kind, it -> it.born(young));
            }
            return lives ? Fate.LIVE : Fate.DIE;
        }
    }

    @ActorType
    static class Sheep extends Animal {
        Sheep(Land land) { super(land); }

        public void look() { seen = land.grass.get(x, y); }

        public void bid(int tick) {
            lot = seen / LOTS <= tick ? (tick + REGROWTH) * LOTS + random.nextInt(LOTS) : -1;
            land.grass.put(x, y, lot); // a layer of maxima ignores -1
        }

        public Fate graze() { return eat(Sheep.class, seen == lot, FROM_GRASS, 1, SHEEP_BIRTH); }

        public void meetWolves() { draw(land.prey, 1); }

        public Fate flee() { return won(land.prey, land.pack.count(x, y)) ? Fate.DIE : Fate.LIVE; }
    }

    @ActorType
    static class Wolf extends Animal {
        Wolf(Land land) { super(land); }

        public void lurk() { draw(land.pack, land.prey.count(x, y)); }

        public Fate hunt() { return eat(Wolf.class, won(land.pack, seen), FROM_SHEEP, 0, WOLF_BIRTH); }
    }

    private final Meadow meadow;
    private final Land land;
    private final ActorSystem system;
    private io.kay.runs.Run run;

    KayHerds(int count, long seed, Function<ActorSystemBuilder, ActorSystem> start) {
        SeededRandom random = new SeededRandom(seed);
        meadow = new Meadow(count, random);
        int side = meadow.side();
        List<Start> flock = new ArrayList<>(), pack = new ArrayList<>();
        meadow.populate(count, random, (at, fat) -> flock.add(new Start(random.nextLong(), at % side, at / side, fat)),
                (at, fat) -> pack.add(new Start(random.nextLong(), at % side, at / side, fat)));
        land = new Land(Layer.ofMaxima(side, side), Grid.of(Lot.class, side, side), Grid.of(Lot.class, side, side));
        system = start.apply(Kay.builder(Map.of(Sheep.class, land, Wolf.class, land)).partitions(16));
        Actors<Sheep> sheep = system.actors(Sheep.class);
        Actors<Wolf> wolves = system.actors(Wolf.class);
        var model = io.kay.runs.Run.of(system).populate(sheep, flock::stream, (it, row, _) -> it.born(row));
        model.populate(wolves, pack::stream, (it, row, _) -> it.born(row));
        model.phase(() -> meadow.sow((x, y, grownAt) -> land.grass.put(x, y, grownAt * LOTS))).when(tick -> tick == 1);
        model.fills(land.grass).phase(wolves, Wolf::walk).phase(sheep, Sheep::walk).phase(sheep, Sheep::look);
        model.phase(sheep, it -> it.bid((int) run.tick())).fills(land.grass).phase(sheep, Sheep::look);
        model.phase(sheep, Sheep::graze).phase(sheep, Sheep::meetWolves).fills(land.prey).phase(wolves, Wolf::lurk);
        run = model.fills(land.pack).phase(wolves, Wolf::hunt).phase(sheep, Sheep::flee).start();
    }

    @Override
    public void advance(int steps) { run.until(run.tick() + steps); }

    @Override
    public Map<String, Double> observe() {
        return meadow.observe(system.actors(Sheep.class).count(), system.actors(Wolf.class).count(),
                cell -> land.grass.get(cell % meadow.side(), cell / meadow.side()) / LOTS <= run.tick());
    }

    @Override
    public void close() { system.close(); }
}
