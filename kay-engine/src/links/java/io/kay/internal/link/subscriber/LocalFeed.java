package io.kay.internal.link.subscriber;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.kay.internal.door.Entry;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.Policy;
import io.kay.internal.emit.FeedEvent;
import io.kay.internal.emit.Feeds;
import io.kay.internal.route.Operation;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;

/**
 * A feed of this system's own domain.
 *
 * @param from the domain of the subscribers
 */
record LocalFeed(Feeds feeds, Ingress ingress, Partitions partitions, long number, int from) implements FeedSource {

    @Override
    public CompletableFuture<List<FeedEvent>> fetch(boolean first) {
        return feeds.fetch(number, from, first);
    }

    /** It goes through the inbox, so that it follows the instance's birth, and precedes the caller's next message. */
    @Override
    public CompletableFuture<?> open(long subscription, long instance) {
        Partition partition = partitions.of(instance);
        if (partition == null) {
            feeds.missing(subscription, from);
        } else {
            ingress.publish(partition.mailbox());
            try (Entry entry = ingress.admit(Policy.ENGINE)) {
                entry.outbox()
                        .operation(partition.mailbox(), false, new Opening(partition, subscription, from, instance));
            }
        }
        return CompletableFuture.completedFuture(true);
    }

    private record Opening(Partition partition, long subscription, int from, long instance) implements Operation {

        @Override
        public void run() {
            partition.turn().emissions().openIfAlive(subscription, from, instance);
        }

        @Override
        public void abandon(Throwable reason) {
            // The stop has ended the feed.
        }

        /** A transaction that has returned may still have to install the birth. */
        @Override
        public boolean isQuery() {
            return true;
        }
    }

    @Override
    public void close(long subscription) {
        feeds.close(subscription);
    }

    @Override
    public void leave() {
        feeds.leave(number);
    }
}
