package io.kay.internal.emit;

import io.kay.internal.message.Envelope;
import io.kay.internal.route.OtherDomains;

/**
 * The numbers of subscriptions. A first call is an ordinary ask that has such a number, so it needs no message of its own,
 * and its partition knows at which point among the emitted values it has run. No other ask has a negative number.
 *
 * <pre>
 * 1 | feed: 35 | counter: 28
 * </pre>
 */
public final class SubscriptionNumbers {

    private static final int COUNTER_BITS = 28;

    /** How many subscriptions a feed can number. */
    public static final int PER_FEED = 1 << COUNTER_BITS;

    private SubscriptionNumbers() {}

    /** The number of a feed, made of random bits. It is also that of its first subscription. */
    public static long feed(long random) {
        return feedOf(random | Long.MIN_VALUE);
    }

    public static long feedOf(long subscription) {
        return subscription & -PER_FEED;
    }

    /** Whether an ask begins a subscription. A page chooses its numbers itself, so they mean nothing. */
    public static boolean isOfSubscription(int asker, long number) {
        return number < 0 && (asker == Envelope.ASKED_FROM_OUTSIDE || (Envelope.isAway(asker)
                && !OtherDomains.isGuest(Envelope.domain(asker))
                && Envelope.home(asker) == Envelope.ASKED_FROM_OUTSIDE));
    }

    /** The number as handlers and the inspector see it. */
    public static long shown(long subscription) {
        return subscription & Long.MAX_VALUE;
    }
}
