package io.kay.reactive;

import static io.kay.reactive.MonoStarts.mayWait;
import static io.kay.reactive.MonoStarts.onDemand;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.kay.internal.route.WatchedQuestion;
import io.kay.reactive.SharedQuestion.Reading;

/**
 * The subscribers of {@link ReactiveActorSystem#watchAnswers}. Each keeps its own pace, by its period and its demand, and
 * gets its own copies of the answers. Only the asks are {@linkplain SharedQuestion shared}. All viewers of a query who
 * have the same period are one such subscriber. Any thread.
 */
final class AnswerWatchers {

    /** By the identity of the question, for as long as somebody watches it. */
    private final InUse<SharedQuestion> questions = new InUse<>(_ -> {});

    /**
     * The answers whose bytes differ from those before.
     *
     * @param first an ordinary ask: a new watcher must see all that its thread has sent before
     * @param period in nanoseconds
     */
    <R> Flux<R> watch(WatchedQuestion<R> question, Mono<R> first, long period) {
        return questions.using(question.identity(), SharedQuestion::new,
                shared -> new Watcher<>(question, shared, first, period).answers());
    }

    /** How many questions are watched. */
    int size() {
        return questions.size();
    }

    /** One subscription. Its steps follow each other, on changing threads. */
    private static final class Watcher<R> {

        private final WatchedQuestion<R> question;
        private final SharedQuestion shared;
        private final Mono<R> first;
        private final long period;
        private final Scheduler clock = Schedulers.parallel();
        private volatile @Nullable Reading last;
        private volatile boolean changed;

        Watcher(WatchedQuestion<R> question, SharedQuestion shared, Mono<R> first, long period) {
            this.question = question;
            this.shared = shared;
            this.first = first;
            this.period = period;
        }

        Flux<R> answers() {
            return Mono.defer(this::step)
                    .repeatWhen(steps -> steps.concatMap(_ -> Mono.delay(Duration.ofNanos(pause()), clock)));
        }

        /** Without news it is due when its answer is one period old. So watchers that began apart come to ask together. */
        private long pause() {
            return changed ? period : period - Math.clamp(now() - Objects.requireNonNull(last).nanos(), 0, period);
        }

        private Mono<R> step() {
            Reading known = last;
            if (known == null) {
                return onDemand(first.doOnSuccess(answer -> {
                    last = shared.arrived(question.encode(answer), now());
                    changed = true;
                }));
            }
            long due = now();
            return onDemand(Mono.defer(() -> next(known, due)));
        }

        /** The longer it has been without demand, the younger the answer of another watcher must be. */
        private Mono<R> next(Reading known, long due) {
            Mono<byte[]> recheck =
                    mayWait(Mono.fromFuture(() -> question.recheck(known.bytes()))).singleOptional()
                            .map(answer -> question.encode(answer.orElse(null)));
            long now = now();
            return shared.next(known, now - period + (now - due), recheck, clock)
                    .onErrorResume(failure -> apart(Mono.error(failure)))
                    .flatMap(reading -> {
                        last = reading;
                        changed = !reading.isSameAs(known);
                        return changed ? apart(Mono.fromSupplier(() -> question.decode(reading.bytes())))
                                : Mono.empty();
                    });
        }

        /** On a thread of its own, as a subscriber that blocks would else hold up all who share the ask. */
        private <T> Mono<T> apart(Mono<T> signal) {
            return Mono.<Boolean>create(sink -> question.callbacks().execute(() -> sink.success(true)))
                    .flatMap(_ -> signal);
        }

        private long now() {
            return clock.now(TimeUnit.NANOSECONDS);
        }
    }
}
