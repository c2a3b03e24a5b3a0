package io.kay.cluster;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.DirectoryInUseException;
import io.kay.engine.Engine;
import io.kay.link.Links;

/**
 * Runs the domains that the table gives to this machine, and stops those that it gives to others. The directory of a domain
 * is locked while a machine runs it, so the next one resumes exactly where this one has stopped. One thread at a time.
 */
final class DomainHost {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    private final String machine;
    private final Function<ClusterDomain, Engine> systems;
    private final DomainDirectories directories;
    private final ClusterMember member;
    private final Links links;
    private final Duration patience;
    /** By number. Other threads read it. */
    private final Map<Integer, HostedDomain> running = new ConcurrentHashMap<>();
    /** Version of the last table. Following it again would only take time from a domain that moves here. */
    private long followed = -1;

    /**
     * The domains of this machine.
     *
     * @param systems builds and restores the system of a domain
     * @param patience how long a domain drains its inboxes when it stops
     */
    DomainHost(String machine, Function<ClusterDomain, Engine> systems, DomainDirectories directories,
            ClusterMember member, Links links,
            Duration patience) {
        this.machine = machine;
        this.systems = systems;
        this.directories = directories;
        this.member = member;
        this.links = links;
        this.patience = patience;
    }

    /** The domains that run here. Any thread. */
    Map<Integer, HostedDomain> running() {
        return running;
    }

    /** Starts a domain that was built for this machine. */
    void start(Engine engine, ClusterTable table) {
        HostedDomain domain = new HostedDomain(engine, links, patience);
        running.put(engine.domain(), domain);
        domain.follow(table);
        domain.start();
    }

    /**
     * Does what a table asks of this machine.
     *
     * @return whether to try again soon, as another machine has not yet stopped a domain
     */
    boolean follow(ClusterTable table) {
        if (table.version() != followed) {
            links.update(table.topology());
            running.values().forEach(domain -> domain.follow(table));
            followed = table.version();
        }
        running.values().forEach(domain -> domain.participate(table.snapshots(), member));
        boolean waits = false;
        for (ClusterDomain domain : table.domains().values()) {
            if (isOurs(domain) && !running.containsKey(domain.number())) {
                Optional<Engine> resumed = resume(domain);
                // With an older table it could spawn an instance whose key it has passed on before.
                resumed.ifPresent(engine -> start(engine, member.table()));
                waits |= resumed.isEmpty();
                continue;
            }
            directories.forget(domain.number());
            if (domain.state() == ClusterDomain.State.MOVING && domain.owner().equals(machine)) {
                release(domain);
            }
        }
        return waits;
    }

    /** Whether this machine is to run a domain. If the next machine could not, it comes back to this one. */
    boolean isOurs(ClusterDomain domain) {
        return domain.target().equals(machine)
                || (domain.state() == ClusterDomain.State.RUNNING && domain.owner().equals(machine));
    }

    /**
     * Resumes a domain that was given to this machine, and tells the others. Its handlers do not run before.
     *
     * @return its system, not started; empty if another machine still runs it or this one must not
     */
    Optional<Engine> resume(ClusterDomain domain) {
        if (directories.readAhead(domain.number())) {
            return Optional.empty();
        }
        Engine engine;
        try {
            engine = systems.apply(domain);
        } catch (DirectoryInUseException e) {
            LOG.debug("Another machine has just locked domain {}", domain.number(), e);
            return Optional.empty();
        } catch (RuntimeException e) { // whatever the application threw: another machine may succeed
            LOG.error("Domain {} cannot resume on {}; another machine may try", domain.number(), machine, e);
            decline(domain);
            return Optional.empty();
        }
        boolean taken = false;
        try {
            member.taken(domain);
            taken = true;
            LOG.info("Domain {} resumes on {}", domain.number(), machine);
            return Optional.of(engine);
        } catch (ClusterException e) {
            LOG.warn("Domain {} does not resume on {}: {}", domain.number(), machine, e.getMessage());
            return Optional.empty();
        } finally {
            if (!taken) {
                engine.stop(Duration.ZERO);
            }
        }
    }

    /** If the cluster does not answer, the domain is still meant for this machine, which tries again. */
    private void decline(ClusterDomain domain) {
        try {
            member.declined(domain);
        } catch (ClusterException e) {
            LOG.warn("Domain {} is not given back yet: {}", domain.number(), e.getMessage());
        }
    }

    /** Stops a domain, which saves its state for the next machine: most of it while its handlers still run. */
    private void release(ClusterDomain domain) {
        HostedDomain hosted = running.remove(domain.number());
        if (hosted != null) {
            hosted.engine().snapshots().ifPresent(snapshots -> {
                var _ = snapshots.prepareLast().handle((_, _) -> domain).join();
            });
            hosted.engine().stop(patience);
            LOG.info("Domain {} has stopped on {} and moves to {}", domain.number(), machine, domain.target());
        }
    }
}
