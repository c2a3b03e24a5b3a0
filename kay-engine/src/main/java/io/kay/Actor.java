package io.kay;

/**
 * Implemented by an actor type with accessors, with itself as {@code A}. A plain class does not need it.
 * An object of this type is a window onto one row of state,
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
 * <p>The actor object, the lists and maps of its state, its {@link World} and a {@link Reply} belong to one handler
 * call. Keeping one of them is refused:
 * <ul>
 * <li>With javac, the compiler refuses a lambda, method reference, local or anonymous class that uses one and is given
 *     to {@code offload}, {@code thenSend}, {@code orElseSend}, a collector, an {@code Executor}, a
 *     {@code CompletionStage}, a {@code Thread} or a {@code Publisher}. It also refuses to put one into a collection,
 *     an atomic reference or a static field.
 * <li>When the handler runs, {@code offload}, {@code thenSend}, {@code orElseSend} and {@code collect} refuse a
 *     function that has captured one, also through another function. Only the compiler looks inside a collector of the
 *     JDK. Except for {@code offload}, a final field of the actor counts as the actor, so copy it into a local variable
 *     first.
 * <li>An accessor or {@link #id} throws if another thread calls it, or if no handler of the same partition runs. A
 *     list, map or {@link External} throws in another thread or another handler call. A {@code World} throws in another
 *     thread or between two turns, and a {@code Reply} in another turn.
 * </ul>
 *
 * <p>One mistake goes undetected. If an actor object is kept where the compiler does not see it, and the handler of
 * another instance in the same partition uses it, it shows that other instance.
 *
 * @param <A> the actor type itself
 */
public interface Actor<A extends Actor<A>> {

    /** {@return the id of the instance whose handler runs} */
    Id<A> id();
}
