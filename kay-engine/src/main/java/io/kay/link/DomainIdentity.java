package io.kay.link;

import java.util.Map;
import java.util.Set;

import io.kay.api.Internal;

/**
 * What makes a system one domain of a cluster.
 *
 * @param number its number in ids, 0 to 8191
 * @param incarnation raised each time the domain resumes from an older state, as after a crash
 * @param start a random number of this start, so that late answers to questions of an earlier one fit no new question
 * @param typeNumbers the numbers that all domains give to actor types and traits in ids, by name
 * @param read the files of its snapshots that this machine has read while another one ran the domain
 */
public record DomainIdentity(int number, int incarnation, long start, Map<String, Integer> typeNumbers,
        @Internal Set<FileChecksum> read) {

    /** A domain that meets no other. It runs only so that the JVM loads and links code. */
    public static final DomainIdentity REHEARSAL = new DomainIdentity(8191, 0, 0, Map.of());

    /** Copies the map and the set. */
    @Internal
    public DomainIdentity {
        typeNumbers = Map.copyOf(typeNumbers);
        read = Set.copyOf(read);
    }

    /** A domain of which nothing was read ahead. */
    public DomainIdentity(int number, int incarnation, long start, Map<String, Integer> typeNumbers) {
        this(number, incarnation, start, typeNumbers, Set.of());
    }
}
