package io.kay.cluster.transport;

import java.util.Set;
import java.util.function.BiConsumer;

/** Carries small messages between machines. They may be lost, repeated or reordered. Any thread. */
public interface Network {

    /**
     * One start of a machine.
     *
     * @param name name of the machine
     * @param incarnation a random number of this start
     */
    record Node(String name, long incarnation) {}

    /** What a message is about. The ordinal travels with it, so new topics come last. */
    enum Topic {
        /** Agreement on the table. */
        CONSENSUS,
        /** What one machine's actuator asks of another. */
        INSPECTION
    }

    /**
     * Sets who gets the messages of a topic. Until then they are dropped.
     *
     * @param topic which messages
     * @param receiver gets the sender and the message, and must not block
     */
    void listen(Topic topic, BiConsumer<Node, byte[]> receiver);

    /**
     * Sends a message, or drops it if the machine is not reachable. Never blocks.
     *
     * @param machine name of the recipient. After a partition two machines can have one name; then both get it
     * @param topic what it is about
     * @param message its bytes, which nobody changes afterwards
     */
    void send(String machine, Topic topic, byte[] message);

    /** {@return who is connected with this machine, itself included} */
    Set<Node> reachable();

    /** {@return what has lately kept this machine from meeting others; empty if nothing is known} */
    default String obstacle() {
        return "";
    }
}
