package io.kay.world;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collector;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.guard.UserCode;
import io.kay.inbox.BlockPool;
import io.kay.lifecycle.Callbacks;
import io.kay.message.Envelope;
import io.kay.message.PageRequest;
import io.kay.reply.DomainAnswers;
import io.kay.reply.Results;
import io.kay.route.EncodedMessage;
import io.kay.route.Outbox;
import io.kay.route.Registry;
import io.kay.route.Routing;

/** Asks all instances of other domains. Any thread; each call by the owner of the outbox. */
public final class DomainQuestions {

    private final Registry registry;
    private final BlockPool blocks;
    private final DomainAnswers answers;
    private final Results results;
    private final Callbacks callbacks;

    /**
     * The questions of one system.
     *
     * @param answers gets the answers
     * @param callbacks run the collectors
     */
    public DomainQuestions(Routing routing, DomainAnswers answers, Results results, Callbacks callbacks) {
        this.registry = routing.registry();
        this.blocks = routing.blocks();
        this.answers = answers;
        this.results = results;
        this.callbacks = callbacks;
    }

    /** The lanes to the other domains that an address of many instances means. */
    int[] lanes(long to, EncodedMessage question) {
        return registry.lanesAway(to, question.type());
    }

    /**
     * Asks the instances of one other domain.
     *
     * @param lane leads to that domain
     * @param result what the answers are for: when it is done, no more are wanted
     */
    <R, C> void ask(Outbox outbox, int lane, long to, EncodedMessage question, Collector<R, C, ?> collector,
            CompletableFuture<?> result, DomainPart.Listener<C> listener) {
        outbox.put(Envelope.COLLECT, lane, Id.here(to), question,
                expect(registry.domainOf(lane), question, collector, result, listener), Envelope.COLLECTING);
    }

    private <R, C> long expect(int domain, EncodedMessage question, Collector<R, C, ?> collector,
            CompletableFuture<?> result, DomainPart.Listener<C> listener) {
        long number = answers.add(
                new DomainPart<>(domain, question.type().question(), collector, blocks, callbacks, listener));
        UserCode.whenDone(result, (_, _) -> answers.remove(number));
        return number;
    }

    /** Asks the next instances of another domain. Their cursor is one within that domain. */
    public <R> CompletableFuture<AnswerPage<R>> page(Outbox outbox, int domain, long to, EncodedMessage question,
            PageRequest request) {
        CompletableFuture<AnswerPage<R>> result = results.of("a page of answers of domain " + domain + " to "
                + question.type().codec().type().getSimpleName(), List.of());
        long number = expect(domain, question, Collectors.<R>toList(), result, new OfPage<>(results, result));
        outbox.put(Envelope.PAGE, registry.laneTo(domain, question.type()), Id.here(to), question.after(request),
                number, Envelope.COLLECTING);
        return result;
    }

    private record OfPage<R, C>(Results results,
            CompletableFuture<AnswerPage<R>> result) implements DomainPart.Listener<C> {

        @Override
        @SuppressWarnings("unchecked") // the container of a list is a list
        public void finished(@Nullable C container, CollectEnd end) {
            results.release(result,
                    new AnswerPage<>((List<R>) Objects.requireNonNull(container), end.next(), end.leftOut()), null);
        }

        @Override
        public void failed(Throwable reason) {
            results.release(result, null, reason);
        }
    }
}
