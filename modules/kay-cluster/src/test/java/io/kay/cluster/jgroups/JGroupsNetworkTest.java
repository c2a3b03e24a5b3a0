package io.kay.cluster.jgroups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;

import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.protocols.JDBC_PING2;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ExtendedUUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterException.Reason;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.Discovery;
import io.kay.cluster.jgroups.DiscoveryTable.Row;
import io.kay.cluster.transport.Network.Node;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

/** On a busy computer a starting machine may miss the others, so a start that must be refused is repeated. */
@Timeout(300)
@Slow
class JGroupsNetworkTest {

    private final Networks networks = new Networks();
    private final int port = FreePorts.two();
    private Discovery discovery = Networks.seeds(port);

    private record Received(Node sender, byte[] message) {}

    @AfterEach
    void close() {
        networks.close();
    }

    private JGroupsNetwork first() {
        return networks.connect(Networks.settings("a", port, discovery), 1);
    }

    private ClusterSettings another(String name) {
        return Networks.settings(name, FreePorts.two(), discovery);
    }

    private static List<Received> listen(JGroupsNetwork network) {
        List<Received> received = new CopyOnWriteArrayList<>();
        network.listen((sender, message) -> received.add(new Received(sender, message)));
        return received;
    }

    @Test
    void messagesOfAnySizeArriveAndNameTheirSender() {
        JGroupsNetwork a = first();
        JGroupsNetwork b = networks.connect(another("b"), -2);
        Networks.awaitMeeting(a, b);
        List<Received> received = listen(a);
        byte[] large = new byte[1 << 20];
        new Random(1).nextBytes(large);

        b.send("nobody", new byte[1]);
        b.send("a", large);
        await().until(() -> received.size() == 1);
        a.send("a", new byte[0]);

        await().until(() -> received.size() == 2);
        assertThat(received.getFirst().sender()).isEqualTo(new Node("b", -2));
        assertThat(received.getFirst().message()).isEqualTo(large);
        assertThat(received.getLast().sender()).isEqualTo(new Node("a", 1));
        assertThat(received.getLast().message()).isEmpty();
        b.close();
        await().until(() -> a.reachable().equals(Set.of(new Node("a", 1))));
    }

    /** A released machine sends its consensus behind a 0, and may send requests of its endpoint behind a 1. */
    @Test
    void messagesHaveTheBytesOfReleasedVersions() {
        assertThat(JGroupsNetwork.framed(new byte[] {7, 8})).containsExactly(0, 7, 8);
        assertThat(JGroupsNetwork.content(new BytesMessage(null, new byte[] {9, 0, 7, 8, 9}, 1, 3)))
                .containsExactly(7, 8);
        assertThat(JGroupsNetwork.content(new BytesMessage(null, new byte[] {1, 7, 8}))).isNull();
    }

    @Test
    void anyOneMachineIsEnoughAsASeed() {
        JGroupsNetwork a = first();
        ClusterSettings seed = another("b");
        JGroupsNetwork b = networks.connect(seed, 2);
        Networks.awaitMeeting(a, b);
        discovery = Networks.seeds(seed.port());

        Networks.awaitMeeting(a, b, networks.connect(another("c"), 3));
    }

    @Test
    void aTakenNameIsRefusedAndThePortIsFreeAgain() {
        JGroupsNetwork a = first();
        ClusterSettings twin =
                another("a").times(Duration.ofMillis(500), ClusterSettings.DETECTION, ClusterSettings.PATIENCE);

        await().untilAsserted(() -> assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> networks.connect(twin, 2).close())
                .withMessageContaining("has a machine named a already")
                .returns(Reason.NAME, ClusterException::reason));

        Networks.awaitMeeting(a, networks.connect(Networks.settings("b", twin.port(), discovery), 3));
    }

    @Test
    void aTakenNameIsWaitedFor() throws Exception {
        JGroupsNetwork a = first();
        JGroupsNetwork before = networks.connect(another("b"), 2);
        Networks.awaitMeeting(a, before);
        FutureTask<JGroupsNetwork> next = new FutureTask<>(() -> networks.connect(another("b"), 3));
        Thread starting = Thread.ofPlatform().daemon().start(next);
        await().until(() -> next.isDone()
                || Stream.of(starting.getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("pause")));

        before.close();

        JGroupsNetwork after = next.get();
        await().until(() -> after.reachable().equals(Set.of(new Node("a", 1), new Node("b", 3))));
    }

    @Test
    void twoMachinesOfOneNameThatMeetInAMergeBothGetItsMessages() {
        int other = FreePorts.two();
        JGroupsNetwork one = first();
        JGroupsNetwork two = networks.connect(Networks.settings("a", other, Networks.seeds(other)), 2);
        JGroupsNetwork b = networks.connect(Networks.settings("b", FreePorts.two(), Networks.seeds(port, other)), 3);
        Networks.awaitMeeting(one, two, b);
        List<Received> ofOne = listen(one);
        List<Received> ofTwo = listen(two);

        b.send("a", new byte[1]);

        await().until(() -> ofOne.size() == 1 && ofTwo.size() == 1);
    }

    @Test
    void machinesMeetByADatabaseThatHasStaleRowsAndDoNotWaitForItAfterwards() throws SQLException {
        DataSource database = Databases.at(Databases.inMemory(), false);
        Row killed = new Row("uuid://" + UUID.randomUUID(), "c", "127.0.0.1:" + FreePorts.two());
        new DiscoveryTable(database, "kay", killed).refresh(Set.of());
        Set<String> callers = ConcurrentHashMap.newKeySet();
        AtomicBoolean silent = new AtomicBoolean();
        CompletableFuture<Void> end = new CompletableFuture<>();
        discovery = new Discovery.Jdbc(Databases.of(() -> {
            callers.add(Thread.currentThread().getName());
            if (silent.get()) {
                end.get();
            }
            return database.getConnection();
        }));
        JGroupsNetwork a = first();
        JGroupsNetwork b = networks.connect(another("b"), 2);
        Networks.awaitMeeting(a, b);

        silent.set(true);
        a.close();

        Networks.awaitMeeting(b);
        end.complete(null);
        assertThat(callers).containsExactly("kay-cluster-discovery-login");
    }

    @Test
    void aMachineDoesNotStartBesideOneOfAnOlderVersion() throws Exception {
        try (JChannel old = olderVersion(port)) {
            old.connect("kay");

            await().untilAsserted(() -> assertThatThrownBy(() -> networks.connect(another("b"), 2).close())
                    .hasMessageContainingAll("old at 127.0.0.1:" + (port + 1), "no rolling upgrade", "stop all"));
            assertThat(old.getView().size()).isOne();
        }
    }

    @Test
    void aMachineOfAnOlderVersionIsRefusedInsteadOfFoundingItsOwnCluster() {
        JGroupsNetwork a = first();

        await().untilAsserted(() -> {
            try (JChannel old = olderVersion(FreePorts.two())) {
                assertThatThrownBy(() -> old.connect("kay")).hasStackTraceContaining("runs another version of kay");
            }
        });

        assertThat(a.reachable()).containsExactly(new Node("a", 1));
        await().untilAsserted(() -> assertThat(a.obstacle()).contains("old at 127.0.0.1", "no rolling upgrade"));
    }

    @Test
    void versionsAlsoNoticeEachOtherByADatabase() throws Exception {
        discovery = new Discovery.Jdbc(Databases.at(Databases.inMemory(), true));

        aMachineDoesNotStartBesideOneOfAnOlderVersion();
        aMachineOfAnOlderVersionIsRefusedInsteadOfFoundingItsOwnCluster();
    }

    /** Discovers and joins by JGroups' own protocols, and its address names an earlier version. */
    private JChannel olderVersion(int own) throws Exception {
        TCP tcp = new JGroupsTransport(5_000);
        tcp.setBindAddress(InetAddress.ofLiteral("127.0.0.1")).setBindPort(own + 1).setPortRange(0);
        Protocol ping = discovery instanceof Discovery.Jdbc(DataSource database)
                ? new JDBC_PING2().setDataSource(database)
                : new TCPPING().setInitialHosts(List.of(new InetSocketAddress("127.0.0.1", port + 1)));
        return new JChannel(tcp, ping, new NAKACK2(), new UNICAST3(),
                new GMS().setJoinTimeout(own == port ? 1 : 3_000).printLocalAddress(false)).name("old")
                .addAddressGenerator(
                        () -> ExtendedUUID.randomUUID("old").put("kay2", "old/1".getBytes(StandardCharsets.UTF_8)));
    }
}
