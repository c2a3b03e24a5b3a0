package io.kay.demo.city;

import java.util.List;

import io.kay.Id;

/**
 * How a district is, between two ticks of its machine.
 *
 * @param number that of the count, or 0 if there was none; those of the same count fit together
 * @param district its number, from 0 in the west
 * @param machine name of the machine that owns it
 * @param page address of the machine's own page; empty until there is one
 * @param gate the {@link District} of that machine
 * @param session a number of its own for each start of the machine without a stored state
 * @param users cars and buses alive
 * @param usersOnRoads that its roads have counted
 * @param ticksPerSecond in the last second
 * @param paused whether a panic pauses it, so that it cannot count
 * @param links to the other machines
 */
public record Report(long number, int district, String machine, String page, Id<District> gate, long session,
        long users,
        long usersOnRoads, District.Books books, double ticksPerSecond, boolean paused, List<Link> links) {

    /**
     * The link to another machine.
     *
     * @param connected whether messages can pass now
     * @param roundTripMicros microseconds to the other machine and back
     * @param bytesSent so far
     */
    public record Link(String machine, boolean connected, long roundTripMicros, long bytesSent) {}

    /** How many users left for another district, or came from there. */
    District.Exchange exchange(Report other) {
        return books.exchanges()
                .stream()
                .filter(exchange -> exchange.session() == other.session)
                .findFirst()
                .orElse(new District.Exchange(other.session, 0, 0));
    }
}
