package io.kay.internal.link.guest;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.IdLimits;
import io.kay.internal.route.GuestIncarnations;
import io.kay.internal.route.OtherDomains;

/**
 * The domain numbers of guests. A number is used again when its guest is gone, but each use has another incarnation, which is
 * part of all ids of the guest. So an old id reaches no new guest, until millions of others have come and gone. Any thread.
 */
public final class GuestNumbers {

    final int before;
    private final @Nullable IdLimits limits;
    private final GuestIncarnations incarnations;
    /** By number, how many incarnations came before its next one. */
    private final int[] used = new int[OtherDomains.LAST_GUEST - OtherDomains.FIRST_GUEST + 1];
    /** How many a later process skips. */
    private int noted;
    private int unused = OtherDomains.FIRST_GUEST;
    /** Used before; the number that was given back first comes first. */
    private final Queue<Integer> free = new ArrayDeque<>();

    /** One use of a number. */
    record Use(int number, int incarnation) {}

    /**
     * The numbers of one process.
     *
     * @param limits keeps ids of this process from being given out by a later one, null if no state outlives the process
     * @param before how many incarnations earlier processes may have used
     */
    public GuestNumbers(@Nullable IdLimits limits, GuestIncarnations incarnations, int before) {
        this.limits = limits;
        this.incarnations = incarnations;
        this.before = before;
        this.noted = before;
        Arrays.fill(used, before);
    }

    /** Takes a number for a new guest, null if none is left. */
    synchronized @Nullable Use take() {
        Integer number = unused <= OtherDomains.LAST_GUEST ? Integer.valueOf(unused++) : free.poll();
        if (number == null) {
            return null;
        }
        int earlier = used[number - OtherDomains.FIRST_GUEST]++;
        if (earlier >= noted) {
            noted = earlier + 1;
            if (limits != null) {
                limits.note(GuestHost.NO_TYPE, noted, 1);
                var _ = limits.save(); // reports by itself that it cannot
            }
        }
        return new Use(number, incarnations.after(earlier));
    }

    /** Begins with a later incarnation. Before the first guest. */
    synchronized void skip(int count) {
        Arrays.fill(used, count);
    }

    /** Takes back the number of a guest that is gone. */
    synchronized void giveBack(Use use) {
        free.add(use.number);
    }
}
