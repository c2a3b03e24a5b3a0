package io.kay.sse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.codec.ServerSentEvent;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;
import reactor.test.publisher.TestPublisher;

import io.kay.NoSuchInstanceException;
import io.kay.fixtures.Promise;
import io.kay.reactive.StreamListener;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.SubscriptionLostException.Reason;

@Promise(page = "docs/out-of-kay.md", value = "No stream holds up a shutdown")
class EventStreamsTests {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final EventStreams streams = new EventStreams(Duration.ofDays(1));

    private static String text(ServerSentEvent<?> event) {
        return event.comment() != null ? "heartbeat" : event.id() + "=" + event.data();
    }

    @Test
    void eventsHaveTheIdsThatAreGivenAndEndWithTheValues() {
        StepVerifier.create(streams.of(Flux.just(1, 2, 3), n -> n == 2 ? null : n).map(EventStreamsTests::text))
                .expectNext("1=1", "null=2", "3=3")
                .expectComplete()
                .verify(PATIENCE);
    }

    @ParameterizedTest
    @ValueSource(strings = {" a", "a ", "a\nb", "a\0", "Grüße", "kay-end"})
    void anIdThatWouldNotComeBackAsItIsFailsTheStream(String id) {
        StepVerifier.create(streams.of(Flux.just(1), _ -> id))
                .expectErrorSatisfies(failure -> assertThat(failure).isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining(id.replace("\n", "\\n")))
                .verify(PATIENCE);
    }

    @Test
    void aNameKeepsItsBlankAndMustBeOneLine() {
        StepVerifier.create(streams.of(Flux.just(" a", "a\nid:7"), _ -> null, name -> name).map(ServerSentEvent::event))
                .expectNext("  a")
                .expectErrorMessage("The name of an event is \"a\\nid:7\"; give one without a line break")
                .verify(PATIENCE);
    }

    @Test
    void aFailureOvertakesNoValueOfASlowClient() {
        StepVerifier.create(streams.body(Flux.just(1).concatWith(Flux.error(new SecurityException()))), 0)
                .thenRequest(1)
                .expectNext(1)
                .expectError(SecurityException.class)
                .verify(PATIENCE);
    }

    @Test
    void aBodyGetsHeartbeatsAndIsStoppedOnlyIfKayFeedsIt() {
        EventStreams beating = new EventStreams(Duration.ofSeconds(1));

        StepVerifier.withVirtualTime(() -> beating.body(StreamListener.told(Flux.never())))
                .thenAwait(Duration.ofSeconds(1))
                .expectNext(Events.HEARTBEAT)
                .then(beating::stop)
                .expectComplete()
                .verify(PATIENCE);
        StepVerifier.withVirtualTime(() -> beating.body(Flux.never()))
                .expectSubscription()
                .expectNoEvent(Duration.ofHours(1))
                .thenCancel()
                .verify(PATIENCE);
    }

    @Test
    void aLossOfABareSubscriptionIsAStatusOnlyBeforeTheHeader() {
        Flux<String> lost = StreamListener.told(Flux.error(new SubscriptionLostException(Reason.TOO_MANY, "lost")));

        StepVerifier.create(streams.body(lost)).expectError(SubscriptionLostException.class).verify(PATIENCE);
        StepVerifier.create(streams.body(lost.startWith("a"))).expectNext("a").expectComplete().verify(PATIENCE);
    }

    @Test
    void theAbsenceOfAnotherInstanceIsNoDeath() {
        Flux<String> enriched = StreamListener.told(Flux.just("a", "b"))
                .concatMap(value -> value.equals("a") ? Flux.just(value)
                        : Flux.error(new NoSuchInstanceException("another")));

        StepVerifier.create(streams.of(enriched))
                .expectNextCount(1)
                .expectError(NoSuchInstanceException.class)
                .verify(PATIENCE);
    }

    @Test
    void heartbeatsDoNotPileUpForAClientThatReadsNothing() {
        CompletableFuture<Void> cancelled = new CompletableFuture<>();
        Flux<String> values = Flux.<String>never().doOnCancel(() -> cancelled.complete(null));

        StepVerifier.create(new EventStreams(Duration.ofMillis(1)).of(values).map(EventStreamsTests::text), 0)
                .then(() -> Flux.interval(Duration.ofMillis(1)).take(50).blockLast(PATIENCE))
                .thenRequest(3)
                .expectNext("heartbeat", "heartbeat", "heartbeat")
                .thenCancel()
                .verify(PATIENCE);

        // The thread that is delivering a heartbeat passes the cancellation on, which may be after verify has returned.
        assertThat(cancelled).succeedsWithin(PATIENCE);
    }

    @ParameterizedTest
    @EnumSource
    void aLostSubscriptionEndsTheResponseNormally(Reason reason) {
        Flux<String> lost = Flux.error(new SubscriptionLostException(reason, "lost"));

        assertThat(
                streams.of(Flux.just("a").concatWith(lost)).map(EventStreamsTests::text).collectList().block(PATIENCE))
                .containsExactly("null=a");
        assertThat(streams.of(lost).map(EventStreamsTests::text).collectList().block(PATIENCE))
                .containsExactly("heartbeat");
    }

    @Test
    void anotherFailureComesBeforeAnyEventSoThatItCanBecomeTheStatus() {
        StepVerifier.create(streams.of(Flux.error(new SecurityException())))
                .expectError(SecurityException.class)
                .verify(PATIENCE);
    }

    @Test
    void aStopEndsOpenAndLaterStreamsUntilTheNextStart() {
        TestPublisher<String> values = TestPublisher.create();

        StepVerifier.create(streams.of(values.flux()))
                .then(streams::stop)
                .expectNextCount(1)
                .expectComplete()
                .verify(PATIENCE);
        values.assertCancelled();
        StepVerifier.create(streams.of(Flux.never())).expectNextCount(1).expectComplete().verify(PATIENCE);

        streams.start();
        assertThat(streams.of(Flux.just("a")).map(EventStreamsTests::text).blockLast(PATIENCE)).isEqualTo("null=a");
    }

    @Test
    void aHeartbeatOfZeroIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> new EventStreams(Duration.ZERO))
                .withMessageContaining("PT0S");
    }
}
