package io.kay.internal.link.subscriber;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.kay.internal.emit.FeedEvent;

/** One feed of a domain, in this system or behind a link. Any thread; no method blocks. */
interface FeedSource {

    /**
     * As {@link io.kay.internal.emit.Feeds#fetch}. It completes on a thread for callbacks, and reports a failure as an
     * event.
     */
    CompletableFuture<List<FeedEvent>> fetch(boolean first);

    /** Begins a subscription without a first call. An event tells the outcome. */
    CompletableFuture<?> open(long subscription, long instance);

    void close(long subscription);

    /** Ends the feed with all its subscriptions. */
    void leave();
}
