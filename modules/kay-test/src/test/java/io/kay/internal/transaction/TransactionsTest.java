package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.Panic;
import io.kay.RefusedException;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.reply.Throttled;
import io.kay.link.DomainIdentity;
import io.kay.plain.Calls;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;
import io.kay.transaction.Missing;
import io.kay.transaction.Transactions;

/** The rules that {@link TransactionRunsTest} does not come across, as users meet them. */
class TransactionsTest {

    /** Calls only through another class, which catches everything. */
    @ActorType
    public static class Stranger {

        private World world;
        @Key private long number;
        private int visits;

        public int visit() {
            Helper.tip(world);
            return ++visits;
        }

        public int visits() {
            return visits;
        }
    }

    private static final class Helper {

        static void tip(World world) {
            try {
                world.of(Purse.class, "tips").book(1 + (world.newUuid().hashCode() & 0xFFFF));
            } catch (Throwable _) {
                // as careless code does
            }
        }
    }

    private static ActorTestKitBuilder kit() {
        return ActorTestKit.of(Purse.class, Person.class, Stranger.class).failurePolicy(FailurePolicy.UNDO);
    }

    private static void everywhere(ActorTestKitBuilder.Scenario scenario) {
        kit().seeds(3, scenario);
        kit().machines(3).seeds(3, scenario);
    }

    private static Purse purse(ActorTestKit kay, String owner) {
        return kay.actors(Purse.class).of(owner);
    }

    private static void assertRefused(Runnable call, Record reason) {
        assertThatThrownBy(call::run).isInstanceOfSatisfying(RefusedException.class,
                refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    @Test
    void aRefusalOfTheCalleeUndoesTheCallerAndReachesTheAsker() {
        everywhere(kay -> {
            purse(kay, "ann").book(10);

            assertThat(purse(kay, "ann").give("bob", 4)).isEqualTo(4);
            assertRefused(() -> purse(kay, "ann").give("bob", -7), new Purse.TooLittle(3));
            assertRefused(() -> purse(kay, "ann").give("eve", -1), new Purse.TooLittle(1));

            assertThat(purse(kay, "ann").bookings()).containsExactly(10L, -4L);
            assertThat(kay.actors(Purse.class).find("eve").join()).isEmpty();
        });
    }

    @Test
    void aMissingCalleeIsARefusalThatTheRequestIdRemembers() {
        everywhere(kay -> {
            purse(kay, "ann").book(10);
            for (int i = 0; i < 2; i++) {
                assertThatThrownBy(() -> purse(kay, "ann").giveOnce("a", "bob", 1))
                        .isInstanceOfSatisfying(RefusedException.class,
                                refused -> assertThat(refused.reason()).isInstanceOf(Missing.class))
                        .hasMessageContaining("No Purse has the key");
                assertThat(purse(kay, "bob").cents()).isZero();
            }
        });
    }

    @Test
    void aDeathThatCallsIsRepeatedWithoutEffect() {
        everywhere(kay -> {
            purse(kay, "ann").book(10);

            assertThat(purse(kay, "ann").close("a", "bob")).isEqualTo(Fate.DIE);
            assertThat(purse(kay, "ann").close("a", "bob")).isEqualTo(Fate.DIE);
            assertThat(kay.transactions().get(() -> purse(kay, "bob").close("b", "eve"))).isEqualTo(Fate.DIE);

            assertThat(purse(kay, "eve").bookings()).containsExactly(10L);
            assertThat(Query.from(kay.actors(Purse.class)).count().join()).isOne();
        });
    }

    @Test
    void eachMistakeIsNamedAndChangesNothing() {
        kit().seeds(1, kay -> {
            Purse ann = purse(kay.allowFailures(), "ann");
            Transactions transactions = kay.transactions();
            ann.book(10);

            assertThatThrownBy(() -> ann.give("ann", 1)).hasStackTraceContaining("has come back to the Purse");
            assertThatThrownBy(() -> ann.giveByChance("bob")).hasStackTraceContaining("something else each time");
            assertThatThrownBy(() -> ann.giveEach(Collections.nCopies(257, "bob")))
                    .hasStackTraceContaining("at most 256 calls");
            assertThatThrownBy(() -> transactions.run(() -> ann.giveAndAsk("bob")))
                    .hasStackTraceContaining("cannot use ask");
            assertThatThrownBy(() -> transactions.run(ann::keepCompanion))
                    .hasStackTraceContaining("cannot use a new External");
            assertThatThrownBy(() -> transactions.read(() -> ann.book(1))).hasMessageContaining("only reads");
            assertThatThrownBy(() -> transactions.get(() -> kay.actors(Purse.class).ask("bob", Purse::cents)))
                    .hasMessageContaining("Actors.ask cannot be part");
            assertThatThrownBy(() -> ann.mailOf(kay.actors(Person.class).all()))
                    .hasStackTraceContaining("goes to one instance");

            assertThat(transactions.read(() -> purse(kay, "bob").cents())).isZero();
            assertThat(ann.bookings()).containsExactly(10L);
            assertThat(kay.count(Purse.class)).isOne();
            ann.giveEach(Collections.nCopies(256, "bob"));
            assertThat(purse(kay, "bob").cents()).isEqualTo(256);
        });
    }

    @Test
    void aClusterWithoutCommitsDoesNotStart() {
        ActorSystemBuilder builder =
                new ActorSystemBuilder().actorType(Purse.class).domain(new DomainIdentity(0, 1, 1, Map.of()));

        assertThatThrownBy(builder::build).hasMessageContaining("need commits in a cluster");
    }

    @Test
    void aRootMayAskAndItsQuestionSeesItsCalls() {
        everywhere(kay -> {
            purse(kay, "ann").book(10);
            purse(kay, "echo").giveEach(List.of());

            purse(kay, "ann").giveAndAsk("bob");
            kay.run();

            assertThat(purse(kay, "echo").bookings()).containsExactly(1L);
        });
    }

    @Test
    void aSpawnedIdIsTheSameInEachRunAndCanBeCalledAtOnce() {
        everywhere(kay -> {
            Id<Person> adopted = purse(kay, "ann").adopt("a@example.com");

            assertThat(purse(kay, "ann").mailOf(adopted)).isEqualTo("a@example.com");
            assertThat(purse(kay, "register").bookings()).containsExactly(adopted.bits());
        });
    }

    @Test
    void theNamedTimersOfACalleeFollowItsTransaction() {
        everywhere(kay -> {
            kay.transactions().run(() -> purse(kay, "ann").remind(false));
            assertRefused(() -> kay.transactions().run(() -> {
                purse(kay, "ann").remind(true);
                purse(kay, "bob").book(-1);
            }), new Purse.TooLittle(1));
            kay.advance(Duration.ofSeconds(150));
            kay.transactions().run(() -> purse(kay, "ann").remind(true));
            kay.advance(Duration.ofSeconds(150));

            assertThat(purse(kay, "ann").cents()).isEqualTo(2);
        });
    }

    @Test
    void messagesKeepTheirOrderAndQueriesSeeThem() {
        everywhere(kay -> {
            Actors<Purse> purses = kay.actors(Purse.class);
            List<Long> expected = new ArrayList<>();
            LongStream.rangeClosed(1, 20).forEach(amount -> {
                purses.send("ann", ann -> ann.book(amount));
                purses.send("ann", ann -> ann.give("to " + amount, amount));
                expected.addAll(List.of(amount, -amount));
            });

            assertThat(purses.of("ann").bookings()).isEqualTo(expected);
            assertThat(Query.from(purses).count().join()).isEqualTo(21);
        });
    }

    @Test
    void eachInstanceOfABroadcastAnAlarmOrACollectIsATransaction() {
        everywhere(kay -> {
            Actors<Purse> purses = kay.actors(Purse.class);
            IntStream.range(0, 20).forEach(number -> purse(kay, "p" + number).book(5));

            purses.send(purses.all(), Purse::payFee);
            purses.send(purses.all(), Purse::payFeeLater);
            long collected =
                    kay.collect(purses.all(), purses.question(Purse::payFee), Collectors.summingLong(paid -> paid));
            kay.advance(Duration.ofMinutes(2));

            assertThat(collected).isEqualTo(20);
            assertThat(purse(kay, "bank").cents()).isEqualTo(60);
            assertThat(purse(kay, "p7").bookings()).containsExactly(5L, -1L, -1L, -1L);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"send", "broadcast", "collect"})
    void catchingEverythingDoesNotEndTheFirstWaitOfAType(String way) {
        kit().seeds(3, kay -> {
            Actors<Stranger> strangers = kay.actors(Stranger.class);
            List<Id<Stranger>> ids = IntStream.range(0, 20)
                    .mapToObj(number -> kay.findOrSpawn(Calls.birth(Stranger.class, number)))
                    .toList();

            switch (way) {
                case "send" -> ids.forEach(id -> strangers.send(id, Stranger::visit));
                case "broadcast" -> strangers.send(strangers.all(), Stranger::visit);
                default ->
                    assertThat(kay.collect(strangers.all(), strangers.question(Stranger::visit), Collectors.counting()))
                            .isEqualTo(20);
            }

            assertThat(ids).allMatch(id -> strangers.of(id).visits() == 1);
            assertThat(purse(kay, "tips").bookings()).hasSize(20);
        });
    }

    /** Runs code while a transaction has booked 5 for Ann. Only its first attempt waits for that code. */
    private static void whileLocked(ActorTestKit kay, Runnable meanwhile) {
        purse(kay, "ann").book(10);
        AtomicBoolean first = new AtomicBoolean(true);
        kay.transactions().run(() -> {
            purse(kay, "ann").book(5);
            if (first.getAndSet(false)) {
                var _ = OpenTransaction.within(null, () -> CompletableFuture.runAsync(meanwhile, Runnable::run)).join();
            }
        });
    }

    @Test
    void queriesAndEssentialReadsPassALockButEssentialChangesWait() {
        kit().seeds(3, kay -> {
            Actors<Purse> purses = kay.actors(Purse.class);
            whileLocked(kay, () -> {
                assertThat(Query.from(purses).summary(Purse__Fields.CENTS).join().sum().longValue()).isEqualTo(10);
                assertThat(purses.of("ann").peek()).isEqualTo(10);
                CompletableFuture<Long> seized = purses.ask("ann", Purse::seize);
                kay.run();
                assertThat(seized).isNotDone();
            });

            assertThat(purses.of("ann").bookings()).containsExactly(10L, 5L, -15L);
        });
    }

    @Test
    void aTransactionThatTakesTooLongFailsWithoutEffectAndFreesItsLocks() {
        kit().seeds(1, kay -> {
            assertThatThrownBy(() -> whileLocked(kay, () -> {
                kay.advance(Duration.ofMinutes(1));
                assertThat(purse(kay, "ann").cents()).isEqualTo(10);
            })).isInstanceOfSatisfying(InboxFullException.class, late -> assertThat(late.mayTakeEffect()).isFalse())
                    .hasMessageContaining("kay.ask.timeout")
                    .hasCauseInstanceOf(Throttled.Unavailable.class);
        });
    }

    @Test
    void withoutItsCalleesDomainAQuestionFailsAndAMessageIsParked() {
        kit().machines(2).seeds(1, kay -> {
            Actors<Purse> purses = kay.allowFailures().actors(Purse.class);
            Map<Integer, String> byDomain = new HashMap<>();
            IntStream.range(0, 20)
                    .forEach(number -> byDomain.put(
                            Id.domain(kay.findOrSpawn(Calls.birth(Purse.class, "p" + number)).bits()), "p" + number));
            kay.network().cut(0, 1);

            CompletableFuture<Long> asked = purses.ask(byDomain.get(0), near -> near.give(byDomain.get(1), 0));
            purses.send(byDomain.get(0), near -> near.give(byDomain.get(1), 0));
            kay.advance(Duration.ofMinutes(10));
            kay.network().heal();

            assertThat(asked.exceptionNow()).isInstanceOf(InboxFullException.class)
                    .hasMessageContaining("a call of Purse in domain 1")
                    .hasCauseInstanceOf(Throttled.Unavailable.class);
            assertThat(kay.parked()).hasSize(1);
            assertThat(purses.of(byDomain.get(0)).bookings()).isEmpty();
        });
    }

    @Test
    void aHeldMessageThatFailsAfterItsCallIsRetriedThreeTimes() {
        kit().settings(builder -> builder.keepOrder("Purse", true)).machines(3).seeds(1, kay -> {
            Actors<Purse> purses = kay.allowFailures().allowPanics().actors(Purse.class);
            purses.of("a").book(1); // on the first machine, whose panics the kit shows
            purses.send("a", root -> root.giveEach(List.of("b", "c", "d", "a"))); // the last call is a cycle
            kay.advance(Duration.ofMinutes(2));
            long afterRetries = kay.panics().getFirst().number();

            kay.advance(Duration.ofMinutes(2));

            assertThat(kay.panics()).extracting(Panic::number).containsExactly(afterRetries);
            assertThat(purses.find("b").join()).isEmpty();
        });
    }

    @Test
    void aCallOfAPausedInstanceFailsAsUnavailableAndWithoutEffect() {
        kit().settings(builder -> builder.keepOrder("Purse", true)).seeds(1, kay -> {
            Actors<Purse> purses = kay.allowFailures().allowPanics().actors(Purse.class);
            purses.of("ann").book(10);
            purses.of("bob").book(1);
            purses.send("bob", bob -> bob.book(Long.MAX_VALUE)); // overflows, which pauses an instance that keeps order
            kay.run();

            assertThatThrownBy(() -> purses.of("ann").give("bob", 4)).isInstanceOf(InboxFullException.class)
                    .hasMessageContaining("paused by a panic")
                    .hasCauseInstanceOf(Throttled.Unavailable.class);

            assertThat(purses.of("ann").bookings()).containsExactly(10L);
        });
    }

    @Test
    void aCalleeThatMeetsALimitIsNotTakenForUnavailable() {
        kit().machines(2)
                .seeds(1,
                        kay -> IntStream.range(0, 8)
                                .forEach(number -> assertThatThrownBy(
                                        () -> kay.allowFailures().actors(Purse.class).of("ann").overfill("p" + number))
                                        .isInstanceOf(InboxFullException.class)
                                        .hasMessageContaining("The backlog is full")
                                        .hasNoCause()));
    }

    @Test
    void aCallToAVersionWithoutTransactionsFailsWithoutEffect() {
        kit().machines(2).seeds(1, kay -> {
            List<String> all = IntStream.range(0, 20).mapToObj(number -> "p" + number).toList();
            IntStream.range(0, 2)
                    .forEach(number -> ((Engine) kay.machine(number).system()).endpoint()
                            .calls()
                            .connect((_, _, _, _) -> CompletableFuture.failedFuture(
                                    new DomainCallException(DomainCallException.Reason.UNSUPPORTED, "none"))));

            assertThatThrownBy(() -> purse(kay, "ann").giveEach(all)).isInstanceOf(InboxFullException.class)
                    .hasMessageContaining("another version")
                    .hasCauseInstanceOf(Throttled.Unavailable.class);

            assertThat(all).allMatch(owner -> purse(kay, owner).cents() == 0);
        });
    }

    @Test
    void opposedTransfersGiveWayAtMostOnceEach() {
        kit().seeds(5, kay -> {
            Actors<Purse> purses = kay.actors(Purse.class);
            purses.of("ann").book(1000);
            purses.of("bob").book(1000);

            for (int i = 0; i < 100; i++) {
                var _ = purses.ask("ann", ann -> ann.give("bob", 1));
                var _ = purses.ask("bob", bob -> bob.give("ann", 2));
            }
            kay.run();

            long gaveWay = ((Engine) kay.system()).domainTransactions().getFirst().restarted();
            System.out.println("200 transfers gave way " + gaveWay + " times");
            assertThat(purses.of("ann").cents()).isEqualTo(1100);
            assertThat(gaveWay).isLessThanOrEqualTo(200);
        });
    }

    @Test
    @Slow
    void aBroadcastOfMoreTransactionsThanFitOnTheHeapSurvivesAStop(@TempDir Path folder) {
        Supplier<Engine> start = () -> {
            Engine engine = new ActorSystemBuilder().actorType(Purse.class)
                    .failurePolicy(FailurePolicy.UNDO)
                    .workers(2)
                    .partitions(2)
                    .askTimeout(Duration.ofMinutes(5))
                    .snapshots(SnapshotSettings.in(folder))
                    .build();
            engine.start();
            return engine;
        };
        try (Engine system = start.get()) {
            Actors<Purse> purses = system.actors(Purse.class);
            IntStream.range(0, 50_000).forEach(number -> purses.send("p" + number, purse -> purse.book(5)));
            purses.send(purses.all(), Purse::payFee);
            await().pollInterval(Duration.ofMillis(1))
                    .until(() -> system.domainTransactions().getFirst().locked() > 0 || purses.count() > 50_000);
            assertThat(system.domainTransactions().getFirst().locked()).isLessThan(10_000);
            var _ = system.stop(Duration.ZERO);
        }
        try (Engine system = start.get()) {
            Actors<Purse> purses = system.actors(Purse.class);
            assertThat(system.collect(purses.all(), purses.question(Purse::cents),
                    Collectors.filtering(cents -> cents == 4, Collectors.counting())).join())
                    .isGreaterThanOrEqualTo(50_000);
            assertThat(purses.of("bank").cents()).isEqualTo(50_000);
        }
    }
}
