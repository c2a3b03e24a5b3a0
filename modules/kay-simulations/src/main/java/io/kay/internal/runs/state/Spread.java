package io.kay.internal.runs.state;

import java.util.List;

/** Deals new instances out to domains in stripes, so that neighbours by index share a domain. */
final class Spread {

    /** A domain is ahead of the others by at most one stripe, which is at most this part of what each has. */
    private static final int PART = 32;

    private final List<Integer> domains;
    private final int count;
    private int dealt;
    private int turn = -1;
    private int left;
    private int stripe;

    /** @param count how many instances will come, or {@link Population#UNKNOWN} */
    Spread(List<Integer> domains, int count) {
        this.domains = domains;
        this.count = count;
    }

    /** The domain of the next instance. */
    int next() {
        if (count != Population.UNKNOWN) {
            return domains.get((int) ((long) dealt++ * domains.size() / count));
        }
        if (left == 0) {
            turn = (turn + 1) % domains.size();
            stripe = turn == 0 ? Math.max(1, dealt / domains.size() / PART) : stripe;
            left = stripe;
        }
        left--;
        dealt++;
        return domains.get(turn);
    }
}
