package io.kay.internal.emit;

import io.kay.internal.guard.Heap;
import io.kay.subscription.SubscriptionLostException.Reason;

/** What a domain tells a process with subscribers. The events of one instance are in the order of its handlers. */
public sealed interface FeedEvent {

    /** A subscription gets all values of an instance that follow. */
    record Opened(long subscription, long instance) implements FeedEvent {}

    /** A subscription has not begun, as its instance is not alive. */
    record Missing(long subscription) implements FeedEvent {}

    /** What an instance does, as opposed to what becomes of subscriptions. */
    sealed interface OfInstance extends FeedEvent {
        long instance();
    }

    /**
     * An instance has emitted a value.
     *
     * @param text as {@link io.kay.internal.dispatch.plain.KeptValues} writes an answer
     */
    record Value(long instance, EmittedClass type, String text) implements OfInstance {}

    /** An instance has emitted a value that could not be written. The reason shows nothing of it. */
    record Unwritten(long instance, EmittedClass type, String reason) implements OfInstance {}

    record Died(long instance) implements OfInstance {}

    /** The subscriptions of this feed to an instance have ended, as there was no room for its values. */
    record Dropped(long instance) implements FeedEvent {}

    /** The feed has ended with all its subscriptions. */
    record Lost(Reason reason, String message) implements FeedEvent {}

    /** The heap that it takes, with its place in a queue. */
    default long bytes() {
        int overhead = 128;
        return this instanceof Value value ? overhead + Heap.sizeOf(value.text) : overhead;
    }
}
