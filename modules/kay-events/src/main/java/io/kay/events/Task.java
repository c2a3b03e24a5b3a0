package io.kay.events;

/**
 * Marks a record that an actor publishes, and that one method with {@link KayTask} carries out. The actor type names it in
 * {@link Publishes} and implements {@link TaskPublisher}.
 *
 * <pre>{@code
 * @ActorType
 * @Publishes(Invoice.Charge.class)
 * public class Invoice implements TaskPublisher {
 *     public enum State { CHARGING, PAID, DECLINED, UNKNOWN }
 *     public record Charge(long cents) implements Task {}
 *
 *     private World world;
 *     private State state = State.CHARGING;
 *
 *     @Spawn public void issue(long cents) { world.publish(new Charge(cents)); }
 *     public void charged(boolean accepted) { state = accepted ? State.PAID : State.DECLINED; }
 *     public void failed(TaskFailed failed) { state = State.UNKNOWN; }
 * }
 * }</pre>
 */
public interface Task {

    /**
     * Tells the publisher's tasks of one kind apart, for a publisher that can have several open. It is called once, by
     * {@link io.kay.World#publish}, and comes back as {@link TaskFailed#reference()}.
     *
     * @return a text that is not null, such as the number of an invoice; empty by default
     */
    default String reference() {
        return "";
    }
}
