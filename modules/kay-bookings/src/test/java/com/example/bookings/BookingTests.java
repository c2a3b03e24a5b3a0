package com.example.bookings;

import static com.example.bookings.Section.seat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Id;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.bookings.Booking;
import io.kay.bookings.Booking.State;
import io.kay.bookings.Bookings;
import io.kay.bookings.Declined;
import io.kay.bookings.Declined.Kind;
import io.kay.bookings.Hold;
import io.kay.bookings.NotHeld;
import io.kay.bookings.PartlyConfirmed;
import io.kay.bookings.UnknownBooking;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

/** The cases of docs/bookings.md. */
@ParameterizedClass
@CsvSource({"PANIC, 1", "UNDO, 3"})
@Slow
@Promise(page = "docs/bookings.md",
        value = "An instance does not expire with an open hold, and a stuck booking can be given up")
class BookingTests {

    private static final Duration TEN_MINUTES = Duration.ofMinutes(10);

    private final ActorTestKit kay;
    private final Bookings bookings;
    private final Id<Wallet> wallet;

    BookingTests(FailurePolicy policy, int machines) {
        kay = ActorTestKit.of(Section.class, Wallet.class, Order.class)
                .settings(Bookings::addTo)
                .failurePolicy(policy)
                .machines(machines)
                .seed(machines);
        bookings = Bookings.of(kay.system());
        kay.findOrSpawn(new Section.Open("A"));
        kay.findOrSpawn(new Section.Open("B"));
        wallet = kay.machine(machines - 1).trySpawn(new Wallet.Open(1000));
    }

    @AfterEach
    void close() {
        kay.close();
    }

    private List<Hold> twoSeats(String owner) {
        return List.of(seat("A", 1, owner), seat("B", 2, owner), Hold.of(wallet).withAmount(-300));
    }

    private Map<Long, String> seats(String section) {
        return kay.ask(Section.named(section), new Section.Seats());
    }

    private Object cents() {
        return kay.state(wallet).get("cents");
    }

    private Booking find(String request) {
        return bookings.find(request).join().orElseThrow();
    }

    private static RefusedException refusal(CompletableFuture<?> future) {
        Throwable thrown = catchThrowable(future::join);
        assertThat(thrown).hasCauseInstanceOf(RefusedException.class);
        return (RefusedException) thrown.getCause();
    }

    private void assertNothingIsBooked() {
        assertThat(seats("A")).isEmpty();
        assertThat(seats("B")).isEmpty();
        assertThat(cents()).isEqualTo(1000L);
        assertThat(kay.state(wallet)).containsEntry("kayOpenHolds", 0);
    }

    private void assertAdaHasTheSeats() {
        assertThat(seats("A")).isEqualTo(Map.of(1L, "ada"));
        assertThat(seats("B")).isEqualTo(Map.of(2L, "ada"));
        assertThat(cents()).isEqualTo(700L);
    }

    private void breakWallet(String method) {
        kay.send(wallet, new Wallet.Break(method));
        kay.run();
    }

    @Test
    void theCallerReadsItsOwnBooking() {
        assertThat(bookings.allOrNone("r", twoSeats("ada")).join().state()).isEqualTo(State.CONFIRMED);
        assertAdaHasTheSeats();
    }

    @Test
    void aRefusalSaysWhoAndWhyAlsoWhenRepeated() {
        bookings.allOrNone("first", List.of(seat("B", 2, "bob"))).join();

        for (int i = 0; i < 2; i++) {
            RefusedException refusal = refusal(bookings.allOrNone("r", twoSeats("ada")));
            assertThat(refusal.reason()).isEqualTo(new Declined("Section B", 2, "Seat 2 is taken", Kind.REFUSED));
            assertThat(((RefusedException) refusal.getCause()).reason()).isEqualTo(new Section.SeatTaken(2));
            assertThat(seats("A")).isEmpty();
            assertThat(cents()).isEqualTo(1000L);
        }
    }

    @Test
    void laterHoldsOfOneInstanceSeeEarlierOnesAndUndoThem() {
        Hold debit = Hold.of(wallet).withAmount(-600);

        assertThat(refusal(bookings.allOrNone("r", List.of(debit, seat("A", 1, "ada"), debit.withItem(7)))).reason())
                .isEqualTo(new Declined("Wallet " + wallet, 7, "Too little money", Kind.REFUSED));
        assertNothingIsBooked();
    }

    @Test
    void oneInstanceMayBeAddressedByIdAndByKey() {
        Hold byId = Hold.of(kay.find(Section.named("A")).orElseThrow()).withItem(2).withOwner("bob");

        bookings.allOrNone("r", List.of(seat("A", 1, "ada"), byId)).join();
        assertThat(seats("A")).isEqualTo(Map.of(1L, "ada", 2L, "bob"));
    }

    @Test
    void aMissingInstanceDeclinesAtOnce() {
        assertThat(refusal(bookings.allOrNone("r", List.of(seat("A", 1, "ada"), seat("Z", 5, "ada")))).reason())
                .isEqualTo(new Declined("Section Z", 5, "It does not exist", Kind.MISSING));
        assertThat(refusal(bookings.allOrNone("long", List.of(seat("Z".repeat(5000), 5, "ada")))).reason())
                .hasFieldOrPropertyWithValue("kind", Kind.MISSING);
        Id<Wallet> noWallet = new Id<>(kay.trySpawn(new Order.Open()).bits());
        assertThat(refusal(bookings.allOrNone("order", List.of(Hold.of(noWallet)))).reason())
                .hasFieldOrPropertyWithValue("kind", Kind.MISSING);
        assertNothingIsBooked();
    }

    @Test
    void anExceptionInHoldDeclinesWithoutItsText() {
        breakWallet("hold");

        RefusedException refusal = refusal(bookings.allOrNone("r", twoSeats("ada")));
        assertThat(refusal.reason()).isEqualTo(new Declined("Wallet " + wallet, 0, "It has failed", Kind.FAILED));
        assertThat(refusal).hasNoCause();
        assertNothingIsBooked();
    }

    @Test
    void repetitionsBookOnceUntilTheOutcomeIsForgotten() {
        var calls = IntStream.range(0, 3).mapToObj(_ -> bookings.allOrNone("r", twoSeats("ada"))).toList();
        calls.forEach(call -> assertThat(call.join().state()).isEqualTo(State.CONFIRMED));
        kay.advance(Duration.ofHours(23));

        assertThat(bookings.allOrNone("r", twoSeats("ada").reversed()).join()).isEqualTo(calls.getFirst().join());
        assertThat(refusal(bookings.allOrNone("r", twoSeats("bob")))).isInstanceOf(RequestConflictException.class);
        assertThat(refusal(bookings.hold("r", twoSeats("ada"), TEN_MINUTES)))
                .isInstanceOf(RequestConflictException.class);
        assertAdaHasTheSeats();
        kay.advance(Duration.ofHours(2));
        assertThat(bookings.find("r").join()).isEmpty();
    }

    @Test
    void aHoldWaitsForItsConfirmation() {
        Booking held = bookings.hold("r", twoSeats("ada"), TEN_MINUTES).join();
        assertThat(held.state()).isEqualTo(State.HELD);
        assertThat(held.deadline()).isEqualTo(Instant.parse("2026-01-01T00:10:00Z"));
        kay.advance(TEN_MINUTES.minusSeconds(1));
        assertThat(kay.ask(Section.named("A"), new Section.Held())).containsExactly("r/1/ada");

        assertThat(bookings.confirm("r").join().state()).isEqualTo(State.CONFIRMED);
        assertThat(bookings.confirm("r").join().state()).isEqualTo(State.CONFIRMED);
        assertThat(refusal(bookings.release("r")).reason()).isEqualTo(new NotHeld("r", State.CONFIRMED));
        kay.advance(TEN_MINUTES);
        assertAdaHasTheSeats();
        assertThat(kay.ask(Section.named("A"), new Section.Held())).isEmpty();
    }

    @Test
    void aReleasedBookingCannotBeConfirmed() {
        bookings.hold("r", twoSeats("ada"), TEN_MINUTES).join();

        assertThat(bookings.release("r").join().state()).isEqualTo(State.RELEASED);
        assertThat(bookings.release("r").join().state()).isEqualTo(State.RELEASED);
        assertThat(refusal(bookings.confirm("r")).reason()).isEqualTo(new NotHeld("r", State.RELEASED));
        assertNothingIsBooked();
    }

    @Test
    void theDeadlineReleasesAll() {
        bookings.hold("r", twoSeats("ada"), TEN_MINUTES).join();
        kay.advance(TEN_MINUTES);

        assertNothingIsBooked();
        assertThat(refusal(bookings.confirm("r")).reason()).isEqualTo(new NotHeld("r", State.EXPIRED));
        assertThat(bookings.hold("r", twoSeats("ada"), TEN_MINUTES).join().state()).isEqualTo(State.EXPIRED);
    }

    @Test
    void anUnknownRequestSaysSo() {
        assertThat(refusal(bookings.confirm("r")).reason()).isEqualTo(new UnknownBooking("r"));
        assertThat(refusal(bookings.release("r")).reason()).isEqualTo(new UnknownBooking("r"));
        assertThat(bookings.find("r").join()).isEmpty();
    }

    @Test
    void aDecisionMayComeBeforeTheVotes() {
        var _ = bookings.hold("r", twoSeats("ada"), TEN_MINUTES);
        assertThat(bookings.release("r").join().state()).isEqualTo(State.RELEASED);
        assertNothingIsBooked();

        var _ = bookings.hold("s", twoSeats("ada"), TEN_MINUTES);
        assertThat(bookings.confirm("s").join().state()).isEqualTo(State.CONFIRMED);
        assertAdaHasTheSeats();
    }

    @Test
    void aConfirmThatThrowsIsRepeatedUntilItSucceeds() {
        breakWallet("confirm");
        var _ = bookings.allOrNone("r", List.of(seat("A", 1, "ada"), Hold.of(wallet).withAmount(50)));
        kay.advance(TEN_MINUTES);

        assertThat(find("r").state()).isEqualTo(State.PENDING);
        assertThat(find("r").problem()).isEqualTo("Wallet " + wallet + " fails to confirm");
        assertThat(kay.state(wallet)).containsEntry("cents", 1000L).containsEntry("kayOpenHolds", 1);
        breakWallet("");
        kay.advance(Duration.ofSeconds(30));
        assertThat(find("r").state()).isEqualTo(State.CONFIRMED);
        assertThat(find("r").problem()).isEmpty();
        assertThat(cents()).isEqualTo(1050L);
    }

    @Test
    void aReleaseThatThrowsIsRepeatedUntilItSucceeds() {
        breakWallet("release");
        bookings.hold("r", twoSeats("ada"), TEN_MINUTES).join();
        kay.advance(Duration.ofHours(1));

        assertThat(find("r").problem()).isEqualTo("Wallet " + wallet + " fails to release");
        breakWallet("");
        kay.advance(Duration.ofSeconds(30));
        assertThat(find("r").state()).isEqualTo(State.EXPIRED);
        assertNothingIsBooked();
    }

    @Test
    void aBookingThatAnOperatorGivesUpIsIncomplete() {
        bookings.hold("r", twoSeats("ada"), TEN_MINUTES).join();
        assertThat(refusal(bookings.giveUp("r"))).hasMessageContaining("is not stuck");
        breakWallet("confirm");
        var _ = bookings.confirm("r");
        kay.run();
        bookings.giveUp("r").join();

        RefusedException refusal = refusal(bookings.confirm("r"));
        assertThat(refusal.reason())
                .isEqualTo(
                        new PartlyConfirmed("r", "Instance " + wallet + " was given up, and has released its holds"));
        assertThat(refusal.mayTakeEffect()).isTrue();
        assertThat(find("r").state()).isEqualTo(State.INCOMPLETE);
        assertThat(seats("A")).isEqualTo(Map.of(1L, "ada"));
    }

    @Test
    void anOpenHoldKeepsItsInstanceFromExpiring() {
        bookings.hold("r", List.of(seat("A", 1, "ada")), Duration.ofDays(100)).join();
        kay.advance(Duration.ofDays(99));

        assertThat(kay.find(Section.named("B"))).isEmpty();
        assertThat(bookings.confirm("r").join().state()).isEqualTo(State.CONFIRMED);
        kay.advance(Duration.ofDays(33));
        assertThat(kay.find(Section.named("A"))).isEmpty();
    }

    @Test
    void manyOpenHoldsEndInAnyOrder() {
        IntStream.range(0, 40)
                .forEach(i -> bookings
                        .hold("r" + i, List.of(seat("A", i, "żo ë" + i), seat("A", -1 - i, "")), TEN_MINUTES)
                        .join());
        IntStream.range(0, 38).forEach(i -> bookings.confirm("r" + i * 7 % 40).join());

        assertThat(kay.ask(Section.named("A"), new Section.Held()))
                .containsExactly("r26/26/żo ë26", "r26/-27/", "r33/33/żo ë33", "r33/-34/");
        assertThat(seats("A")).hasSize(80).containsEntry(7L, "żo ë7").containsEntry(26L, "");
    }

    @Test
    void aBookerHearsEachOutcomeOnce() {
        Id<Order> order = kay.spawn(new Order.Open());
        List.of(new Order.Buy("bought", 1), new Order.Buy("bought", 1), new Order.Buy("bought", 2),
                new Order.Buy("late", 1), new Order.Reserve("paid", 3), new Order.Pay("paid"), new Order.Pay("paid"),
                new Order.Reserve("cancelled", 4), new Order.Cancel("cancelled"), new Order.Reserve("left", 5),
                new Order.Pay("unknown")).forEach(message -> {
                    kay.send(order, message);
                    kay.run();
                });
        kay.advance(TEN_MINUTES);
        kay.send(order, new Order.Pay("left"));
        kay.run();

        assertThat(kay.ask(order, new Order.Heard())).containsExactly("bought CONFIRMED", "bought DECLINED CONFLICT",
                "late DECLINED REFUSED", "paid HELD", "paid CONFIRMED", "cancelled HELD", "cancelled RELEASED",
                "left HELD", "unknown DECLINED MISSING", "left EXPIRED");
        assertThat(seats("B")).containsOnlyKeys(1L, 3L);
    }
}
