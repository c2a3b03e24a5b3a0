package io.kay.bookings;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.kay.ActorSystem;
import io.kay.engine.ActorSystemBuilder;
import io.kay.internal.route.Sharding;

/**
 * Books at several {@link Holdable} instances, all or none. It is a bean in a Spring application. Handlers use a
 * {@link Booker} instead. Any thread.
 *
 * <pre>{@code
 * Hold seat = Hold.of(sections.key("A")).withItem(12).withOwner("ann");
 * Hold neighbour = Hold.of(sections.key("B")).withItem(1).withOwner("ann");
 * Booking booking = bookings.allOrNone("order-17", List.of(seat, neighbour)).join();
 * }</pre>
 *
 * <p>A request id names one booking in the whole system. A call that is repeated with it books nothing more, and gets the
 * outcome of that booking. So repeat a call that has timed out: its booking goes on. Bad arguments throw at once.
 *
 * <p>A repeated call may name the holds in another order, and another duration. Repeating {@link #confirm} or
 * {@link #release} is harmless. Over HTTP, {@link UnknownBooking} has the status 404, the other refusals 409, a request
 * id with other holds 422, and a call that takes longer than {@code kay.ask.timeout} 504.
 *
 * <p>Only the booking watches the deadline. If it gets {@code confirm} before then, all instances confirm, however late
 * they hear of it. Time in which a booking's own domain is down counts for its deadline, but not for
 * {@code kay.bookings.vote-timeout}. An instance that grants its hold after that timeout is released then.
 *
 * <h2>Limits and cost</h2>
 *
 * <p>A booking has 1 to {@value #MAX_HOLDS} holds. A request id is not blank, and has at most {@value #MAX_REQUEST}
 * characters. Beyond these limits a call throws a {@link io.kay.LimitExceededException}, over HTTP with the status 400.
 * A duration out of range gives an {@link IllegalArgumentException}.
 *
 * <p>A booking takes two round trips to each instance, so prefer plain messages where only the first step can refuse. A
 * booking that has ended takes about 240 bytes with a UUID as its request id: 176 for its row, and the rest for its
 * key. It has forgotten its holds and owners; a declined one keeps its reason. A million a day thus take 240 MB with
 * the default {@code kay.bookings.keep}.
 *
 * <h2>Crashes and wrong clocks</h2>
 *
 * <p>What a crash does depends on the storage:
 *
 * <ul>
 * <li>With commits, each booking goes on, also on another pod. No answer is contradicted.
 * <li>With snapshots alone, bookings and their instances go back to the last snapshot together. Later bookings are
 *     forgotten.
 * <li>A cluster without commits would lose messages, so a Spring application with a {@code Holdable} refuses to
 *     start as one.
 * </ul>
 *
 * <p>If a machine's clock jumps far ahead, holds expire, but no ended booking is forgotten early. A hold that began
 * meanwhile starts its duration again, within ten minutes after the clock is corrected.
 *
 * <h2>Limits of a hold and of a refusal</h2>
 *
 * <p>The owner of a hold has at most 200 characters, and a hold lasts from 1 ms to 365 days. The text of a booking's
 * refusal is cut at 500 characters, and a record above 4 KiB is left out.
 *
 * <h2>Open holds and the log</h2>
 *
 * <p>A handler that would end an instance with an open hold is rolled back. Its question is refused, its message is
 * parked, and its alarm fires again later. Under the policy {@code panic}, the message becomes a dead letter.
 *
 * <p>While a pod is away, only the bookings that need it wait. The logger of this class has one line in ten seconds for
 * each kind of trouble.
 */
public interface Bookings {

    /** The most holds of one booking. */
    int MAX_HOLDS = 1_000;

    /** The most characters of a request id. */
    int MAX_REQUEST = 200;

    /**
     * Adds bookings to a system without Spring, with the {@linkplain BookingSettings#defaults default settings}.
     *
     * @param builder of a system, or of a test kit by {@code settings(Bookings::addTo)}
     */
    static void addTo(ActorSystemBuilder builder) {
        BookingSettings.defaults().addTo(builder);
    }

    /**
     * {@return the bookings of a system}
     *
     * @param system to which they were {@linkplain #addTo added}
     */
    static Bookings of(ActorSystem system) {
        return new SystemBookings(system);
    }

    /**
     * {@return a request id whose booking runs in the domain of a shard key} If its instances lie there too, it needs one
     * commit instead of five. Use the result in each call about that booking, as it names another one than the plain id.
     *
     * @param shardKey the value that the instances have as their {@link io.kay.placement.ShardKey}
     * @param request the plain request id, to which this adds 23 characters
     */
    static String near(Object shardKey, String request) {
        return Sharding.tagged(Plan.checked(request), shardKey);
    }

    /**
     * Holds, and confirms at once if all holds are granted.
     *
     * @param request the request id
     * @param holds what is wanted; those of one address reach it in this order
     * @return the booking, once all instances have confirmed. It fails with a {@link io.kay.RefusedException} of
     *         {@link Declined} or {@link PartlyConfirmed}, or with a {@link io.kay.RequestConflictException} if the request
     *         id was used with other holds
     */
    CompletableFuture<Booking> allOrNone(String request, List<Hold> holds);

    /**
     * Holds until {@link #confirm}, {@link #release} or a deadline.
     *
     * @param request the request id
     * @param holds what is wanted; those of one address reach it in this order
     * @param duration from the last vote to the deadline, 1 ms to 365 days
     * @return the booking, once all holds are granted; for a repetition, as it is by then. It fails as that of
     *         {@link #allOrNone} does
     */
    CompletableFuture<Booking> hold(String request, List<Hold> holds, Duration duration);

    /**
     * Confirms a booking that is held. Doing so again changes nothing.
     *
     * @param request the request id of the booking
     * @return the booking, once all instances have confirmed. It fails with a {@link io.kay.RefusedException} of
     *         {@link NotHeld}, {@link UnknownBooking} or {@link PartlyConfirmed}
     */
    CompletableFuture<Booking> confirm(String request);

    /**
     * Releases a booking that is held. One that is released, expired or declined stays as it is.
     *
     * @param request the request id of the booking
     * @return the booking, once all instances have released. It fails with a {@link io.kay.RefusedException} of
     *         {@link NotHeld} if it is confirmed, or of {@link UnknownBooking}
     */
    CompletableFuture<Booking> release(String request);

    /**
     * Looks at a booking, without waiting for its outcome.
     *
     * @param request the request id of the booking
     * @return the booking; empty if there is none, or if its outcome is not kept any more
     */
    CompletableFuture<Optional<Booking>> find(String request);

    /**
     * Ends a booking whose {@link Holdable#confirm} or {@link Holdable#release} keeps throwing. It is for operators. Each
     * instance that has not confirmed releases instead, and if that throws, its holds are dropped without a call. What
     * other instances have confirmed stays, so a booking that was being confirmed ends as {@link Booking.State#INCOMPLETE}.
     *
     * @param request the request id of the booking
     * @return the booking, once it has ended. It fails with a {@link io.kay.RefusedException} if the booking is open and
     *         has no {@link Booking#problem()}, or with one of {@link UnknownBooking}
     */
    CompletableFuture<Booking> giveUp(String request);
}
