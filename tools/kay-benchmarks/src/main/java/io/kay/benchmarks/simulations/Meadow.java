package io.kay.benchmarks.simulations;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

import io.kay.sim.SeededRandom;

/** The parameters of wolves and sheep, and the grass. The meadow is a square whose opposite edges are joined. */
final class Meadow {

    static final int FROM_GRASS = 5;
    static final int FROM_SHEEP = 13;
    static final double SHEEP_BIRTH = 0.4;
    static final double WOLF_BIRTH = 0.2;
    static final int DIRECTIONS = 8;
    static final int REGROWTH = 10;

    private static final double AREA_OF_ANIMAL = 100.0 * 100 / 1500;

    private final int side;
    /** The step from which the grass of each cell can be eaten. That spares a countdown in all cells. */
    private final short[] grownAt;
    private int step;

    Meadow(int animals, SeededRandom random) {
        side = (int) Math.round(Math.sqrt(animals * AREA_OF_ANIMAL));
        grownAt = new short[side * side];
        for (int cell = 0; cell < grownAt.length; cell++) {
            grownAt[cell] = (short) (random.nextBoolean() ? 0 : random.nextInt(1, REGROWTH + 1));
        }
    }

    /** Makes an animal. */
    interface Birth {
        void at(int cell, double energy);
    }

    /** Puts animals into random cells, from top to bottom. In this order, an animal finds its cell in the processor's cache. */
    void populate(int animals, SeededRandom random, Birth sheep, Birth wolf) {
        random.ints(animals * 2L / 3, 0, cells())
                .sorted()
                .forEach(cell -> sheep.at(cell, random.nextInt(1, 2 * FROM_GRASS + 1)));
        random.ints(animals / 3, 0, cells())
                .sorted()
                .forEach(cell -> wolf.at(cell, random.nextInt(1, 2 * FROM_SHEEP + 1)));
    }

    /** Takes the grass of one cell. */
    interface Field {
        void grows(int x, int y, int grownAt);
    }

    /** Gives the grass of the beginning to a side that keeps it itself. */
    void sow(Field field) {
        IntStream.range(0, cells()).forEach(cell -> field.grows(cell % side, cell / side, grownAt[cell]));
    }

    int side() {
        return side;
    }

    int cells() {
        return grownAt.length;
    }

    /** One of the cells around a cell. */
    int beside(int cell, int direction) {
        int around = direction < DIRECTIONS / 2 ? direction : direction + 1; // the middle of nine is the cell itself
        return wrap(cell / side + around / 3 - 1) * side + wrap(cell % side + around % 3 - 1);
    }

    private int wrap(int coordinate) {
        return coordinate < 0 ? side - 1 : coordinate == side ? 0 : coordinate;
    }

    boolean hasGrass(int cell) {
        return grownAt[cell] <= step;
    }

    void graze(int cell) {
        grownAt[cell] = (short) (step + REGROWTH);
    }

    /** Ends a step. */
    void grow() {
        step++;
    }

    Map<String, Double> observe(long sheep, long wolves) {
        return observe(sheep, wolves, this::hasGrass);
    }

    Map<String, Double> observe(long sheep, long wolves, IntPredicate hasGrass) {
        long grass = IntStream.range(0, cells()).filter(hasGrass).count();
        return new TreeMap<>(Map.of("sheep", (double) sheep, "wolves", (double) wolves, "grass", (double) grass));
    }
}
