package io.kay.bookings;

import java.util.List;

import io.kay.World;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.api.Internal;
import io.kay.bookings.protocol.Participant;

/**
 * The trait of an actor type that can be booked. Each hold that {@link #hold} grants is followed by exactly one successful
 * {@link #confirm} or {@link #release}. The three run as handlers of the instance.
 *
 * <pre>{@code
 * @ActorType
 * public abstract class Section implements Holdable { // abstract, as kay adds the state of the open holds
 *     @Key private String name;
 *     private Map<Long, String> seats; // the owner of each seat; empty while it is only held
 *
 *     @Spawn public void open() {}
 *
 *     @Override public void hold(Hold hold, World world) {
 *         if (seats.putIfAbsent(hold.item(), "") != null) {
 *             throw new RefusedException("Seat " + hold.item() + " is taken");
 *         }
 *     }
 *
 *     @Override public void confirm(Hold hold, World world) { seats.put(hold.item(), hold.owner()); }
 *     @Override public void release(Hold hold, World world) { seats.remove(hold.item()); }
 * }
 * }</pre>
 *
 * <p>If one of them throws, the instance is rolled back and nothing panics. What it has sent is withdrawn.
 *
 * <p>The trait brings its own state and handlers, whose names begin with {@code kay}.
 *
 * <p>The holds of a booking for one address are handled in one call, in their order. Each sees what the earlier ones
 * have changed. An {@link Error} in one of the three methods is left to the failure policy.
 *
 * <p>A {@code confirm} or {@code release} that throws is called again after a second, and the pause doubles up to 30
 * seconds. Meanwhile the booking is {@link Booking.State#PENDING}, and its {@link Booking#problem()} names the instance.
 * So check in {@code hold} all that could fail later, such as the length of the owner.
 *
 * <h2>Open holds</h2>
 *
 * <p>A hold is open from its {@code hold} to its {@code confirm} or {@code release}, and is part of its instance's
 * state. Queries and the inspector see the fields {@code kayOpenHolds}, {@code kayHolds} and {@code kayHoldTexts}. The
 * lists may have blank entries of closed holds. An instance with an open hold does not expire when it is idle. An
 * instance has at most 100,000 open holds; a booking beyond that is declined.
 *
 * <p>The trait adds 36 bytes to each instance. An open hold takes about 60 bytes there, plus its request id and owner.
 * On average, its time and its bytes in a commit do not grow with the number of open holds: now and then one call
 * removes all closed entries.
 */
@ActorTrait
public interface Holdable extends Participant {

    /**
     * Sets aside what a hold wants, so that both {@link #confirm} and {@link #release} will succeed. To decline the
     * booking, throw a {@link io.kay.RefusedException}.
     *
     * @param hold what is wanted
     * @param world of this call
     */
    void hold(Hold hold, World world);

    /**
     * Makes a granted hold final. If it throws, it is called again until it succeeds.
     *
     * @param hold as it was granted
     * @param world of this call
     */
    void confirm(Hold hold, World world);

    /**
     * Gives back what a granted hold has set aside. If it throws, it is called again until it succeeds.
     *
     * @param hold as it was granted
     * @param world of this call
     */
    void release(Hold hold, World world);

    /**
     * {@return a copy of the holds that are granted, and neither confirmed nor released} The oldest is first. The hold
     * that {@link #hold}, {@link #confirm} or {@link #release} is called with is not among them.
     */
    default List<Hold> openHolds() {
        return new OpenHolds(this).toList();
    }

    /** {@return whether a hold is open} A handler that returns {@code Fate.DIE} then is refused. */
    default boolean hasOpenHolds() {
        return kayOpenHolds() > 0;
    }

    /**
     * For kay.
     *
     * @param prepare from a booking
     * @param world of this call
     * @return true
     */
    @Internal
    @Receive
    default boolean kayPrepare(Prepare prepare, World world) {
        new Participation(this, world).prepare(prepare);
        return true;
    }

    /**
     * For kay.
     *
     * @param settle from a booking
     * @param world of this call
     * @return true
     */
    @Internal
    @Receive
    default boolean kaySettle(Settle settle, World world) {
        new Participation(this, world).settle(settle);
        return true;
    }

    /**
     * For kay.
     *
     * @param world of this call
     */
    @Internal
    @OnAlarm("kayHoldCheck")
    default void kayCheck(World world) {
        new Participation(this, world).checkOverdue();
    }

    /**
     * For kay.
     *
     * @param checked about a booking
     * @param world of this call
     */
    @Internal
    @Receive
    default void kayChecked(Checked checked, World world) {
        new Participation(this, world).checked(checked);
    }
}
