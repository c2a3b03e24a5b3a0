package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.fixtures.Promise;
import io.kay.internal.extension.CallRecorder;
import io.kay.internal.extension.EventSink;
import io.kay.internal.extension.Publisher;
import io.kay.internal.transaction.OneRunTest.Diary;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;
import io.kay.transaction.Unique;

@Promise(page = "docs/unique-values.md", value = "A first use that is refused or only reads leaves no instance")
class FirstUseTest {

    @ActorType
    public static class Guest {

        private World world;
        @Key private int number;
        @Unique private @Nullable String mail;
        private List<String> tags = new ArrayList<>(List.of("new"));

        public List<String> register(String address) {
            mail = address;
            tags.add("registered");
            return tags;
        }

        public void registerOnce(@RequestId String request, String address) {
            mail = address;
        }

        public void order(int cents) {
            world.of(Tab.class, number).charge(cents);
        }
    }

    @ActorType
    @OnFailure(FailurePolicy.UNDO)
    public static class Tab {

        @Key private int number;
        private int total;

        public int charge(int cents) {
            if (cents < 0) {
                throw new RefusedException("Negative");
            }
            total += cents;
            return total;
        }

        public int total() {
            return total;
        }
    }

    @ActorType
    @OnFailure(FailurePolicy.UNDO)
    public static class Member {

        private World world;
        @Key private int number;
        private Id<Member> id;
        private int points = 7;
        private List<String> badges = new ArrayList<>(List.of("new"));

        public int points() {
            return points;
        }

        public List<String> badges() {
            return badges;
        }

        public int spend(int most) {
            int spent = Math.min(most, points);
            points -= spent;
            return spent;
        }

        public int pointsOf(int other) {
            return world.of(Member.class, other).points();
        }

        public int spendFor(int other) {
            return world.of(Member.class, other).spend(1);
        }

        public int greet(int other) {
            world.send(Member.class, other, member -> member.spend(1));
            return points;
        }

        public Id<Member> id() {
            return id;
        }

        public void join() {}
    }

    private static void everywhere(ActorTestKitBuilder.Scenario scenario) {
        ActorTestKit.of(Guest.class, Tab.class, Member.class).commits().seeds(1, scenario);
        ActorTestKit.of(Guest.class, Tab.class, Member.class).machines(3).seeds(2, scenario);
    }

    @Test
    void aFirstUseThatOnlyReadsAnswersAndLeavesNoInstance() {
        everywhere(kay -> {
            Actors<Member> members = kay.actors(Member.class);

            for (Supplier<Object> way : List.<Supplier<Object>>of(() -> members.of(1).points(),
                    () -> members.of(2).badges().size() + 6, () -> members.of(3).spend(0) + 7,
                    () -> members.of(4).pointsOf(5))) {
                assertThat(way.get()).isEqualTo(7);
                assertThat(kay.transactions().get(way::get)).isEqualTo(7);
                assertThat(kay.transactions().read(way::get)).isEqualTo(7);
                assertThat(Query.from(members).count().join()).isZero();
            }
            assertThat(kay.transactions().get(() -> members.of(1).points() + members.of(1).spend(2))).isEqualTo(9);
            assertThat(members.of(1).points()).isEqualTo(5);
            assertThat(Query.from(members).count().join()).isOne();
        });
    }

    @Test
    void aFirstUseThatChangesSendsGivesItsIdOrIsVoidLeavesItsInstance() {
        everywhere(kay -> {
            Actors<Member> members = kay.actors(Member.class);
            int number = 0;

            for (Consumer<Member> way : List.<Consumer<Member>>of(Member::join, Member::id, member -> member.spend(1),
                    member -> member.greet(0), member -> member.spendFor(0))) {
                way.accept(members.of(++number));
                assertThat(members.find(number).join()).as("member %d", number).isPresent();
                Member inTransaction = members.of(++number);
                kay.transactions().run(() -> way.accept(inTransaction));
                assertThat(members.find(number).join()).as("member %d", number).isPresent();
            }
        });
    }

    @Test
    void aRefusedFirstUseLeavesNoInstanceAndALaterOneRemovesNone() {
        everywhere(kay -> {
            Actors<Guest> guests = kay.actors(Guest.class);
            Actors<Tab> tabs = kay.actors(Tab.class);
            assertThat(guests.of(0).register("a")).containsExactly("new", "registered");
            tabs.of(0).charge(1);

            for (Runnable way : List.<Runnable>of(() -> tabs.of(1).charge(-1), () -> guests.of(1).register("a"),
                    () -> guests.of(2).order(-1), () -> guests.of(3).registerOnce("r", "a"),
                    () -> tabs.of(0).charge(-1), () -> guests.of(0).order(-1))) {
                assertThatThrownBy(() -> kay.transactions().run(way)).isInstanceOf(RefusedException.class);
                assertThatThrownBy(way::run).isInstanceOf(RefusedException.class);
                assertThat(Query.from(guests).count().join()).isOne();
                assertThat(Query.from(tabs).count().join()).isOne();
            }

            guests.of(0).register("b");
            assertThatThrownBy(() -> guests.of(3).registerOnce("r", "a")).as("the request keeps its refusal")
                    .isInstanceOf(RefusedException.class);
            assertThat(guests.find(3).join()).isEmpty();
        });
    }

    @Test
    void whatFollowsAFirstUseThatWaitsFindsItsInstance() {
        everywhere(kay -> {
            Actors<Guest> guests = kay.actors(Guest.class);
            IntStream.range(0, 8).forEach(number -> guests.send(number, guest -> guest.order(1)));
            guests.send(guests.all(), guest -> guest.order(10));
            kay.run();

            assertThat(IntStream.range(0, 8).map(number -> kay.actors(Tab.class).of(number).charge(0)))
                    .containsOnly(11);
        });
    }

    @Test
    void aHistoryHasTheBirthFirstAndNothingOfAFirstUseThatLeavesNoInstance() {
        AtomicReference<Id<Diary>> diary = new AtomicReference<>();
        EventSink history = new EventSink() {
            @Override
            public Set<Class<?>> publishers() {
                return Set.of();
            }

            @Override
            public void accept(Object event, Publisher from) {}

            @Override
            public Optional<CallRecorder> recorderOf(Class<?> type) {
                return type != Guest.class && type != Tab.class ? Optional.empty()
                        : Optional.of((call, world) -> {
                            String name = call.message().getClass().getSimpleName();
                            if (!name.equals("Total")) { // a history has no calls that only read
                                world.send(Diary.class, diary.get(), each -> each.note(name));
                            }
                        });
            }
        };
        try (ActorSystem system = new ActorSystemBuilder().actorType(Guest.class)
                .actorType(Tab.class)
                .actorType(Diary.class)
                .launcher(it -> it.events(history))
                .failurePolicy(FailurePolicy.UNDO)
                .workers(2)
                .askTimeout(Duration.ofMinutes(1))
                .start()) {
            diary.set(system.actors(Diary.class).create(Diary::open));
            Actors<Guest> guests = system.actors(Guest.class);
            Actors<Tab> tabs = system.actors(Tab.class);

            guests.of(1).register("a");
            assertThatThrownBy(() -> guests.of(2).register("a")).isInstanceOf(RefusedException.class);
            assertThatThrownBy(() -> tabs.of(1).charge(-1)).isInstanceOf(RefusedException.class);
            tabs.of(4).total();
            tabs.of(2).charge(1);
            tabs.send(3, tab -> tab.charge(-1)); // it is parked with its birth
            tabs.of(3).charge(1);

            assertThat(system.actors(Diary.class).of(diary.get()).read()).containsExactly("Open", "Register", "Open",
                    "Charge", "Open", "Charge");
        }
    }
}
