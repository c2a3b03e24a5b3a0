package io.kay.internal.space;

import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The number in each cell of a layer. An entry is a {@link Pair} of a cell and a number. Neither a sum of ints nor their
 * maximum depends on the order of the entries, so these need no sorting. Any thread may read.
 */
public final class Numbers extends Shown {

    private final int[] numbers;
    private final boolean sums;

    /** Numbers that are all 0. Unless they are sums, each cell keeps the greatest. */
    public Numbers(int cells, boolean sums) {
        this.numbers = new int[cells];
        this.sums = sums;
    }

    String description() {
        return sums ? "sums" : "maxima";
    }

    public int get(int cell) {
        return numbers[cell];
    }

    @Override
    void show(Puts puts) {
        puts.forEachBand(band -> puts.pages(band).forEach(this::combine));
    }

    private void combine(long[] page) {
        for (int at = Puts.FIRST, end = Puts.end(page); at < end; at++) {
            int cell = Pair.first(page[at]);
            int number = Pair.second(page[at]);
            numbers[cell] = sums ? numbers[cell] + number : Math.max(numbers[cell], number);
        }
    }

    @Override
    LongBuffer entries() {
        return LongBuffer.wrap(IntStream.range(0, numbers.length)
                .filter(cell -> numbers[cell] != 0)
                .mapToLong(cell -> Pair.of(cell, numbers[cell]))
                .toArray());
    }

    @Override
    void clear() {
        Arrays.fill(numbers, 0);
    }
}
