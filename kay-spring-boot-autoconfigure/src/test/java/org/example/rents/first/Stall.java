package org.example.rents.first;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

/** The release that stores the state. */
@ActorType
public class Stall {
    @Key private long number;
    private long rent;

    public long rent() { return rent; }

    public void let(long value) { rent = value; }

    @ActorType
    public static class Booth {
        @Key private long number;
        private long rent;

        public void let(long value) { rent = value; }
    }
}
