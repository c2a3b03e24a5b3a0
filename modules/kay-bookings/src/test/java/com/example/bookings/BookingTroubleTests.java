package com.example.bookings;

import static com.example.bookings.Section.seat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.bookings.Booking;
import io.kay.bookings.BookingSettings;
import io.kay.bookings.Bookings;
import io.kay.bookings.Declined;
import io.kay.bookings.Hold;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.simulation.MachineClock;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;

/** Instances that do not answer, limits, and bad input. */
@Promise(page = "docs/bookings.md",
        value = "An instance cannot die with an open hold, and a clock that jumps ahead books nothing twice")
class BookingTroubleTests {

    private static final List<Hold> SEAT = List.of(seat("A", 1, "ada"));

    /** With a booking that is gone by then, only the instance's own check finds the hold. */
    @ParameterizedTest
    @CsvSource({"PT24H, ''", "PT24H, release", "PT1S, ''", "PT1S, release"})
    void aHoldThatIsGrantedAfterItsBookingWasDeclinedIsReleased(Duration keep, String broken) {
        try (ActorTestKit kay = ActorTestKit.of(Wallet.class)
                .settings(BookingSettings.defaults().withKeep(keep)::addTo)
                .machines(2)
                .seed(1)) {
            Bookings bookings = Bookings.of(kay.system());
            Id<Wallet> wallet = kay.machine(1).trySpawn(new Wallet.Open(10));
            kay.send(wallet, new Wallet.Break(broken));
            kay.run();
            kay.network().cut(0, 1);
            String request = requestOnThisMachine(kay, bookings);

            var _ = bookings.allOrNone(request, List.of(Hold.of(wallet).withAmount(-10)));
            kay.advance(Duration.ofSeconds(59));
            assertThat(bookings.find(request).join()).map(Booking::state).contains(Booking.State.PENDING);
            kay.advance(Duration.ofSeconds(1));
            assertThat(bookings.find(request).join().flatMap(Booking::declined))
                    .contains(new Declined("Instance " + wallet, 0, "It has not answered in time",
                            Declined.Kind.NO_ANSWER));

            kay.advance(Duration.ofSeconds(5));
            kay.network().heal();
            kay.advance(Duration.ofMinutes(10));
            assertThat(kay.state(wallet)).containsEntry("cents", broken.isEmpty() ? 10L : 0L);
            kay.send(wallet, new Wallet.Break(""));
            kay.advance(Duration.ofMinutes(1));
            assertThat(kay.state(wallet)).containsEntry("cents", 10L).containsEntry("kayOpenHolds", 0);
        }
    }

    private static String requestOnThisMachine(ActorTestKit kay, Bookings bookings) {
        for (int i = 0; i < 100; i++) {
            var found = bookings.find("r" + i);
            kay.run();
            if (found.isDone()) {
                return "r" + i;
            }
        }
        throw new AssertionError("No key lives on the first machine");
    }

    @Test
    void retriesGoOnWhenAClockThatWasFarAheadIsCorrected() {
        Simulation simulation = Simulation.inOrder();
        MachineClock clock = new MachineClock(simulation);
        ActorSystemBuilder builder = new ActorSystemBuilder().workers(1).actorType(Wallet.class);
        Bookings.addTo(builder);
        try (Engine system = clock.drive(builder).start()) {
            Bookings bookings = Bookings.of(system);
            Id<Wallet> wallet = system.spawn(new Wallet.Open(0));
            system.send(wallet, new Wallet.Break("confirm"));
            pass(simulation, Duration.ofSeconds(1));
            clock.wrongBy(Duration.ofDays(365));
            pass(simulation, Duration.ofSeconds(2));
            var _ = bookings.allOrNone("r", List.of(Hold.of(wallet)));
            var _ = bookings.hold("held", List.of(Hold.of(wallet)), Duration.ofMinutes(15));
            pass(simulation, Duration.ofSeconds(70));

            clock.wrongBy(Duration.ZERO);
            system.send(wallet, new Wallet.Break(""));
            pass(simulation, Duration.ofMinutes(2));
            assertThat(bookings.find("r").join()).map(Booking::state).contains(Booking.State.CONFIRMED);
            pass(simulation, Duration.ofMinutes(25));
            assertThat(bookings.find("held").join()).map(Booking::state).contains(Booking.State.EXPIRED);
        }
    }

    @ParameterizedTest
    @CsvSource({"365, 0", "2, 2"})
    void anEndedBookingKeepsItsTimeWhenTheClockJumpsAhead(int daysBetween, int daysAfter) {
        Simulation simulation = Simulation.inOrder();
        MachineClock clock = new MachineClock(simulation);
        ActorSystemBuilder builder = new ActorSystemBuilder().workers(1).actorType(Wallet.class);
        BookingSettings.defaults().withKeep(Duration.ofMinutes(15)).addTo(builder);
        try (Engine system = clock.drive(builder).start()) {
            Bookings bookings = Bookings.of(system);
            List<Hold> allMoney = List.of(Hold.of(system.spawn(new Wallet.Open(10))).withAmount(-10));
            pass(simulation, Duration.ofSeconds(1));
            for (int days : List.of(0, daysBetween, daysAfter)) {
                clock.wrongBy(Duration.ofDays(days));
                pass(simulation, Duration.ofSeconds(5));
                assertThat(bookings.allOrNone("r", allMoney).join().state()).isEqualTo(Booking.State.CONFIRMED);
            }

            pass(simulation, Duration.ofMinutes(14));
            assertThat(bookings.find("r").join()).isPresent();
            pass(simulation, Duration.ofMinutes(1));
            assertThat(bookings.find("r").join()).isEmpty();
        }
    }

    private static void pass(Simulation simulation, Duration time) {
        long end = simulation.time() + time.toNanos();
        boolean goesOn = true;
        while (goesOn) {
            goesOn = simulation.step() || simulation.moveToTimer(end);
        }
    }

    @Test
    @Slow
    void anInstanceDeclinesMoreOpenHoldsThanItsLimit() {
        try (ActorTestKit kay = ActorTestKit.of(Wallet.class).settings(Bookings::addTo).inOrder()) {
            Bookings bookings = Bookings.of(kay.system());
            Hold credit = Hold.of(kay.spawn(new Wallet.Open(0)));
            for (int i = 0; i < 100; i++) {
                bookings.hold("r" + i, Collections.nCopies(1000, credit), Duration.ofMinutes(1)).join();
            }

            assertThatThrownBy(bookings.allOrNone("more", List.of(credit))::join)
                    .hasMessageContaining("Too many holds");
            bookings.release("r0").join();
            assertThat(bookings.allOrNone("again", List.of(credit)).join().state()).isEqualTo(Booking.State.CONFIRMED);
        }
    }

    @Test
    @SuppressWarnings({"unchecked", "rawtypes", "NullAway"}) // what the compiler would refuse
    void badInputIsRefusedAtOnce() {
        try (ActorTestKit kay = ActorTestKit.of(Section.class, Wallet.class).settings(Bookings::addTo).inOrder()) {
            Bookings bookings = Bookings.of(kay.system());

            refused(() -> bookings.allOrNone("r", List.of()), "has 0 holds; use 1 to 1000");
            refused(() -> bookings.allOrNone("r", Collections.nCopies(1001, SEAT.getFirst())), "has 1001 holds");
            refused(() -> bookings.allOrNone(" ", SEAT), "is blank");
            refused(() -> bookings.confirm("r".repeat(201)), "has 201 characters; use at most 200");
            refused(() -> seat("A", 1, "o".repeat(201)), "has 201 characters; use at most 200");
            refused(() -> Hold.of(Id.<Wallet>none()), "is none");
            refused(() -> Hold.of(kay.system().all(Wallet.class)), "all instances");
            refused(() -> Hold.of((KeyAddress) new KeyAddress<>(Order.class, "x")), "let it implement Holdable");
            refused(() -> bookings.allOrNone("r", List.of(Hold.of(new KeyAddress<>(Section.class, 7)))),
                    "give it a String");
            refused(() -> bookings.allOrNone("r", List.of(Hold.of(new KeyAddress<>(Wallet.class, 7)))), "use an id");
            refused(() -> bookings.hold("r", SEAT, Duration.ZERO), "duration is PT0S; use 1 ms to 365 days");
            refused(() -> bookings.hold("r", SEAT, Duration.ofSeconds(Long.MAX_VALUE)), "use 1 ms to 365 days");
            refused(() -> BookingSettings.defaults().withKeep(Duration.ZERO), "keep is PT0S; use 1s to 365d");
            assertThatNullPointerException().isThrownBy(() -> bookings.find(null)).withMessageContaining("request id");
            assertThatNullPointerException().isThrownBy(() -> bookings.allOrNone("r", Collections.singletonList(null)))
                    .withMessageContaining("A hold");
            assertThat(bookings.find("r").join()).isEmpty();
            assertThat(bookings.find(" ").join()).isEmpty();
        }
    }

    private static void refused(Supplier<?> call, String text) {
        assertThatIllegalArgumentException().isThrownBy(call::get).withMessageContaining(text);
    }

    @Test
    void aSystemWithoutBookingsSaysHowToAddThem() {
        try (ActorTestKit kay = ActorTestKit.of(Section.class).inOrder()) {
            assertThatIllegalStateException().isThrownBy(() -> Bookings.of(kay.system()).allOrNone("r", SEAT))
                    .withMessageContaining("Bookings::addTo");
        }
    }

    @ParameterizedTest
    @EnumSource
    void noHandlerEndsAnInstanceWithAnOpenHold(FailurePolicy policy) {
        try (ActorTestKit kay =
                ActorTestKit.of(Wallet.class).failurePolicy(policy).settings(Bookings::addTo).inOrder()) {
            kay.allowFailures();
            Bookings bookings = Bookings.of(kay.system());
            List<Id<Wallet>> wallets =
                    IntStream.range(0, 40).mapToObj(cents -> kay.spawn(new Wallet.Open(cents))).toList();
            Id<Wallet> held = wallets.get(20);
            bookings.hold("r", List.of(Hold.of(held).withAmount(-5)), Duration.ofMinutes(10)).join();

            wallets.subList(15, 25).forEach(wallet -> kay.system().send(wallet, new Wallet.Close()));
            kay.send(kay.system().all(Wallet.class), new Wallet.Close());
            kay.send(held, new Wallet.CloseOnce(1));
            kay.send(held, new Wallet.CloseSoon());
            if (policy == FailurePolicy.UNDO) {
                assertThatThrownBy(() -> kay.ask(held, new Wallet.CloseAndTell())).isInstanceOf(RefusedException.class)
                        .hasMessageContaining("open hold");
            }
            kay.advance(Duration.ofMinutes(1));
            assertThat(kay.system().actors(Wallet.class).count()).isOne();
            assertThat(kay.state(held)).containsEntry("cents", 15L);

            assertThat(bookings.confirm("r").join().state()).isEqualTo(Booking.State.CONFIRMED);
            kay.advance(Duration.ofMinutes(3)); // its alarm fires again
            assertThat(kay.system().actors(Wallet.class).count()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"confirm, 10", "confirm and release, 5"})
    void givingUpClosesTheHoldEvenIfItCannotBeReleased(String broken, long cents) {
        try (ActorTestKit kay = ActorTestKit.of(Wallet.class).settings(Bookings::addTo).inOrder()) {
            Bookings bookings = Bookings.of(kay.system());
            Id<Wallet> wallet = kay.spawn(new Wallet.Open(10));
            kay.send(wallet, new Wallet.Break(broken));
            var _ = bookings.allOrNone("r", List.of(Hold.of(wallet).withAmount(-5)));
            kay.advance(Duration.ofMinutes(1));

            assertThat(bookings.giveUp("r").join().state()).isEqualTo(Booking.State.INCOMPLETE);
            assertThat(kay.state(wallet)).containsEntry("cents", cents).containsEntry("kayOpenHolds", 0);
        }
    }
}
