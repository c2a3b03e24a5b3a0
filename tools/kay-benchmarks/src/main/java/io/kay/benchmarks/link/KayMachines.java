package io.kay.benchmarks.link;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

import io.kay.cluster.transport.LinkSettings;
import io.kay.cluster.transport.Links;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.link.stream.Location;
import io.kay.internal.link.stream.Machine;
import io.kay.internal.link.stream.Topology;
import io.kay.internal.memory.ChunkStorage;
import io.kay.link.DomainIdentity;

/** Machines with a system each, linked as in a cluster that has nothing else to agree on. */
public final class KayMachines implements AutoCloseable {

    private static final int BLOCK_BYTES = 64 << 10;

    private final ChunkStorage memory = new ChunkStorage();
    private final List<Engine> systems = new ArrayList<>();
    private final List<Links> links = new ArrayList<>();

    /**
     * Starts and links them.
     *
     * @param tls for all links; empty for plain TCP
     * @param builders makes the builder of each system
     */
    public KayMachines(int count, Optional<SSLContext> tls, Supplier<ActorSystemBuilder> builders) throws IOException {
        List<Machine> machines = new ArrayList<>();
        Map<Integer, Location> domains = new HashMap<>();
        for (int i = 0; i < count; i++) {
            Engine system = builders.get().domain(new DomainIdentity(i, 1, i, Map.of())).start();
            systems.add(system);
            links.add(new Links(new LinkSettings("benchmark", "m" + i, i,
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), system.endpoint().messages(),
                    new BlockPool(memory, BLOCK_BYTES), tls.map(context -> () -> context))));
            machines.add(new Machine("m" + i, i, links.get(i).address()));
            domains.put(i, new Location("m" + i, 1, 1));
        }
        for (int i = 0; i < count; i++) {
            Engine system = systems.get(i);
            domains.keySet().stream().filter(other -> other != system.domain()).forEach(system.endpoint()::add);
            links.get(i).update(new Topology(1, machines, domains));
            links.get(i).add(system.streams());
        }
    }

    /** The system of a machine. */
    public Engine system(int machine) {
        return systems.get(machine);
    }

    @Override
    public void close() {
        links.forEach(Links::close);
        systems.forEach(Engine::close);
        memory.close();
    }
}
