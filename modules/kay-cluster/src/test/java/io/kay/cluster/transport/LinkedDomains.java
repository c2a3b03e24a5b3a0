package io.kay.cluster.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.links.Chatter;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.link.stream.Location;
import io.kay.internal.link.stream.Machine;
import io.kay.internal.link.stream.Topology;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.link.DomainIdentity;

/** Domains with chatters that restart while links connect them. */
final class LinkedDomains implements AutoCloseable {

    private final Path directory;
    private final ChunkStorage memory = new ChunkStorage();
    private final List<Links> links = new ArrayList<>();
    private final Engine[] engines;

    /**
     * Starts new domains.
     *
     * @param machines how many share them
     */
    LinkedDomains(Path directory, int domains, int machines) {
        this.directory = directory;
        this.engines = new Engine[domains];
        MessageTypes messages = new MessageTypes(ActorTypeDefinitions.of(Chatter.class).handled());
        List<Machine> all = new ArrayList<>();
        for (int i = 0; i < machines; i++) {
            try {
                links.add(new Links(new LinkSettings("test", "m" + i, i,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), messages,
                        new BlockPool(memory, 1 << 14), Optional.empty())));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            all.add(new Machine("m" + i, i, links.get(i).address()));
        }
        Map<Integer, Location> where = new HashMap<>();
        for (int domain = 0; domain < domains; domain++) {
            where.put(domain, new Location("m" + domain % machines, 1, 1));
        }
        links.forEach(each -> each.update(new Topology(1, all, where)));
        for (int domain = 0; domain < domains; domain++) {
            start(domain, 1);
        }
    }

    Engine get(int domain) {
        return engines[domain];
    }

    private Links linksOf(int domain) {
        return links.get(domain % links.size());
    }

    /** Starts a domain from its newest snapshot. */
    void start(int domain, int incarnation) {
        ActorSystemBuilder builder = new ActorSystemBuilder().name("domain-" + domain)
                .domain(new DomainIdentity(domain, incarnation, ThreadLocalRandom.current().nextLong(), Map.of()))
                .actorType(Chatter.class)
                .workers(1)
                .askTimeout(Duration.ofMinutes(5))
                .inboxWait(Duration.ofMinutes(5)) // senders wait while a domain restarts
                .snapshots(SnapshotSettings.in(directoryOf(domain)));
        Engine engine = builder.start();
        IntStream.range(0, engines.length).filter(other -> other != domain).forEach(engine.endpoint()::add);
        engine.endpoint().shareKeys(List.of(IntStream.range(0, engines.length).boxed().toList()));
        engine.endpoint().onStop(() -> linksOf(domain).remove(domain));
        linksOf(domain).add(engine.streams());
        engines[domain] = engine;
    }

    private Path directoryOf(int domain) {
        return directory.resolve("domain-" + domain);
    }

    /** Makes a stopped domain one that has crashed after the snapshot before. */
    void forgetNewestSnapshot(int domain) throws IOException {
        Disk.REAL.deleteTree(SnapshotDirectory.snapshots(directoryOf(domain)).getLast());
    }

    @Override
    public void close() {
        for (Engine engine : engines) {
            engine.stop(Duration.ZERO);
        }
        links.forEach(Links::close);
        memory.close();
    }
}
