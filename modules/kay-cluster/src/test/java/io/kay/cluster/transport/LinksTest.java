package io.kay.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Slow;
import io.kay.fixtures.links.TestDomain;
import io.kay.internal.link.Channel;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.link.stream.Location;
import io.kay.internal.link.stream.Topology;
import io.kay.link.LinkView;

/** Links with real sockets. */
@Timeout(300)
@Slow
class LinksTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static void sendAll(TestMachine from, TestMachine to, Channel channel, long first, long end) {
        for (long next = first; next < end; next += 8) {
            from.domain.send(to.domain.domain(), channel, LongStream.range(next, Math.min(end, next + 8)).toArray());
        }
    }

    private static void awaitAll(TestMachine from, TestMachine to, Channel channel, long end) {
        StreamId stream = from.to(to, channel);
        await().atMost(PATIENCE).until(() -> to.domain.received(stream).size() >= end);
        assertThat(to.domain.received(stream)).isEqualTo(LongStream.range(0, end).boxed().toList());
    }

    @Test
    void messagesPassBothWaysInOrder() throws InterruptedException {
        try (TestMachine one = TestMachine.plain("m1", 1); TestMachine two = TestMachine.plain("m2", 2)) {
            TestMachine.connect(one, two);

            for (Channel channel : Channel.values()) {
                sendAll(one, two, channel, 0, 20_000);
                sendAll(two, one, channel, 0, 20_000);
            }

            for (Channel channel : Channel.values()) {
                awaitAll(one, two, channel, 20_000);
                awaitAll(two, one, channel, 20_000);
            }
            assertThat(one.links.drain(1, PATIENCE, true)).isTrue();
            LinkView view = one.links.views().getFirst();
            assertThat(view.machine()).isEqualTo("m2");
            assertThat(view.connected()).isTrue();
            assertThat(view.unconfirmedBytes()).isZero();
            assertThat(view.missingMessages()).isZero();
            assertThat(view.bytesSent()).isGreaterThan(40_000 * 16);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"m1", "m2"})
    void whatADomainHasNotKeptIsNotConfirmed(String machine) throws InterruptedException {
        try (TestMachine one = TestMachine.plain("m1", 1); TestMachine two = TestMachine.plain("m2", 2)) {
            TestDomain receiver = new TestDomain(3);
            (machine.equals("m1") ? one : two).links.add(new DomainStreams(receiver, 0));
            receiver.keeping(false);
            Map<Integer, Location> where =
                    Map.of(1, new Location("m1", 1, 0), 2, new Location("m2", 1, 0), 3, new Location(machine, 1, 0));
            List.of(one, two)
                    .forEach(each -> each.links.update(new Topology(1, List.of(one.machine(), two.machine()), where)));
            StreamId stream = new StreamId(1, 3, Channel.USER);

            one.domain.send(3, Channel.USER, 0, 1, 2);

            await().atMost(PATIENCE).until(() -> receiver.received(stream).size() == 3);
            assertThat(one.links.drain(1, Duration.ofMillis(100), true)).isFalse();
            receiver.keeping(true);
            assertThat(one.links.drain(1, PATIENCE, true)).isTrue();
        }
    }

    @Test
    void aDomainDoesNotWaitForWhatItsNeighbourSent() throws InterruptedException {
        try (TestMachine one = TestMachine.plain("m1", 1); TestMachine two = TestMachine.plain("m2", 2)) {
            one.links.add(new DomainStreams(new TestDomain(3), 0));
            two.domain.keeping(false);
            Map<Integer, Location> where =
                    Map.of(1, new Location("m1", 1, 0), 2, new Location("m2", 1, 0), 3, new Location("m1", 1, 0));
            List.of(one, two)
                    .forEach(each -> each.links.update(new Topology(1, List.of(one.machine(), two.machine()), where)));

            one.domain.send(2, Channel.USER, 0);

            assertThat(one.links.drain(1, Duration.ZERO, true)).isFalse();
            assertThat(one.links.drain(3, Duration.ZERO, true)).isTrue();
        }
    }

    @Test
    void onlyThoseWhoLoseTheirStateWaitForAMachineThatIsGone() throws IOException, InterruptedException {
        try (TestMachine one = TestMachine.plain("m1", 1)) {
            try (TestMachine two = TestMachine.plain("m2", 2)) {
                TestMachine.connect(one, two);
                await().atMost(PATIENCE).until(() -> one.links.views().getFirst().connected());
            }
            await().atMost(PATIENCE).until(() -> !one.links.views().getFirst().connected());

            one.domain.send(2, Channel.USER, 0, 1);

            assertThat(one.links.drain(1, Duration.ofMillis(100), true)).isFalse();
            assertThat(one.links.drain(1, Duration.ZERO, false)).isTrue();
        }
    }

    @Test
    void nothingIsLostWhileTheConnectionIsCutAgainAndAgain() throws IOException {
        Random random = new Random(1);
        try (TestMachine one = TestMachine.plain("m1", 1);
                TestMachine two = TestMachine.plain("m2", 2);
                Proxy proxy = new Proxy(two.links.address())) {
            TestMachine.connect(1, List.of(one.machine(), two.at(proxy.address())), one, two);

            int end = 0;
            for (int cut = 0; cut < 30; cut++) {
                int before = end;
                end += 1_000;
                sendAll(one, two, Channel.USER, before, end);
                sendAll(two, one, Channel.USER, before, end);
                sendAll(two, one, Channel.ESSENTIAL, before, end);
                int enough = before + random.nextInt(1_000);
                await().pollInterval(Duration.ofMillis(1))
                        .atMost(PATIENCE)
                        .until(() -> two.domain.received(one.to(two, Channel.USER)).size() > enough);
                proxy.cut();
            }

            awaitAll(one, two, Channel.USER, end);
            awaitAll(two, one, Channel.USER, end);
            awaitAll(two, one, Channel.ESSENTIAL, end);
            assertThat(one.links.views().getFirst().reconnects()).isGreaterThan(10);
        }
    }

    @Test
    void aMachineThatDoesNotReadHoldsUpOnlyItsOwnLink() throws IOException {
        try (TestMachine one = TestMachine.plain("m1", 1);
                TestMachine two = TestMachine.plain("m2", 2);
                TestMachine three = TestMachine.plain("m3", 3);
                Proxy proxy = new Proxy(two.links.address())) {
            TestMachine.connect(1, List.of(one.machine(), two.at(proxy.address()), three.machine()), one, two, three);
            sendAll(one, two, Channel.USER, 0, 8);
            awaitAll(one, two, Channel.USER, 8);

            proxy.freeze(true);
            sendAll(one, two, Channel.USER, 8, 500_000);
            sendAll(one, three, Channel.USER, 0, 20_000);
            awaitAll(one, three, Channel.USER, 20_000);
            assertThat(two.domain.received(one.to(two, Channel.USER))).hasSizeLessThan(500_000);
            proxy.freeze(false);

            awaitAll(one, two, Channel.USER, 500_000);
        }
    }

    @Test
    void aFullDomainLetsItsSendersWaitButTakesEssentialMessages() {
        try (TestMachine one = TestMachine.plain("m1", 1); TestMachine two = TestMachine.plain("m2", 2)) {
            TestMachine.connect(one, two);
            two.domain.full(true);

            sendAll(one, two, Channel.USER, 0, 400_000);
            sendAll(one, two, Channel.ESSENTIAL, 0, 20_000);
            awaitAll(one, two, Channel.ESSENTIAL, 20_000);
            assertThat(two.domain.received(one.to(two, Channel.USER))).isEmpty();
            two.domain.full(false);

            awaitAll(one, two, Channel.USER, 400_000);
        }
    }

    @Test
    void whoeverSendsRandomBytesIsRefused() throws IOException {
        try (TestMachine one = TestMachine.plain("m1", 1); TestMachine two = TestMachine.plain("m2", 2)) {
            Random random = new Random(1);
            for (int i = 0; i < 100; i++) {
                byte[] bytes = new byte[1 + random.nextInt(200)];
                random.nextBytes(bytes);
                try (Socket socket = new Socket(two.links.address().getAddress(), two.links.address().getPort())) {
                    socket.getOutputStream().write(bytes);
                    socket.shutdownOutput();
                    assertThat(socket.getInputStream().read()).isEqualTo(-1);
                } catch (SocketException e) {
                    // reset: refused as well
                }
            }

            TestMachine.connect(one, two);
            sendAll(one, two, Channel.USER, 0, 100);

            awaitAll(one, two, Channel.USER, 100);
        }
    }

    @Test
    void domainsOfOneMachineExchangeMessagesWithoutASocket() {
        try (TestMachine one = TestMachine.plain("m1", 1)) {
            TestDomain other = new TestDomain(2);
            one.links.add(new DomainStreams(other, 0));
            one.links.update(new Topology(1, List.of(one.machine()),
                    Map.of(1, new Location("m1", 1, 0), 2, new Location("m1", 1, 0))));

            for (long next = 0; next < 20_000; next++) {
                one.domain.send(2, Channel.USER, next);
                other.send(1, Channel.USER, next);
            }

            await().atMost(PATIENCE)
                    .until(() -> other.received(new StreamId(1, 2, Channel.USER)).size() == 20_000
                            && one.domain.received(new StreamId(2, 1, Channel.USER)).size() == 20_000);
            assertThat(other.received(new StreamId(1, 2, Channel.USER))).isSorted();
        }
    }
}
