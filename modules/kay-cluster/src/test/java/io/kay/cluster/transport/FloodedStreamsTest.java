package io.kay.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.annotation.ActorType;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Flood;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.link.stream.Location;
import io.kay.internal.link.stream.Machine;
import io.kay.internal.link.stream.Topology;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.message.MessageTypes;
import io.kay.link.DomainIdentity;

/**
 * A stream is offered ten times what its receiver takes, in a process with little memory. Callers of another type are
 * answered through the same stream, nothing is lost, and afterwards as much state fits as before.
 */
@Slow
@Promise(page = "docs/on-call.md#an-overload",
        value = "A flooded stream costs only its callers, nothing is lost, and the memory comes back")
class FloodedStreamsTest {

    private static final long LIMIT = 32 << 20;
    private static final String TEXT = "x".repeat(400);
    private static final String PAGE = "x".repeat(30_000);

    private static volatile boolean stuck;

    @ActorType
    public static class Sink {
        private long count;

        public void take(String text) {
            while (stuck) {
                LockSupport.parkNanos(20_000_000);
            }
            count++;
        }

        public long getCount() {
            return count;
        }
    }

    @ActorType
    public static class Note {
        private String text = "";

        public int write(String next) {
            text = next;
            return text.length();
        }
    }

    @Test
    void anOverloadCostsOnlyItself(@TempDir Path directory) throws Exception {
        Flood.inSmallProcess(directory, 48, FloodedStreamsTest.class);
    }

    public static void main(String[] arguments) throws IOException {
        long fresh;
        try (Engine alone = domain(0)) {
            fresh = capacity(alone);
        }
        MessageTypes messages = new MessageTypes(Stream.of(Sink.class, Note.class)
                .flatMap(type -> ActorTypeDefinitions.of(type).handled().stream())
                .toList());
        try (ChunkStorage memory = new ChunkStorage();
                Links near = links(0, messages, memory);
                Links far = links(1, messages, memory);
                Engine sender = domain(0);
                Engine receiver = domain(1)) {
            Topology topology = new Topology(1,
                    List.of(new Machine("m0", 0, near.address()), new Machine("m1", 1, far.address())),
                    Map.of(0, new Location("m0", 1, 1), 1, new Location("m1", 1, 1)));
            join(near, sender, 1, topology);
            join(far, receiver, 0, topology);

            flood(sender, receiver);

            assertThat(capacity(sender)).isGreaterThan(fresh * 96 / 100);
            assertThat(capacity(receiver)).isGreaterThan(fresh * 96 / 100);
        }
    }

    private static void flood(Engine sender, Engine receiver) {
        Id<Sink> sink = receiver.actors(Sink.class).create();
        Id<Note> note = receiver.actors(Note.class).create();
        Actors<Sink> sinks = sender.actors(Sink.class);

        stuck = true;
        long accepted = Flood.offer(_ -> awaitStream(() -> sinks.send(sink, one -> one.take(TEXT))),
                InboxFullException.class, () -> {
                    awaitStream(() -> assertThat(sender.actors(Note.class).of(note).write(TEXT)).isPositive());
                    assertThat(receiver.inspector().system().allocatedBytes()).isLessThan(LIMIT / 3);
                });
        stuck = false;

        Pod.EVENTUALLY.ignoreException(InboxFullException.class)
                .untilAsserted(() -> assertThat(sinks.of(sink).getCount()).isEqualTo(accepted));
        Pod.EVENTUALLY.ignoreException(InboxFullException.class).until(() -> {
            sinks.send(sink, one -> one.take(TEXT));
            return true;
        });
    }

    /** Waits for room in the stream, as a caller would if the test did not need quick refusals. */
    private static void awaitStream(Runnable call) {
        while (true) {
            try {
                call.run();
                return;
            } catch (InboxFullException e) {
                if (!String.valueOf(e.getMessage()).startsWith("The inbox of domain 1")) {
                    throw e;
                }
                Thread.yield();
            }
        }
    }

    private static long capacity(Engine system) {
        Actors<Note> notes = system.actors(Note.class);
        return Flood.capacity(_ -> {
            var _ = notes.of(notes.create()).write(PAGE);
        }, HandlerFailedException.class);
    }

    private static Engine domain(int number) {
        return new ActorSystemBuilder().domain(new DomainIdentity(number, 1, number, Map.of()))
                .actorType(Sink.class)
                .actorType(Note.class)
                .workers(2)
                .partitions(1)
                .memoryLimit(LIMIT)
                .inboxWait(Duration.ZERO)
                .askTimeout(Pod.PATIENCE)
                .start();
    }

    private static Links links(int number, MessageTypes messages, ChunkStorage memory) throws IOException {
        return new Links(new LinkSettings("test", "m" + number, number,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), messages, new BlockPool(memory, 1 << 14),
                Optional.empty()));
    }

    private static void join(Links links, Engine system, int other, Topology topology) {
        links.update(topology);
        system.endpoint().add(other);
        system.endpoint().onStop(() -> links.remove(system.domain()));
        links.add(system.streams());
    }
}
