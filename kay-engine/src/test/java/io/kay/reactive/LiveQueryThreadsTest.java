package io.kay.reactive;

import static io.kay.reactive.Trip__Fields.KM;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;

import io.kay.ActorSystemStoppedException;
import io.kay.Actors;
import io.kay.Id;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.query.Query;

/** Watched queries on real threads. */
@Slow
class LiveQueryThreadsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Engine engine = new ActorSystemBuilder().workers(1)
            .askTimeout(TIMEOUT)
            .actorType(Trip.class)
            .actorType(Trip.Driver.class)
            .start();
    private final Actors<Trip> trips = engine.actors(Trip.class);
    private final ReactiveActorSystem reactive = new ReactiveActorSystem(engine);
    private final Flux<Integer> kms = reactive.watchQuery(Query.from(trips), Duration.ofMillis(1))
            .summary(KM)
            .map(summary -> summary.max() == null ? 0 : summary.max());

    @AfterEach
    void close() {
        engine.close();
    }

    @Test
    void aViewerThatBlocksHoldsUpNoOther() throws Exception {
        CompletableFuture<Boolean> awake = new CompletableFuture<>();
        CompletableFuture<Integer> sleeper =
                kms.doOnNext(km -> (km == 1 ? awake : CompletableFuture.completedFuture(true)).join())
                        .filter(km -> km == 3)
                        .next()
                        .toFuture();
        try {
            StepVerifier.create(kms)
                    .expectNext(0)
                    .then(() -> trips.of(1).drive(1))
                    .expectNext(1)
                    .then(() -> trips.of(1).drive(1))
                    .expectNext(2)
                    .then(() -> trips.of(1).drive(1))
                    .expectNext(3)
                    .thenCancel()
                    .verify(TIMEOUT);
        } finally {
            awake.complete(true);
        }

        assertThat(sleeper.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isEqualTo(3);
    }

    @Test
    void viewersThatComeAndGoSeeWhatTheyHaveSentAndNeverGoBack() {
        int changes = 300;
        CompletableFuture<Boolean> ascends = kms.takeUntil(km -> km == changes)
                .buffer(2, 1)
                .all(pair -> pair.size() == 1 || pair.getFirst() < pair.getLast())
                .toFuture();

        for (int sent = 1; sent <= changes; sent++) {
            trips.send(1, trip -> trip.drive(1));
            assertThat(Flux.range(0, 3)
                    .flatMap(_ -> kms.next().subscribeOn(Schedulers.parallel()))
                    .collectList()
                    .block(TIMEOUT)).containsExactly(sent, sent, sent);
        }

        assertThat(ascends).succeedsWithin(TIMEOUT).isEqualTo(true);
    }

    /** The test kit handles each message by itself. */
    @Test
    void messagesThatAreHandledInBatchesArrive() {
        trips.of(1).drive(1);
        Id<Trip> id = trips.find(1).join().orElseThrow();

        StepVerifier.create(kms.filter(km -> km % 8 == 1))
                .expectNext(1)
                .then(() -> engine.sendAll(Collections.nCopies(8, id), to -> to,
                        _ -> trips.message(trip -> trip.drive(1))))
                .expectNext(9)
                .then(() -> engine
                        .together(() -> IntStream.range(0, 8).forEach(_ -> trips.send(1, trip -> trip.drive(1)))))
                .expectNext(17)
                .thenCancel()
                .verify(TIMEOUT);
    }

    @Test
    void theStreamFailsWhenTheSystemStops() {
        StepVerifier.create(kms)
                .expectNext(0)
                .then(engine::close)
                .expectError(ActorSystemStoppedException.class)
                .verify(TIMEOUT);

        assertThat(reactive.viewers.size()).isZero();
        StepVerifier.create(kms).expectError(ActorSystemStoppedException.class).verify(TIMEOUT);
    }
}
