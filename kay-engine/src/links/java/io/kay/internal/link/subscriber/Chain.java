package io.kay.internal.link.subscriber;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The subscriptions that one instance has in this process, and the end of the {@link Item}s that they share.
 *
 * @param <S> a subscription
 */
final class Chain<S> {

    /** Under the lock of its feed. */
    final Set<S> subscriptions = new LinkedHashSet<>(2);

    /** The empty item. Volatile: written under the lock of its feed, and read by those who measure backlogs. */
    volatile Item last = new Item();
}
