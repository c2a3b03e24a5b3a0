package io.kay.internal.step;

import java.util.SplittableRandom;
import java.util.stream.Collectors;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.plain.Calls;

/** Causes work of every kind that a step must wait for. Each message names its step, and tells a witness when it is handled. */
@ActorType(partitions = 2)
public class Cell {

    /** The keys below this one belong to the cells that live from the start. */
    static final int FOUNDERS = 8;

    /** Sees also the runs that are undone. */
    public interface Witness {

        void handles(int step, String what);

        boolean letsFail(int step, long seed);

        void reachesNewborn(int step);

        boolean keepsChatting();
    }

    /** Has no key, so a message can overtake its birth. */
    @ActorType(partitions = 2)
    public static class Spore {

        private final Witness witness;
        private World world;

        public Spore(Witness witness) {
            this.witness = witness;
        }

        @Spawn
        public void form(int step) {
            witness.handles(step, "birth");
        }

        @Essential
        public Fate burst(int step, long seed, int fuel) {
            witness.handles(step, "message to a newborn");
            world.send(Cell.class, Math.floorMod(seed, FOUNDERS), cell -> cell.act(step, seed, fuel, "send"));
            return Fate.DIE;
        }
    }

    @SuppressWarnings("kay") // the witness is to see each run
    private final Witness witness;
    private World world;
    private Id<Cell> id;
    @Key private int number;
    private int bornIn = -1;
    /** One bit for each step whose broadcast it has got. */
    private long ticks;

    public Cell(Witness witness) {
        this.witness = witness;
    }

    public void tick(int step, long seed) {
        if (bornIn == step) {
            witness.reachesNewborn(step);
        }
        ticks ^= 1L << step;
        act(step, seed + number, number >= 0 && number < FOUNDERS ? (int) (seed & 3) : 0, "broadcast");
    }

    public void act(int step, long seed, int fuel, String what) {
        witness.handles(step, what);
        if (fuel == 0) { // these make no call, and so run once
            if (witness.letsFail(step, seed)) {
                throw new IllegalStateException("Planned");
            }
            return;
        }
        SplittableRandom random = new SplittableRandom(seed);
        long next = random.nextLong();
        int left = fuel - 1;
        int other = (number + random.nextInt(1, FOUNDERS)) % FOUNDERS;
        int unused = random.nextInt(FOUNDERS, Integer.MAX_VALUE);
        switch (random.nextInt(12)) {
            case 0, 1 -> world.send(Cell.class, other, cell -> cell.act(step, next, left, "send"));
            case 2 -> world.send(Cell.class, unused, cell -> cell.begin(step, next, left));
            case 3 -> world.of(Cell.class, unused).begin(step, next, 0);
            case 4 -> {
                Id<Spore> spore = world.create(Spore.class, born -> born.form(step));
                world.send(Spore.class, spore, born -> born.burst(step, next, left));
            }
            case 5 -> world.ask(Cell.class, other, Cell::ticks)
                    .thenSend(id, _ -> Calls.message(Cell.class, cell -> cell.act(step, next, left, "reply")));
            case 6 ->
                world.collect(world.all(Cell.class), Calls.question(Cell.class, Cell::ticks), Collectors.counting())
                        .thenSend(id, _ -> Calls.message(Cell.class, cell -> cell.act(step, next, left, "collect")));
            case 7 ->
                world.send(Cell.class, world.all(Cell.class), cell -> cell.act(step, next, 0, "nested broadcast"));
            case 8, 9 -> world.of(Cell.class, other).relay(step, next, left, false);
            case 10 -> world.of(Cell.class, other).relay(step, next, left, true);
            default -> world.ask(id, Calls.question(Cell.class, Cell::ticks))
                    .thenSend(id, _ -> Calls.message(Cell.class, cell -> cell.act(step, next, left, "reply")));
        }
    }

    /** As a callee, it tells the witness nothing: the call of an aborted attempt may come at any time. */
    public void begin(int step, long seed, int fuel) {
        bornIn = step;
        world.send(id, world.message(Cell.class, cell -> cell.act(step, seed, fuel, "message of a newborn")));
    }

    public void relay(int step, long seed, int fuel, boolean nested) {
        if (nested) {
            world.of(Cell.class, -1).relay(step, seed, fuel, false);
        } else {
            world.send(Cell.class, Math.floorMod(seed, FOUNDERS),
                    cell -> cell.act(step, seed, fuel, "send of a callee"));
        }
    }

    /** Other traffic, which goes round the founders. */
    public void chat() {
        if (witness.keepsChatting()) {
            world.send(Cell.class, (number + 1) % FOUNDERS, Cell::chat);
        }
    }

    public long ticks() {
        return ticks;
    }
}
