package io.kay.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.kay.fixtures.links.TestDomain;
import io.kay.internal.link.Channel;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.link.stream.Location;
import io.kay.internal.link.stream.Machine;
import io.kay.internal.link.stream.StreamsImage;
import io.kay.internal.link.stream.Topology;
import io.kay.link.LinkView;

/** Domains and machines that come, move and go, with real sockets. */
@Timeout(300)
class LinksMoveTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final StreamId STREAM = new StreamId(1, 9, Channel.USER);

    private static Topology topology(long version, String owner, int incarnation, List<Machine> machines) {
        return new Topology(version, machines, Map.of(1, new Location("m1", 1, 0), 9,
                new Location(owner, (int) version, incarnation)));
    }

    private static void awaitReceived(TestDomain domain, int end) {
        await().atMost(PATIENCE).until(() -> domain.received(STREAM).size() == end);
        assertThat(domain.received(STREAM)).isEqualTo(LongStream.range(0, end).boxed().toList());
    }

    @Test
    void aDomainThatMovesAgainAndAgainGetsEachMessageOnce() {
        try (TestMachine one = TestMachine.plain("m1", 1);
                TestMachine two = TestMachine.plain("m2", 2);
                TestMachine three = TestMachine.plain("m3", 3)) {
            List<TestMachine> all = List.of(one, two, three);
            List<Machine> machines = all.stream().map(TestMachine::machine).toList();
            TestDomain moving = new TestDomain(9);
            DomainStreams streams = new DomainStreams(moving, 0);
            all.getFirst().links.add(streams);
            long next = 0;

            for (int move = 1; move <= 30; move++) {
                TestMachine from = all.get((move - 1) % 3);
                TestMachine to = all.get(move % 3);
                for (int i = 0; i < 200; i++) {
                    one.domain.send(9, Channel.USER, next++, next++);
                }
                from.links.remove(9);
                StreamsImage image = streams.whileStill(state -> state);
                streams = new DomainStreams(moving, 0, image);
                to.links.add(streams);
                Topology topology = topology(move, to.name, 0, machines);
                all.forEach(machine -> machine.links.update(topology));
            }

            awaitReceived(moving, (int) next);
        }
    }

    @Test
    void messagesToADomainThatHasEndedAreReleased() {
        try (TestMachine one = TestMachine.plain("m1", 1)) {
            Machine gone = new Machine("m2", 1, one.links.address());
            one.links.update(topology(1, "m2", 0, List.of(one.machine())));
            DomainStreams streams = new DomainStreams(new TestDomain(5), 0, new StreamsImage(0,
                    List.of(new StreamsImage.Sending(new StreamId(5, 9, Channel.USER), 2,
                            List.of(new StreamsImage.Unconfirmed(0, 0, one.domain.blockOf(1, 2))))),
                    List.of()));
            one.links.add(streams);
            assertThat(streams.isDrained(Set.of(9))).isFalse();

            one.links.update(new Topology(2, List.of(one.machine(), gone), Map.of(1, new Location("m1", 1, 0))));

            assertThat(streams.isDrained(Set.of(9))).isTrue();
            assertThat(streams.<StreamsImage>whileStill(image -> image).sending()).allMatch(end -> end.sent() == 0);
        }
    }

    @Test
    void aMachineThatStartsAgainIsLinkedAgain() {
        try (TestMachine one = TestMachine.plain("m1", 1)) {
            TestDomain domain = new TestDomain(9);
            StreamsImage image = StreamsImage.EMPTY;
            for (int start = 1; start <= 3; start++) {
                try (TestMachine two = new TestMachine("m2", start, 2, Optional.empty())) {
                    DomainStreams streams = new DomainStreams(domain, 0, image);
                    two.links.add(streams);
                    Topology topology = topology(start, "m2", 0, List.of(one.machine(), two.machine()));
                    two.links.update(topology);
                    one.links.update(topology);
                    one.domain.send(9, Channel.USER, start - 1);

                    awaitReceived(domain, start);
                    two.links.remove(9);
                    image = streams.whileStill(state -> state);
                }
            }
        }
    }

    @Test
    void aDomainLeavesEvenIfAPeerDoesNotRead() throws IOException {
        try (TestMachine one = TestMachine.plain("m1", 1);
                TestMachine two = TestMachine.plain("m2", 2);
                Proxy proxy = new Proxy(two.links.address())) {
            TestMachine.connect(1, List.of(one.machine(), two.at(proxy.address())), one, two);
            one.domain.send(2, Channel.USER, 0);
            await().atMost(PATIENCE).until(() -> two.domain.received(one.to(two, Channel.USER)).size() == 1);
            proxy.freeze(true);
            for (long next = 1; next < 500_000; next += 4) {
                one.domain.send(2, Channel.ESSENTIAL, next, next + 1, next + 2, next + 3);
            }

            one.links.remove(1);

            assertThat(one.links.drain(1, Duration.ofSeconds(1), true)).isTrue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void peersThatNeverAnswerHoldUpNobody() throws IOException {
        try (TestMachine one = TestMachine.plain("m1", 1);
                TestMachine two = TestMachine.plain("m2", 2);
                ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket silent = new Socket(two.links.address().getAddress(), two.links.address().getPort())) {
            Machine three = new Machine("m3", 1,
                    new InetSocketAddress(frozen.getInetAddress(), frozen.getLocalPort()));

            TestMachine.connect(1, List.of(one.machine(), two.machine(), three), one, two);
            one.domain.send(2, Channel.USER, 0);

            await().atMost(PATIENCE).until(() -> two.domain.received(one.to(two, Channel.USER)).size() == 1);
            assertThat(silent.isConnected()).isTrue();
            assertThat(one.links.views()).extracting(LinkView::connected).containsExactly(true, false);
        }
    }

    @Test
    void whatWasHeldIsSentAndConfirmedWithoutAnotherMessage() {
        try (TestMachine one = TestMachine.plain("m1", 1); TestMachine two = TestMachine.plain("m2", 2)) {
            TestDomain held = new TestDomain(9);
            DomainStreams streams = new DomainStreams(held, 0);
            two.links.add(streams);
            Topology topology = topology(1, "m2", 0, List.of(one.machine(), two.machine()));
            List.of(one, two).forEach(machine -> machine.links.update(topology));
            one.domain.send(9, Channel.USER, 0);
            awaitReceived(held, 1);
            StreamId back = new StreamId(9, 1, Channel.USER);

            Runnable release = two.links.hold(streams);
            held.send(1, Channel.USER, 7);
            one.domain.send(9, Channel.USER, 1);
            awaitReceived(held, 2);
            await().atMost(PATIENCE).until(streams.incoming(STREAM)::withholds);
            assertThat(one.domain.received(back)).isEmpty();
            assertThat(one.links.views().getFirst().unconfirmedBytes()).isPositive();
            release.run();

            await().atMost(PATIENCE).until(() -> one.domain.received(back).size() == 1);
            await().atMost(PATIENCE).until(() -> one.links.views().getFirst().unconfirmedBytes() == 0);
        }
    }
}
