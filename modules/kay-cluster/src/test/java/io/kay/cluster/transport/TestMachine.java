package io.kay.cluster.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

import io.kay.fixtures.links.TestDomain;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.link.Channel;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.link.stream.Location;
import io.kay.internal.link.stream.Machine;
import io.kay.internal.link.stream.Topology;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.message.MessageTypes;

/** A machine with real sockets and one domain without an engine. */
final class TestMachine implements AutoCloseable {

    final String name;
    final long incarnation;
    final TestDomain domain;
    final Links links;
    private final ChunkStorage storage = new ChunkStorage();

    TestMachine(String name, long incarnation, int domain, Optional<Supplier<SSLContext>> tls) {
        this.name = name;
        this.incarnation = incarnation;
        this.domain = new TestDomain(domain);
        try {
            links = new Links(new LinkSettings("city", name, incarnation,
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), new MessageTypes(List.of()),
                    new BlockPool(storage, 1 << 14), tls));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        links.add(new DomainStreams(this.domain, 0));
    }

    static TestMachine plain(String name, int domain) {
        return new TestMachine(name, 1, domain, Optional.empty());
    }

    Machine at(InetSocketAddress address) {
        return new Machine(name, incarnation, address);
    }

    Machine machine() {
        return at(links.address());
    }

    StreamId to(TestMachine other, Channel channel) {
        return new StreamId(domain.domain(), other.domain.domain(), channel);
    }

    /** Links machines, each with its own domain. */
    static void connect(long version, List<Machine> machines, TestMachine... all) {
        Map<Integer, Location> domains = new HashMap<>();
        Stream.of(all).forEach(machine -> domains.put(machine.domain.domain(), new Location(machine.name, 1, 0)));
        Stream.of(all).forEach(machine -> machine.links.update(new Topology(version, machines, domains)));
    }

    static void connect(TestMachine... all) {
        connect(1, Stream.of(all).map(TestMachine::machine).toList(), all);
    }

    @Override
    public void close() {
        links.close();
        storage.close();
    }
}
