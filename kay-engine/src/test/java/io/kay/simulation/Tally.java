package io.kay.simulation;

import java.util.ArrayList;
import java.util.List;

import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

/**
 * A list of marks that only grows. Each mark is unique, so the final list tells the order of all writes, and each
 * {@link Reading} tells between which two of them it was made. A write answers with the state before it.
 */
@ActorType(partitions = 2)
public class Tally {

    /** @param last the last mark, or 0 if there is none */
    public record Reading(int number, int count, long last) {}

    public record Marks(int number, List<Long> all) {}

    private World world;
    @Key private int number;
    private int count;
    private long last;
    private List<Long> marks = new ArrayList<>();

    /** Leaves an instance, although it only reads. */
    public void open() {}

    public Reading read() {
        return new Reading(number, count, last);
    }

    public Marks marks() {
        return new Marks(number, List.copyOf(marks));
    }

    public Reading mark(long mark) {
        Reading before = read();
        marks.add(mark);
        count++;
        last = mark;
        return before;
    }

    /** Half of its calls only read, although the handler can write. */
    public Reading markIfEven(long mark) {
        return count % 2 == 0 ? mark(mark) : read();
    }

    /** Marks two tallies in one transaction. */
    public List<Reading> markWith(long mark, int other) {
        return List.of(mark(mark), world.of(Tally.class, other).mark(mark));
    }

    /** The message shares its stream with the answers to the other tally's domain. */
    public Reading markAndSend(long mark, int other, long markOfOther) {
        world.send(Tally.class, other, tally -> tally.mark(markOfOther));
        return mark(mark);
    }
}
