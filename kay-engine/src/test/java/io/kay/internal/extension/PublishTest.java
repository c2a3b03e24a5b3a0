package io.kay.internal.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.extension.Source.Ask;
import io.kay.internal.extension.Source.Change;
import io.kay.internal.extension.Source.Open;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** However a call ends, it publishes exactly if its change stays. An event is the name and version of its instance. */
class PublishTest {

    private static final Open A = new Open("a");
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final Sink sink = new Sink();
    private ActorTestKit kay = kit(_ -> {}).inOrder().allowFailures();

    private ActorTestKitBuilder kit(Consumer<ActorSystemBuilder> settings) {
        return ActorTestKit.of(Source.class, Source.Keyless.class, Sink.Log.class)
                .dependency(Sink.class, sink)
                .failurePolicy(FailurePolicy.UNDO)
                .settings(builder -> settings.accept(builder.launcher(it -> it.events(sink))));
    }

    private void restartWith(ActorTestKitBuilder kit) {
        kay.close();
        kay = kit.inOrder().allowFailures();
    }

    @AfterEach
    void stop() {
        kay.close();
    }

    /** Both what the sink has sent, and what the test kit lists. */
    private void assertPublished(String... events) {
        assertThat(kay.published(Sink.Event.class)).extracting(Sink.Event::text).containsExactlyInAnyOrder(events);
        assertThat(kay.ask(Sink.LOG, new Sink.Log.Read())).containsExactlyInAnyOrder(events);
    }

    private void assertVersion(String name, int version) {
        assertThat(kay.state(new KeyAddress<>(Source.class, name))).containsEntry("version", version);
    }

    @Test
    void aCallThatReturnsPublishesInItsOrder() {
        kay.send(A, new Change());
        kay.ask(A, new Ask());

        assertPublished("a1", "a2", "a3");
        assertThat(kay.ask(Sink.LOG, new Sink.Log.Read())).isSorted();
        assertVersion("a", 3);
    }

    @Test
    void aDeathPublishesUnlessItFails() {
        sink.failOnce("a2");
        kay.send(A, new Source.Close());
        assertPublished("a1");
        assertVersion("a", 1);

        kay.advance(RETRY);
        assertPublished("a1", "a2");
        assertThat(kay.count(Source.class)).isZero();
    }

    @Test
    void aRefusalPublishesNothing() {
        sink.endOnce("a2", () -> {
            throw new RefusedException("no");
        });

        assertThatThrownBy(() -> kay.ask(A, new Ask())).isInstanceOf(RefusedException.class);
        assertPublished("a1");
        assertVersion("a", 1);
    }

    @Test
    void aQuestionThatThrowsPublishesNothing() {
        sink.failOnce("a2");

        assertThatThrownBy(() -> kay.ask(A, new Ask())).isInstanceOf(HandlerFailedException.class);
        assertPublished("a1");
        assertVersion("a", 1);
    }

    @Test
    void anAnswerThatCannotBeEncodedPublishesNothing() {
        sink.endOnce("a2", () -> Arrays.asList("a", null));

        assertThatThrownBy(() -> kay.ask(A, new Ask())).isInstanceOf(HandlerFailedException.class);
        assertPublished("a1");
        assertVersion("a", 1);
    }

    @Test
    void aParkedMessagePublishesWhenItsRetrySucceedsAndItsNeighboursAtOnce() {
        Id<Source> a = kay.findOrSpawn(A);
        sink.failOnce("a3");
        Stream.generate(Change::new).limit(3).forEach(change -> kay.send(a, change));
        assertPublished("a1", "a2", "a3");
        assertThat(kay.parked()).hasSize(1);

        kay.retryParked(_ -> true);
        assertPublished("a1", "a2", "a3", "a4");
        assertVersion("a", 4);
    }

    @Test
    void aHeldInstancePublishesOnceWhenItGoesOn() {
        restartWith(kit(builder -> builder.keepOrder("Source", true)));
        kay.allowPanics();
        sink.failOnce("a2");
        kay.send(A, new Change());
        kay.send(A, new Change());
        assertPublished("a1");
        assertThat(kay.panics()).hasSize(1);

        kay.advance(RETRY);
        assertPublished("a1", "a2", "a3");
        assertVersion("a", 3);
    }

    @Test
    void aHeldMessageThatIsDroppedPublishesNothing() {
        restartWith(kit(builder -> builder.keepOrder("Source", true)));
        sink.failOnce("a2");
        kay.allowPanics().send(A, new Change());
        kay.run();

        assertThat(kay.rollBackAndDrop()).isOne();
        kay.advance(RETRY);
        assertPublished("a1");
        assertVersion("a", 1);
    }

    @Test
    void anAwaitedBirthThatFailsPublishesNothing() {
        sink.failOnce("a1");

        assertThatThrownBy(() -> kay.findOrSpawn(A)).isInstanceOf(HandlerFailedException.class);
        assertPublished();
        assertThat(kay.count(Source.class)).isZero();
    }

    @Test
    void otherBirthsThatFailPublishWhenTheirRetrySucceeds() {
        sink.failOnce("a1");
        sink.failOnce("keyless");
        kay.allowPanics().send(A, new Change());
        kay.spawn(new Source.Keyless.Begin());
        assertPublished();

        kay.advance(RETRY);
        assertPublished("a1", "a2", "keyless");
        assertVersion("a", 2);
    }

    @Test
    void anAlarmPublishesWhenItSucceeds() {
        sink.failOnce("a2");
        kay.send(A, new Source.Wind());
        kay.send(new Open("b"), new Source.Wind());
        kay.advance(Duration.ofMillis(500));
        assertPublished("a1", "b1", "b2");
        assertVersion("a", 1);

        kay.advance(RETRY);
        assertPublished("a1", "a2", "b1", "b2");
        assertVersion("a", 2);
    }

    @Test
    void aBroadcastPublishesForTheRowsThatSucceed() {
        Stream.of("a", "b", "c", "d").forEach(name -> kay.findOrSpawn(new Open(name)));
        sink.failOnce("b2");
        sink.failOnce("d2");
        kay.send(kay.system().all(Source.class), new Change());
        assertPublished("a1", "b1", "c1", "d1", "a2", "c2");
        assertVersion("b", 1);
        assertVersion("c", 2);

        kay.advance(RETRY);
        assertPublished("a1", "b1", "c1", "d1", "a2", "b2", "c2", "d2");
    }

    @Test
    void theIdentityOfAKeyOutlastsItsInstanceAndARestart() {
        restartWith(kit(_ -> {}).commits());
        kay.send(A, new Source.Close());
        kay.ask(A, new Ask());
        kay.crash();
        kay.ask(A, new Ask());

        assertThat(sink.calls).hasSize(5).extracting(Publisher::type).containsOnly(Source.class);
        assertThat(sink.calls.getFirst().id()).isNotEqualTo(sink.calls.getLast().id());
        // Waiting events are stored by this number, so it must be the same in every version and process.
        assertThat(sink.calls).extracting(Publisher::identity).containsOnly(7419302452359162727L);

        kay.findOrSpawn(new Open("b"));
        assertThat(sink.calls.getLast().identity()).isNotEqualTo(sink.calls.getFirst().identity());
    }

    @Test
    void theIdentityOfAnInstanceWithoutAKeyIsItsId() {
        Id<Source.Keyless> id = kay.trySpawn(new Source.Keyless.Begin());

        assertThat(sink.calls).singleElement().returns(id, Publisher::id).returns(id.bits(), Publisher::identity);
    }

    private ActorSystemBuilder sources() {
        return new ActorSystemBuilder().actorType(ActorTypeDefinitions.of(Source.class), new Dependencies() {
            @Override
            public <T> T get(int index, Class<T> type) {
                return type.cast(sink);
            }
        });
    }

    @Test
    void aRealSystemWithoutCommitsDoesNotStart() {
        assertThatIllegalArgumentException()
                .isThrownBy(sources().failurePolicy(FailurePolicy.UNDO).launcher(it -> it.events(sink))::start)
                .withMessageContainingAll("Publishing events needs commits", "kay.commits.enabled=true");
    }

    @Test
    void aPublisherWithThePolicyPanicDoesNotStart() {
        assertThatIllegalArgumentException()
                .isThrownBy(kit(builder -> builder.failurePolicy("Source", FailurePolicy.PANIC))::inOrder)
                .withMessageContainingAll("Source publishes events, but has the failure policy panic",
                        "@OnFailure(FailurePolicy.UNDO)");
    }

    @Test
    void aTypeThatDeclaresNoEventsAndDoesNotUndoCannotPublish() {
        restartWith(ActorTestKit.of(Source.class).failurePolicy(FailurePolicy.PANIC).dependency(Sink.class, sink));
        kay.send(A, new Change());

        assertThatThrownBy(kay::run)
                .hasMessageContaining("Source publishes Event, which needs the failure policy undo");
    }

    @Test
    void aSystemWithoutASinkNamesTheDependency() {
        Simulation simulation = Simulation.inOrder();
        kay.close();
        kay = new ActorTestKit(simulation.drive(sources()).start(), simulation, "in order", "inOrder()");
        kay.send(A, new Change());

        assertThatThrownBy(kay::run).hasMessageContaining("Add the dependency io.kay:kay-events");
    }
}
