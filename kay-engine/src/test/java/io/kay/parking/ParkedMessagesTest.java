package io.kay.parking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.InspectionException;
import io.kay.KeyAddress;
import io.kay.NoSuchInstanceException;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Slow;
import io.kay.parking.Purse.Balance;
import io.kay.parking.Purse.Credit;
import io.kay.parking.Purse.Open;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** What becomes of a one-way message whose handler throws under the policy undo. */
@Slow
class ParkedMessagesTest {

    private static final KeyAddress<Purse> ANN = new KeyAddress<>(Purse.class, "ann");

    private final AtomicBoolean broken = new AtomicBoolean(true);
    private final ActorTestKitBuilder test =
            ActorTestKit.of(Purse.class).dependency(AtomicBoolean.class, broken).failurePolicy(FailurePolicy.UNDO);

    private static ParkedMessage only(ActorTestKit kay) {
        assertThat(kay.parked()).hasSize(1);
        return kay.parked().getFirst();
    }

    @Test
    void itShowsTheMessageItsCauseAndTheStateBeforeAndAfter() {
        try (ActorTestKit kay = test.inOrder().allowFailures()) {
            Id<Purse> purse = kay.findOrSpawn(new Open("ann"));
            kay.send(purse, new Credit(5));
            ParkedMessage parked = only(kay);

            assertThat(parked.type()).isEqualTo("Purse");
            assertThat(parked.recipient()).contains(purse);
            assertThat(parked.message()).contains(new Credit(5));
            assertThat(parked.is(Credit.class)).isTrue();
            assertThat(parked.is(Open.class)).isFalse();
            assertThat(parked.causeClass()).isEqualTo(ArithmeticException.class.getName());
            assertThat(parked.causeMessage()).isEqualTo("on purpose");
            assertThat(parked.stackTrace()).contains("Purse.credit").doesNotContain("on purpose");
            assertThat(parked.before()).containsEntry("balance", 0L).containsEntry("name", "ann");
            assertThat(parked.after()).containsEntry("balance", 5L).containsEntry("name", "ann");
            assertThat(kay.ask(purse, new Balance())).isZero();
        }
    }

    @Test
    void itIsRetriedAfterASecondTenSecondsAndAMinuteAndThenAtEachStart() {
        try (ActorTestKit kay = test.commits().inOrder().allowFailures()) {
            kay.send(new Open("ann"), new Credit(5));
            ParkedMessage first = only(kay);
            int attempts = 1;
            for (int seconds : List.of(1, 10, 60)) {
                ParkedMessage waiting = only(kay);
                assertThat(waiting.nextRetry()).contains(waiting.lastFailure().plusSeconds(seconds));
                kay.advance(Duration.ofSeconds(seconds).minusMillis(200));
                assertThat(only(kay).attempts()).isEqualTo(attempts);
                kay.advance(Duration.ofMillis(250));
                assertThat(only(kay).attempts()).isEqualTo(++attempts);
                assertThat(only(kay).id()).isEqualTo(first.id());
            }
            kay.advance(Duration.ofHours(1));
            assertThat(only(kay).attempts()).isEqualTo(4);

            kay.crash();
            assertThat(only(kay).attempts()).isEqualTo(5);
            broken.set(false);
            kay.crash();
            assertThat(kay.parked()).isEmpty();
            assertThat(kay.ask(ANN, new Balance())).isEqualTo(5);
        }
    }

    @Test
    void aBulkRetryKeepsTheOrderOfTheFirstFailuresAndEachHasItsStackTrace() {
        try (ActorTestKit kay = test.inOrder().allowFailures()) {
            List<Long> cents = LongStream.range(0, 40).map(n -> n % 30).boxed().toList();
            for (long each : cents) {
                kay.send(new Open("ann"), new Credit(each));
                kay.advance(Duration.ofMillis(each % 3 * 700));
            }
            kay.send(ANN, new Purse.Note("stays"));
            assertThat(kay.parked()).allMatch(parked -> parked.stackTrace().contains("Purse.check"));
            broken.set(false);

            assertThat(kay.retryParked(message -> message.is(Credit.class))).isEqualTo(40);
            assertThat(only(kay).message()).contains(new Purse.Note("stays"));
            assertThat(kay.state(ANN).get("credits")).isEqualTo(cents);
        }
    }

    @Test
    void aListThatWouldFillTheHeapFailsAndAShorterOneDoesNot() {
        try (ActorTestKit kay = test.inOrder().allowFailures()) {
            kay.findOrSpawn(new Open("ann"));
            for (int i = 0; i < 70; i++) {
                kay.send(ANN, new Purse.Note(i + " ".repeat(1_000_000)));
            }
            kay.run();
            ParkedMessages parked = ((Engine) kay.system()).parked();

            var all = parked.list(100);
            var few = parked.list(3);
            kay.run();

            assertThat(all.exceptionNow()).isInstanceOf(InspectionException.class)
                    .hasMessageContainingAll("100 parked messages", "64 MiB", "smaller limit");
            assertThat(few.resultNow()).map(one -> ((Purse.Note) one.message().orElseThrow()).text().strip())
                    .containsExactly("0", "1", "2");
        }
    }

    @Test
    void noCrashLosesOrRepeatsAMessage() {
        test.commits().seeds(Effort.count(2, 6), kay -> {
            broken.set(true);
            kay.allowFailures();
            for (int round = 0; round < 12; round++) {
                kay.send(new Open("p" + round % 3), new Credit(1));
                var _ = ((Engine) kay.system()).parked().retry(_ -> true);
                kay.run(round * 2);
                kay.crash();
            }
            assertThat(kay.parked()).hasSize(12);
            broken.set(false);
            var _ = ((Engine) kay.system()).parked().retry(_ -> true);
            kay.run((int) (kay.steps() % 20));
            kay.crash();
            kay.retryParked(_ -> true);

            assertThat(kay.parked()).isEmpty();
            assertThat(kay.collect(kay.system().all(Purse.class), new Balance(), Collectors.toList()))
                    .containsExactly(4L, 4L, 4L);
        });
    }

    @Test
    void aRetryThatFindsItsRecipientDeadIsParkedAgain() {
        try (ActorTestKit kay = test.inOrder().allowFailures()) {
            Id<Purse> purse = kay.findOrSpawn(new Open("ann"));
            kay.send(purse, new Credit(5));
            kay.send(purse, new Purse.Close());
            kay.retryParked(_ -> true);

            assertThat(only(kay).causeClass()).isEqualTo(NoSuchInstanceException.class.getName());
            assertThat(kay.deadLetters()).isEmpty();
            assertThat(kay.dropParked(_ -> true)).isOne();
            assertThat(kay.parked()).isEmpty();
        }
    }

    @Test
    void aBirthIsParkedAndRetriedWithItsMessage() {
        try (ActorTestKit kay = test.inOrder().allowFailures()) {
            kay.send(new Purse.OpenRich("ann"), new Credit(5));
            kay.advance(Duration.ofSeconds(2));

            assertThat(only(kay).birth()).contains(new Purse.OpenRich("ann"));
            assertThat(only(kay).key().orElseThrow()).contains("ann");
            assertThat(only(kay).attempts()).isEqualTo(2);
            assertThat(kay.find(ANN)).isEmpty();
            broken.set(false);
            kay.advance(Duration.ofSeconds(10));
            assertThat(kay.ask(ANN, new Balance())).isEqualTo(1005);
        }
    }

    @Test
    void itsHandlesAreInDoubtUntilARetryAnswersOrADropEndsThem() {
        try (ActorTestKit kay = test.inOrder().allowFailures()) {
            Id<Purse> purse = kay.findOrSpawn(new Open("ann"));
            assertThatThrownBy(() -> kay.ask(purse, new Purse.Pass("a"))).hasMessageContaining("is parked");
            kay.dropParked(_ -> true);
            kay.run();
            assertThatThrownBy(() -> kay.ask(purse, new Purse.Pass("a"))).hasMessageContaining("was dropped");

            assertThatThrownBy(() -> kay.ask(purse, new Purse.Pass("b"))).hasMessageContaining("is parked");
            broken.set(false);
            kay.advance(Duration.ofSeconds(2));
            assertThat(kay.ask(purse, new Purse.Pass("b"))).isEqualTo(7);
        }
    }

    @Test
    void oneMachineListsAndRetriesThoseOfAllEvenIfItParksNothingItself() {
        AtomicInteger machine = new AtomicInteger();
        test.machines(3)
                .settings(builder -> builder
                        .failurePolicy(machine.getAndIncrement() == 0 ? FailurePolicy.PANIC : FailurePolicy.UNDO));
        try (ActorTestKit kay = test.inOrder().allowFailures()) {
            List<Id<Purse>> purses = IntStream.range(0, 20)
                    .mapToObj(n -> kay.findOrSpawn(new Open("p" + n)))
                    .filter(id -> Id.domain(id.bits()) != 0)
                    .toList();
            purses.forEach(purse -> kay.send(purse, new Credit(5)));

            assertThat(((Engine) kay.system()).parkingLots()).isEmpty();
            assertThat(kay.parked()).hasSameSizeAs(purses)
                    .allMatch(parked -> parked.message().equals(Optional.of(new Credit(5))))
                    .extracting(parked -> parked.id().charAt(0))
                    .containsOnly('1', '2');
            assertThat(kay.machine(1).parked()).hasSameSizeAs(purses);
            broken.set(false);
            assertThat(kay.retryParked(_ -> true)).isEqualTo(purses.size());
            assertThat(purses).allMatch(purse -> kay.ask(purse, new Balance()) == 5);
        }
    }

    @Test
    void aTestDoesNotPassOverAFailure() {
        try (ActorTestKit kay = test.inOrder()) {
            kay.send(new Open("ann"), new Credit(5));
            assertThatThrownBy(kay::run).hasMessageContaining("Purse failed on Credit[cents=5]")
                    .hasMessageContaining("allowFailures()");
        }
        try (ActorTestKit kay = test.inOrder()) {
            kay.send(new Open("ann"), new Purse.Save());
            assertThatThrownBy(() -> kay.advance(Duration.ofSeconds(6))).hasMessageContaining("alarm interest");
        }
    }
}
