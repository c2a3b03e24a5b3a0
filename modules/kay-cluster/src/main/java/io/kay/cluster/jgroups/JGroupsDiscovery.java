package io.kay.cluster.jgroups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jgroups.Address;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.JDBC_PING2;
import org.jgroups.protocols.PingData;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.dns.DNS_PING;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.NameCache;
import org.jgroups.util.Responses;
import org.jgroups.util.Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.ClusterSettings;
import io.kay.cluster.Discovery;
import io.kay.cluster.jgroups.NetworkProblems.Kind;

/**
 * Finds machines by asking at the addresses that {@link AddressPoller}s know. JGroups' own protocols for DNS and JDBC
 * block the threads that install and merge views, and the one for JDBC takes each row for a machine that runs.
 */
final class JGroupsDiscovery extends TCPPING {

    private static final Logger LOG = LoggerFactory.getLogger(JGroupsDiscovery.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    /** How long a stop waits for its row to be deleted. */
    private static final Duration LEAVE = Duration.ofSeconds(1);
    /** Requests in the search at a start. The first is lost if a connection takes too long. */
    private static final int REQUESTS = 3;

    private final ClusterSettings settings;
    private final NetworkProblems problems;
    private volatile List<AddressPoller> pollers = List.of(); // written by the thread that connects, read by any

    JGroupsDiscovery(ClusterSettings settings, NetworkProblems problems) {
        this.settings = settings;
        this.problems = problems;
        initial_hosts_set_programmatically = true;
        num_discovery_runs = REQUESTS;
        // A version of kay that uses these protocols answers only to their ids, and has to be noticed.
        setId(ClassConfigurator.getProtocolId(switch (settings.discovery()) {
            case Discovery.Seeds _ -> TCPPING.class;
            case Discovery.Dns _ -> DNS_PING.class;
            case Discovery.Jdbc _ -> JDBC_PING2.class;
        }));
    }

    /** On the thread that starts the machine, when its port is open. */
    @Override
    public void handleConnect() {
        pollers = sources().map(source -> new AddressPoller(source, INTERVAL, problems)).toList();
        pollers.forEach(AddressPoller::start);
        long deadline =
                System.nanoTime() + Math.min(settings.detection().toNanos(), settings.joinTimeout().toNanos() / 2);
        try {
            for (AddressPoller poller : pollers) {
                poller.awaitFirstAnswer(deadline);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Stream<AddressSource> sources() {
        return switch (settings.discovery()) {
            case Discovery.Seeds seeds ->
                seeds.addresses().stream().map(seed -> new AddressSource.Host(seed.getHostString(), seed.getPort()));
            case Discovery.Dns dns -> Arrays.stream(dns.name().split(","))
                    .map(name -> new AddressSource.Host(name.strip(), settings.port() + 1));
            case Discovery.Jdbc jdbc -> {
                DiscoveryTable.Row own = new DiscoveryTable.Row(Util.addressToString(local_addr), settings.machine(),
                        transport.localPhysicalAddress().printIpAddress());
                yield Stream.of(new AddressSource.Database(
                        new DiscoveryTable(jdbc.dataSource(), settings.cluster(), own), this::memberIds));
            }
        };
    }

    private Set<String> memberIds() {
        View current = view;
        return current == null ? Set.of()
                : current.getMembers().stream().map(Util::addressToString).collect(Collectors.toSet());
    }

    @Override
    public void findMembers(List<Address> members, boolean initial, Responses responses) {
        initial_hosts = List.copyOf(pollers.stream()
                .flatMap(poller -> poller.addresses().stream())
                .<PhysicalAddress>map(IpAddress::new)
                .toList()); // immutable, so other threads may read the plain field
        super.findMembers(members, initial, responses);
        if (!initial && !(settings.discovery() instanceof Discovery.Seeds)) {
            clearDynamicHostList(); // the source lists all machines, and a former address may be somebody else's now
        }
    }

    /** Adds the coordinator, without whose address nobody can join or merge. So any one machine is enough as a seed. */
    @Override
    protected void sendDiscoveryResponse(List<PingData> own, Address asker) {
        List<PingData> answer = new ArrayList<>(own);
        Address coordinator = current_coord;
        PhysicalAddress endpoint = transport.getPhysicalAddressFromCache(coordinator);
        if (!is_coord && endpoint != null) {
            answer.add(new PingData(coordinator, true, NameCache.get(coordinator), endpoint).coord(true));
        }
        super.sendDiscoveryResponse(answer, asker);
    }

    /** A machine that another one names is asked next. It counts only when it answers, as it may be dead. */
    @Override
    protected void handleDiscoveryResponse(PingData named, Address sender) {
        if (sender.equals(named.getAddress())) {
            super.handleDiscoveryResponse(named, sender);
        } else {
            addDiscoveryResponseToCaches(named.getAddress(), named.getLogicalName(), named.getPhysicalAddr());
        }
    }

    /** Gets both who asks and who answers. */
    @Override
    protected void addResponse(PingData other, boolean overwrite) {
        if (JGroupsAddresses.node(other.getAddress()) != null) {
            super.addResponse(other, overwrite);
            return;
        }
        String problem = other.getLogicalName() + " at " + other.getPhysicalAddr() + " runs a version of kay that"
                + " cannot share the cluster " + settings.cluster() + " with this one. There is no rolling upgrade"
                + " between them: stop all machines once, then start them with the newer version";
        if (problems.report(Kind.VERSION, problem) && is_server) {
            LOG.warn("{}", problem);
        }
    }

    @Override
    public void stop() {
        super.stop();
        pollers.forEach(AddressPoller::stop);
        long deadline = System.nanoTime() + LEAVE.toNanos();
        try {
            for (AddressPoller poller : pollers) {
                poller.awaitEnd(deadline);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
