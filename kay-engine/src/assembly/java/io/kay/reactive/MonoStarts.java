package io.kay.reactive;

import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** When and where the operation behind a {@link Mono} begins. */
final class MonoStarts {

    private MonoStarts() {}

    /** Not before the subscriber wants its result. */
    static <T> Mono<T> onDemand(Mono<T> mono) {
        return Mono.just(mono)
                .hide() // else Reactor asks at the subscription
                .flatMap(demanded -> demanded);
    }

    /** On a thread that may block. */
    static <T> Mono<T> mayWait(Mono<T> mono) {
        return Mono.defer(
                () -> Schedulers.isInNonBlockingThread() ? mono.subscribeOn(Schedulers.boundedElastic()) : mono);
    }
}
