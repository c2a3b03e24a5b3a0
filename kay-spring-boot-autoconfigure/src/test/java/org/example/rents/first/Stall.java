package org.example.rents.first;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

/** The release that stores the state. */
@ActorType
public class Stall {
    @Key private long number;
    private long rent = 7;

    public long rent() { return rent; }

    @ActorType
    public static class Booth {
        @Key private long number;
        private long rent = 7;

        public long rent() { return rent; }
    }
}
