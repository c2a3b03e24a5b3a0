package io.kay.subscribing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.GateStatistics;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.subscribing.Room.Left;
import io.kay.subscribing.Room.Line;
import io.kay.subscribing.Room.News;
import io.kay.subscription.SubscriptionLostException.Reason;
import io.kay.subscription.Subscriptions;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** What reaches subscribers from each kind of handler, and the limits. In the simulator, with and without machines. */
class EmissionsTest {

    private final ActorTestKitBuilder builder = ActorTestKit.of(Room.class).failurePolicy(FailurePolicy.UNDO);

    private static Listener<Line> lines(ActorTestKit kay, String room, long demand) {
        Listener<Line> lines =
                Listener.to(Subscriptions.of(kay.system()).subscribe(kay.actors(Room.class).key(room), Line.class),
                        demand);
        kay.run();
        return lines;
    }

    private static Listener<Line> lines(ActorTestKit kay, String room) {
        return lines(kay, room, Long.MAX_VALUE);
    }

    private static List<String> texts(Listener<Line> lines) {
        return lines.values.stream().map(Line::text).toList();
    }

    @Test
    void aTransactionEmitsOnceFromItsRootAndItsCalleeOrNotAtAll() {
        builder.machines(3).seeds(3, kay -> {
            Actors<Room> rooms = kay.actors(Room.class);
            for (int i = 0; i < 4; i++) {
                String root = "root " + i;
                String callee = "callee " + i;
                Listener<Line> ofRoot = lines(kay.machine(1), root);
                Listener<Line> ofCallee = lines(kay.machine(2), callee);

                rooms.of(root).sayInBoth(callee, "kept", false);
                assertThatThrownBy(() -> rooms.of(root).sayInBoth(callee, "undone", true))
                        .isInstanceOf(RefusedException.class);
                rooms.of(root).hintIn(callee, "without a change");
                kay.transactions().run(() -> rooms.of(callee).say("in a lambda"));
                kay.run();

                assertThat(texts(ofRoot)).containsExactly("kept");
                assertThat(texts(ofCallee)).containsExactly("kept", "without a change", "in a lambda");
            }
        });
    }

    @Test
    void aTransactionThatOnlyReadsCannotEmit() {
        try (ActorTestKit kay = builder.inOrder()) {
            Room room = kay.actors(Room.class).of("a");
            room.say("one");
            assertThatThrownBy(() -> kay.transactions().read(() -> {
                room.hint("two");
                return true;
            })).hasMessageContaining("only reads");
        }
    }

    @Test
    void aBroadcastEmitsWhereItIsKeptAndSoDoesAnAlarm() {
        try (ActorTestKit kay = builder.inOrder().allowFailures()) {
            Actors<Room> rooms = kay.actors(Room.class);
            List<Listener<Line>> all =
                    IntStream.range(0, 40).mapToObj(i -> lines(kay, (i % 2 == 0 ? "yes " : "no ") + i)).toList();

            rooms.send(rooms.all(), room -> room.sayUnless("no", "to all"));
            rooms.send(rooms.all(), Room::ringSoon);
            kay.advance(Duration.ofMillis(10));
            rooms.send(rooms.all(), Room::close);
            kay.run();

            for (int i = 0; i < all.size(); i++) {
                assertThat(texts(all.get(i)))
                        .isEqualTo(i % 2 == 0 ? List.of("to all", "ring", "closed") : List.of("ring", "closed"));
                assertThat(all.get(i).completed).isTrue();
            }
        }
    }

    @Test
    void aValueCrossesOnceAndIsDecodedOnceForAllSubscribersOfAMachine() {
        builder.machines(2).seeds(1, kay -> {
            Actors<Room> rooms = kay.actors(Room.class);
            rooms.of("a").say("before");
            Id<Room> room = kay.find(rooms.key("a")).orElseThrow();
            Subscriptions other = Subscriptions.of(kay.machine(1 - Id.domain(room.bits())).system());
            List<Listener<Line>> all =
                    IntStream.range(0, 20).mapToObj(_ -> Listener.to(other.subscribe(room, Line.class))).toList();
            kay.advance(Duration.ofMinutes(1));

            rooms.of("a").say("after");
            kay.run();

            assertThat(all).allSatisfy(
                    each -> assertThat(each.values).singleElement().isSameAs(all.getFirst().values.getFirst()));
            assertThat(other.statistics().received()).isOne();
            assertThat(other.statistics().delivered()).isEqualTo(20);
        });
    }

    @Test
    void aSubscriberThatTakesNothingEndsAloneAndABurstEndsNobodyWhoKeepsUp() {
        try (ActorTestKit kay = builder.settings(settings -> settings.subscriptionLimits(10, 8)).inOrder()) {
            Room room = kay.actors(Room.class).of("a");
            Listener<Line> slow = lines(kay, "a", 1);
            Listener<Line> late = lines(kay, "a", 0);
            Listener<Line> oneByOne = lines(kay, "a", 0);
            Listener<Line> fast = lines(kay, "a");

            room.sayMany(8);
            kay.advance(Duration.ofMinutes(1));
            late.subscription().request(1000);
            kay.run();
            assertThat(slow.failure).isNull();
            room.sayMany(100);
            for (int second = 0; second < 108; second++) {
                oneByOne.subscription().request(1);
                kay.advance(Duration.ofSeconds(1));
            }

            assertThat(slow.lost()).isEqualTo(Reason.TOO_SLOW);
            assertThat(slow.values).hasSize(1);
            assertThat(late.values).hasSize(108).isEqualTo(fast.values).isEqualTo(oneByOne.values);
            assertThat(Subscriptions.of(kay.system()).statistics().lost()).containsEntry(Reason.TOO_SLOW, 1L);
        }
    }

    @Test
    void aSubscriberThatTakesLessThanIsEmittedEndsOnceItIsBeyondItsBuffer() {
        try (ActorTestKit kay = builder.settings(settings -> settings.subscriptionLimits(10, 8)).inOrder()) {
            Listener<Line> slow = lines(kay, "a", 0);

            for (int second = 0; second < 12; second++) {
                kay.actors(Room.class).of("a").sayMany(3);
                slow.subscription().request(1);
                kay.advance(Duration.ofSeconds(1));
                assertThat(second > 5 || slow.failure == null).as("open after %d s", second).isTrue();
            }

            assertThat(slow.lost()).isEqualTo(Reason.TOO_SLOW);
            assertThat(slow.failure).hasMessageContaining("kay.subscriptions.buffer");
        }
    }

    @Test
    void aProcessRefusesSubscriptionsBeyondItsLimitUntilOneEnds() {
        try (ActorTestKit kay = builder.settings(settings -> settings.subscriptionLimits(1, 8)).inOrder()) {
            Listener<Line> first = lines(kay, "a");
            assertThat(lines(kay, "a").lost()).isEqualTo(Reason.TOO_MANY);
            first.subscription().cancel();
            assertThat(lines(kay, "a").failure).isNull();
        }
    }

    @Test
    void aValueThatIsTooLargeEndsItsSubscriptionsButNotItsHandler() {
        try (ActorTestKit kay = builder.inOrder()) {
            Actors<Room> rooms = kay.actors(Room.class);
            Listener<Line> lines = lines(kay, "a");
            Listener<Left> others = Listener.to(Subscriptions.of(kay.system()).subscribe(rooms.key("a"), Left.class));

            rooms.of("a").hint("secret".repeat(200_000));
            kay.run();

            assertThat(lines.lost()).isEqualTo(Reason.UNREADABLE);
            assertThat(lines.failure).hasMessageContaining("Emit it in parts").message().doesNotContain("secret");
            assertThat(others.failure).isNull();
        }
    }

    @Test
    void aSubscriberThatCancelsBeforeItsFirstCallHasRunLeavesNoGhost() {
        builder.machines(2).seeds(3, kay -> {
            Actors<Room> rooms = kay.actors(Room.class);
            for (String name : List.of("a", "b", "c", "d")) {
                Listener.to(Subscriptions.of(kay.system())
                        .subscribe(rooms.key(name), News.class, room -> room.enter("ann", 0))).subscription().cancel();
                kay.run();
                assertThat(rooms.of(name).present()).isEmpty();
            }
            assertThat(kay.system().timers()).isEmpty();
        });
    }

    @Test
    void emittingToNobodyAsksForNoCommitAndToASubscriberForOne() {
        try (ActorTestKit kay = builder.commits().inOrder()) {
            Room room = kay.actors(Room.class).of("a");
            room.say("before");
            lines(kay, "b");
            room.hintIn("c", "creates the room");
            kay.run();
            long before = gate(kay).released();
            long commits = commits(kay);

            room.hint("unheard");
            kay.run();
            assertThat(gate(kay).released()).isEqualTo(before);
            assertThat(commits(kay)).isEqualTo(commits);

            room.say("unheard, with a change");
            kay.run();
            assertThat(commits(kay)).isEqualTo(commits + 1);

            Listener<Line> lines = lines(kay, "a");
            before = gate(kay).released();
            room.hint("heard");
            kay.run();
            assertThat(gate(kay).released()).isEqualTo(before + 1);
            assertThat(texts(lines)).containsExactly("heard");
        }
    }

    private static long commits(ActorTestKit kay) {
        return ((Engine) kay.system()).inspector().commits().orElseThrow().log().commits();
    }

    private static GateStatistics gate(ActorTestKit kay) {
        return ((Engine) kay.system()).inspector().commits().orElseThrow().gate();
    }

    @Test
    void onlyAFirstCallHasASubscription() {
        try (ActorTestKit kay = builder.inOrder().allowFailures()) {
            assertThatThrownBy(() -> kay.actors(Room.class).of("a").enter("ann", 0))
                    .hasStackTraceContaining("in a call that begins no subscription");
        }
    }

    @Test
    void anAddressOfManyIsRefused() {
        try (ActorTestKit kay = builder.inOrder()) {
            Actors<Room> rooms = kay.actors(Room.class);
            Subscriptions subscriptions = Subscriptions.of(kay.system());
            assertThatThrownBy(() -> Listener.to(subscriptions.subscribe(rooms.all(), Line.class)))
                    .hasMessageContaining("not one instance");
        }
    }
}
