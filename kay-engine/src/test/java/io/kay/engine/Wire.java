package io.kay.engine;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.kay.internal.link.Arrival;
import io.kay.internal.link.Channel;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.internal.link.stream.UnreadableMessageException;
import io.kay.internal.message.MessageType;
import io.kay.message.Block;

/** Carries blocks between the domains of a test, in one thread and without ever failing. */
public final class Wire implements AutoCloseable {

    /** The classes for which a receiver has refused a block. Unlike a stream, a wire drops that block. */
    final Queue<String> unreadable = new ConcurrentLinkedQueue<>();

    private final List<LocalEndpoint> gates;
    /** Instead of a class that only the sender's build has. */
    private final Map<Class<?>, Short> unknown = new ConcurrentHashMap<>();
    private final ExecutorService carrier = Executors.newSingleThreadExecutor();

    /** Connects the domains of some systems. */
    public Wire(Engine... engines) {
        gates = List.of(engines).stream().map(Engine::endpoint).toList();
        for (LocalEndpoint from : gates) {
            from.onDeparture(_ -> carrier.execute(() -> gates.forEach(to -> carry(from, to))));
            gates.stream().filter(to -> to != from).forEach(to -> from.add(to.domain()));
        }
    }

    /** From now on, only senders know a class. */
    void forget(Class<?> message) {
        unknown.put(message, PeerMessages.UNKNOWN);
    }

    /** Returns when all that was sent so far has arrived. */
    void awaitCarried() {
        CompletableFuture.runAsync(() -> {}, carrier).join();
    }

    private PeerMessages messages(LocalEndpoint from) {
        List<MessageType> types = from.messages().all();
        short[] tags = new short[types.size()];
        for (short tag = 0; tag < tags.length; tag++) {
            tags[tag] = unknown.getOrDefault(types.get(tag).codec().type(), tag);
        }
        return PeerMessages.of(tags, types.stream().map(type -> type.codec().type().getName()).toList());
    }

    private void carry(LocalEndpoint from, LocalEndpoint to) {
        for (Channel channel : Channel.values()) {
            Block block;
            while ((block = from.next(to.domain(), channel)) != null) {
                try {
                    to.deliver(new Arrival(new StreamId(from.domain(), to.domain(), channel), 0, 0, block),
                            messages(from));
                } catch (UnreadableMessageException e) {
                    unreadable.add(e.getMessage());
                }
                from.release(block);
            }
        }
    }

    /** After the systems: when they stop, they still send. */
    @Override
    public void close() {
        carrier.close();
    }
}
