package io.kay.internal.link.subscriber;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.emit.FeedEvent;
import io.kay.internal.emit.Feeds;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.link.subscriber.FeedProtocol.Request;
import io.kay.internal.link.subscriber.FeedProtocol.Step;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.SubscriptionLostException.Reason;

/** A feed of another domain. It uses calls, which no commit stores, and which fail when a link breaks. */
final class RemoteFeed implements FeedSource {

    /** Includes the wait for a domain that moves. */
    static final Duration TIMEOUT = Feeds.HEARTBEAT.multipliedBy(4);

    private static final byte[] NOTHING = {};

    private final DomainCalls calls;
    private final Callbacks callbacks;
    private final int domain;
    private final long number;
    private final int from;

    /** The subscriptions whose closing has failed. The next fetch closes them, or it fails and the whole feed ends. */
    private final Queue<Long> unclosed = new ConcurrentLinkedQueue<>();

    RemoteFeed(DomainCalls calls, Callbacks callbacks, int domain, long number, int from) {
        this.calls = calls;
        this.callbacks = callbacks;
        this.domain = domain;
        this.number = number;
        this.from = from;
    }

    /** Carries out a request on the feed that it names. */
    static CompletableFuture<byte[]> serve(Request request, FeedSource feed) {
        if (request.step() == Step.OPEN) {
            return feed.open(request.numbers()[0], request.numbers()[1]).thenApply(_ -> NOTHING);
        }
        LongStream.of(request.numbers()).forEach(feed::close);
        if (request.step() == Step.LEAVE) {
            feed.leave();
        }
        return request.step() == Step.LEAVE || request.step() == Step.CLOSE ? CompletableFuture.completedFuture(NOTHING)
                : feed.fetch(request.step() == Step.FIRST_FETCH).thenApply(FeedProtocol::write);
    }

    private CompletableFuture<byte[]> call(Step step, long... numbers) {
        return calls.callBriefly(domain, FeedProtocol.SERVICE, new Request(step, number, from, numbers).bytes(),
                TIMEOUT);
    }

    @Override
    public CompletableFuture<List<FeedEvent>> fetch(boolean first) {
        LongStream.Builder closing = LongStream.builder();
        for (Long subscription; (subscription = unclosed.poll()) != null;) {
            closing.add(subscription);
        }
        CompletableFuture<List<FeedEvent>> events = new CompletableFuture<>();
        UserCode.whenDone(call(first ? Step.FIRST_FETCH : Step.FETCH, closing.build().toArray()),
                (response, failure) -> callbacks.run(() -> events.complete(read(response, failure))));
        return events;
    }

    private List<FeedEvent> read(byte @Nullable [] response, @Nullable Throwable failure) {
        try {
            return response != null ? FeedProtocol.read(response) : List.of(lost(failure));
        } catch (RuntimeException malformed) {
            return List.of(lost(malformed));
        }
    }

    private FeedEvent.Lost lost(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return new FeedEvent.Lost(Reason.INTERRUPTED, "The link to domain " + domain + " is lost"
                + (cause instanceof DomainCallException ? ": " + cause.getMessage() : ""));
    }

    @Override
    public CompletableFuture<?> open(long subscription, long instance) {
        return call(Step.OPEN, subscription, instance).exceptionally(failure -> {
            FeedEvent.Lost lost = lost(failure);
            throw new SubscriptionLostException(lost.reason(), lost.message());
        });
    }

    @Override
    public void close(long subscription) {
        UserCode.whenDone(call(Step.CLOSE, subscription), (_, failure) -> {
            if (failure != null) {
                unclosed.add(subscription);
            }
        });
    }

    /** If this call fails, the domain ends the feed for lack of fetches. */
    @Override
    public void leave() {
        var _ = call(Step.LEAVE);
    }
}
