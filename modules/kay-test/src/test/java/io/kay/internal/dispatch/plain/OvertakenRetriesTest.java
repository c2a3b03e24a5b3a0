package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.kay.Actors;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.parking.ParkedMessage;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** No automatic retry of a parked message overwrites what a later call has done. */
@Slow
@Promise(page = "docs/failures.md#parked-messages",
        value = "No automatic retry of a parked message overwrites what a later call has done")
class OvertakenRetriesTest {

    /** Knows all streets but those that the test has taken away. */
    static final class Atlas {

        final Set<String> away = new HashSet<>(Set.of("Old"));

        String check(String street) {
            if (away.contains(street)) {
                throw new IllegalStateException("on purpose");
            }
            return street;
        }
    }

    @ActorType
    static class Resident {

        @SuppressWarnings("kay") // it only checks
        private final Atlas atlas;
        @Key private String name;
        private String street = "Home";
        private List<String> streets = new ArrayList<>();

        Resident(Atlas atlas) {
            this.atlas = atlas;
        }

        public void move(String to) {
            street = atlas.check(to);
        }

        public void goHome() {
            street = "Home";
        }

        public void register(@RequestId String request, String at) {
            street = at;
        }

        public void visit(String to) {
            streets.add(atlas.check(to));
        }

        public String street() {
            return street;
        }

        public List<String> visited() {
            return List.copyOf(streets);
        }
    }

    @ActorType
    static class Mover {

        private World world;
        @Key private String name;

        public void carry(String resident, String to) {
            world.of(Resident.class, resident).move(to);
        }
    }

    @ActorType
    @OnFailure(value = FailurePolicy.UNDO, retryOvertaken = true)
    static class Tourist {

        private final Atlas atlas;
        @Key private String name;
        private int letters;

        Tourist(Atlas atlas) {
            this.atlas = atlas;
        }

        public void see(String street) {
            letters += atlas.check(street).length();
        }

        public int letters() {
            return letters;
        }
    }

    private final Atlas atlas = new Atlas();
    private final ActorTestKitBuilder test = ActorTestKit.of(Resident.class, Mover.class, Tourist.class)
            .dependency(Atlas.class, atlas)
            .failurePolicy(FailurePolicy.UNDO)
            .commits();

    private static Actors<Resident> residents(ActorTestKit kay) {
        return kay.system().actors(Resident.class);
    }

    private ActorTestKit withOldStreetParked() {
        ActorTestKit kay = test.inOrder().allowFailures();
        residents(kay).of("ann").goHome();
        return parkOldStreet(kay);
    }

    private ActorTestKit parkOldStreet(ActorTestKit kay) {
        residents(kay).send("ann", ann -> ann.move("Old"));
        kay.run();
        atlas.away.clear();
        return kay;
    }

    static Stream<Named<Consumer<ActorTestKit>>> laterChanges() {
        return Stream.of(Named.of("a message", kay -> residents(kay).send("ann", ann -> ann.move("New"))),
                Named.of("a call", kay -> residents(kay).of("ann").move("New")),
                Named.of("a broadcast", kay -> residents(kay).send(residents(kay).all(), each -> each.move("New"))),
                Named.of("a transaction", kay -> kay.system().actors(Mover.class).of("max").carry("ann", "New")));
    }

    @ParameterizedTest
    @MethodSource("laterChanges")
    void aLaterChangeEndsTheRetriesAlsoAfterARestart(Consumer<ActorTestKit> change) {
        try (ActorTestKit kay = withOldStreetParked()) {
            change.accept(kay);
            kay.advance(Duration.ofSeconds(2));
            kay.crash();
            kay.advance(Duration.ofMinutes(2));

            assertThat(residents(kay).of("ann").street()).isEqualTo("New");
            assertThat(kay.parked()).singleElement().satisfies(parked -> {
                assertThat(parked.isRetriedAutomatically()).isFalse();
                assertThat(parked.nextRetry()).isEmpty();
                assertThat(parked.causeMessage()).isEqualTo("on purpose");
            });
            kay.retryParked(_ -> true);
            assertThat(residents(kay).of("ann").street()).isEqualTo("Old");
            assertThat(kay.deadLetters()).isEmpty();
        }
    }

    /** A broadcast misses her, as a parked first call leaves no instance. */
    static Stream<Named<Consumer<ActorTestKit>>> laterFirstCalls() {
        return laterChanges().filter(change -> !change.getName().equals("a broadcast"));
    }

    @ParameterizedTest
    @MethodSource("laterFirstCalls")
    void soItDoesForAParkedFirstCall(Consumer<ActorTestKit> change) {
        try (ActorTestKit kay = parkOldStreet(test.inOrder().allowFailures())) {
            change.accept(kay);
            kay.advance(Duration.ofSeconds(2));
            kay.crash();
            kay.advance(Duration.ofMinutes(2));

            assertThat(residents(kay).of("ann").street()).isEqualTo("New");
            assertThat(kay.parked()).singleElement().matches(parked -> !parked.isRetriedAutomatically());
        }
    }

    @Test
    void aLaterCallThatSetsThePresentValueAgainCountsToo() {
        try (ActorTestKit kay = withOldStreetParked()) {
            residents(kay).of("ann").goHome();
            kay.advance(Duration.ofMinutes(2));

            assertThat(residents(kay).of("ann").street()).isEqualTo("Home");
        }
    }

    @Test
    void aChangeAfterARestartCountsToo() {
        try (ActorTestKit kay = withOldStreetParked()) {
            kay.crash();
            residents(kay).of("ann").move("New");
            kay.advance(Duration.ofMinutes(2));

            assertThat(residents(kay).of("ann").street()).isEqualTo("New");
        }
    }

    @Test
    void readsRestartsAndOtherInstancesDoNotEndTheRetries() {
        try (ActorTestKit kay = withOldStreetParked()) {
            assertThat(residents(kay).of("ann").street()).isEqualTo("Home");
            assertThat(residents(kay).of("ann").visited()).isEmpty();
            for (int other = 0; other < 20; other++) {
                residents(kay).send("bob" + other, bob -> bob.move("New"));
            }
            kay.run();
            kay.crash();
            kay.advance(Duration.ofSeconds(2));

            assertThat(residents(kay).of("ann").street()).isEqualTo("Old");
            assertThat(kay.parked()).isEmpty();
        }
    }

    @Test
    void neitherDoesTheRepetitionOfAnEarlierRequest() {
        try (ActorTestKit kay = test.inOrder().allowFailures()) {
            residents(kay).of("ann").register("first", "High");
            residents(kay).send("ann", ann -> ann.move("Old"));
            kay.run();
            residents(kay).of("ann").register("first", "High");
            residents(kay).send("ann", ann -> ann.register("first", "High"));
            kay.run();
            atlas.away.clear();
            kay.advance(Duration.ofSeconds(2));

            assertThat(residents(kay).of("ann").street()).isEqualTo("Old");
        }
    }

    @Test
    void messagesThatFailInARowAreAllRetriedInTheirOrder() {
        try (ActorTestKit kay = test.inOrder().allowFailures()) {
            List<String> streets = List.of("Old", "High", "Old", "Low");
            atlas.away.addAll(streets);
            for (String street : streets) {
                residents(kay).send("ann", ann -> ann.visit(street));
            }
            kay.advance(Duration.ofSeconds(2));
            assertThat(kay.parked()).extracting(ParkedMessage::attempts).containsExactly(2, 2, 2, 2);
            atlas.away.clear();
            kay.advance(Duration.ofSeconds(10));

            assertThat(residents(kay).of("ann").visited()).isEqualTo(streets);
        }
    }

    @Test
    void theRetryOfALaterMessageOvertakesAnEarlierOne() {
        try (ActorTestKit kay = test.inOrder().allowFailures()) {
            atlas.away.add("New");
            residents(kay).send("ann", ann -> ann.move("Old"));
            residents(kay).send("ann", ann -> ann.move("New"));
            kay.run();
            atlas.away.remove("New");
            kay.advance(Duration.ofSeconds(2));
            atlas.away.clear();
            kay.advance(Duration.ofMinutes(2));

            assertThat(residents(kay).of("ann").street()).isEqualTo("New");
            assertThat(kay.parked()).hasSize(1);
        }
    }

    /** The start sends the retry, which races with the later message and with a second crash. */
    @Test
    void noOrderOfStepsAndCrashesLetsARetryOverwriteALaterChange() {
        test.seeds(Effort.count(5, 30), kay -> {
            kay.allowFailures();
            atlas.away.add("Old");
            residents(kay).send("ann", ann -> ann.move("Old"));
            kay.advance(Duration.ofMinutes(2));
            atlas.away.clear();
            residents(kay).send("ann", ann -> ann.move("New"));
            kay.run((int) (kay.steps() % 8));
            kay.crash();
            kay.run((int) (kay.steps() % 8));
            kay.crash();
            kay.advance(Duration.ofMinutes(2));

            assertThat(residents(kay).of("ann").street()).isEqualTo("New");
        });
    }

    @Test
    void aDroppedMessageLeavesNothingThatALaterCallWouldNotice() {
        try (ActorTestKit kay = withOldStreetParked()) {
            var _ = ((Engine) kay.system()).parked().drop(_ -> true);
            residents(kay).of("ann").move("New");
            kay.advance(Duration.ofSeconds(2));

            assertThat(kay.parked()).isEmpty();
            assertThat(kay.deadLetters()).isEmpty();
        }
    }

    @Test
    void droppingOneThatHasFailedAgainLeavesTheRetriesOfTheOthers() {
        try (ActorTestKit kay = test.inOrder().allowFailures()) {
            List<String> streets = List.of("Old", "High", "Low");
            atlas.away.addAll(streets);
            for (String street : streets) {
                residents(kay).send("ann", ann -> ann.visit(street));
            }
            kay.advance(Duration.ofSeconds(2));
            var _ = ((Engine) kay.system()).parked().drop(kay.parked().get(1).id());
            kay.run();
            atlas.away.clear();
            kay.advance(Duration.ofSeconds(10));

            assertThat(residents(kay).of("ann").visited()).containsExactly("Old", "Low");
            assertThat(kay.deadLetters()).isEmpty();
        }
    }

    @Test
    void aTypeWhoseOrderDoesNotMatterIsRetriedAllTheSame() {
        try (ActorTestKit kay = test.inOrder().allowFailures()) {
            Actors<Tourist> tourists = kay.system().actors(Tourist.class);
            tourists.send("tom", tom -> tom.see("Old"));
            tourists.of("tom").see("High");
            atlas.away.clear();
            kay.advance(Duration.ofSeconds(2));

            assertThat(tourists.of("tom").letters()).isEqualTo(7);
        }
    }
}
