package io.kay.benchmarks.viewers;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

/** Has no index, so each run of a query reads all trips. */
@ActorType
@SuppressWarnings("UnusedVariable") // only queries read the fields
public class Trip {

    /** What the list shows. */
    public record Line(int number, long updated, String place) {}

    @Key private int number;
    private long updated;
    private String place = "";

    public void update(long updated, String place) {
        this.updated = updated;
        this.place = place;
    }
}
