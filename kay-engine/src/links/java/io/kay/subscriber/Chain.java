package io.kay.subscriber;

import java.util.LinkedHashSet;
import java.util.Set;

/** The subscribers that one instance has in this process, and the end of the {@link Item}s that they share. */
final class Chain {

    /** Under the lock of its feed. */
    final Set<Subscription<?>> subscriptions = new LinkedHashSet<>(2);

    /** The empty item. Volatile: written under the lock of its feed, and read by those who measure backlogs. */
    volatile Item last = new Item();
}
