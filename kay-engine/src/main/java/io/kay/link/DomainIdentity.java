package io.kay.link;

import java.util.Map;

/**
 * What makes a system one domain of a cluster.
 *
 * @param number its number in ids, 0 to 8191
 * @param incarnation raised each time the domain resumes from an older state, as after a crash
 * @param start a random number of this start, so that late answers to questions of an earlier one fit no new question
 * @param typeNumbers the numbers that all domains give to actor types and traits in ids, by name
 */
public record DomainIdentity(int number, int incarnation, long start, Map<String, Integer> typeNumbers) {

    /** An empty domain that meets no other. It runs only so that the JVM loads and links code. */
    public static final DomainIdentity REHEARSAL = new DomainIdentity(8191, 0, 0, Map.of());

    /** Copies the map. */
    public DomainIdentity {
        typeNumbers = Map.copyOf(typeNumbers);
    }

    /** Whether this is {@link #REHEARSAL}. */
    public boolean isRehearsal() {
        return equals(REHEARSAL);
    }
}
