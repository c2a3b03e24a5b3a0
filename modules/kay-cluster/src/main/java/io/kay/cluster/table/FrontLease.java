package io.kay.cluster.table;

import io.kay.internal.link.stream.Location;

/**
 * The last use of a front's number.
 *
 * @param start the incarnation of the machine
 * @param epoch rises whenever a machine enters with this number
 * @param incarnation rises when that is another start of a machine
 * @param endedAt the version of the table when the machine was removed; 0 while it is a member
 */
public record FrontLease(int number, String machine, long start, int epoch, int incarnation, long endedAt) {

    public boolean isHeld() {
        return endedAt == 0;
    }

    public Location location() {
        return new Location(isHeld() ? machine : "", epoch, incarnation);
    }
}
