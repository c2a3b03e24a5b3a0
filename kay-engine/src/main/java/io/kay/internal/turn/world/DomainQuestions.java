package io.kay.internal.turn.world;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collector;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.AskTimeoutException;
import io.kay.Id;
import io.kay.internal.guard.UserCode;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.PageRequest;
import io.kay.internal.reply.DomainAnswers;
import io.kay.internal.reply.Results;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;
import io.kay.internal.timer.Timers;

/** Asks all instances of other domains. Any thread; each call by the owner of the outbox. */
public final class DomainQuestions {

    /** A question to all has no timeout, as it may take long. But a domain that answers nothing for so long is given up. */
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private final Registry registry;
    private final BlockPool blocks;
    private final DomainAnswers answers;
    private final Results results;
    private final Callbacks callbacks;
    private final Timers timers;
    private final TimeSource time;
    private final Duration patience;

    /**
     * The questions of one system.
     *
     * @param answers gets the answers
     * @param callbacks run the collectors
     * @param timeout of a question to one instance
     */
    public DomainQuestions(Routing routing, DomainAnswers answers, Results results, Callbacks callbacks, Timers timers,
            TimeSource time, Duration timeout) {
        this.registry = routing.registry();
        this.blocks = routing.blocks();
        this.answers = answers;
        this.results = results;
        this.callbacks = callbacks;
        this.timers = timers;
        this.time = time;
        this.patience = timeout.compareTo(SILENCE) > 0 ? timeout : SILENCE;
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
        var part = new DomainPart<>(domain, question.type().question(), collector, blocks, callbacks, listener);
        long number = answers.add(part);
        UserCode.whenDone(result, (_, _) -> answers.remove(number));
        failIfSilent(part, question.type().codec().type(), result);
        return number;
    }

    private void failIfSilent(DomainPart<?, ?> part, Class<?> question, CompletableFuture<?> result) {
        Future<?> check = timers.cancellable(patience, () -> {
            if (part.isSilent() && time.timesOut()) {
                part.failed(new AskTimeoutException("Domain " + part.domain() + " has sent no answer to "
                        + question.getSimpleName() + " for " + patience + ". Check that its machine runs and can be"
                        + " reached; if it is only slow, raise kay.ask.timeout above that time"));
            } else if (!result.isDone()) {
                failIfSilent(part, question, result);
            }
        });
        UserCode.whenDone(result, (_, _) -> check.cancel(false));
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
