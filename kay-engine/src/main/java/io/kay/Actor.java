package io.kay;

/**
 * Implemented by every actor type, with itself as {@code A}. An object of this type is a window onto one row of state,
 * and moves from instance to instance. Do not keep it, and call its accessors only inside a handler.
 *
 * <pre>{@code
 * @ActorType
 * public abstract class Order implements Actor<Order> {
 *     public record Place(Id<Customer> customer) implements Spawning<Order> {}
 *
 *     @Spawn void place(Place place, World world) {
 *         world.send(place.customer(), new Customer.Ordered(id())); // others get the id, never the object
 *     }
 * }
 * }</pre>
 *
 * @param <A> the actor type itself
 */
public interface Actor<A extends Actor<A>> {

    /** {@return the id of the instance whose handler runs} */
    Id<A> id();
}
