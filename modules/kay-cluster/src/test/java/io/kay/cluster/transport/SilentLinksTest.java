package io.kay.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Relay;
import io.kay.fixtures.Relay.Fault;
import io.kay.fixtures.Slow;
import io.kay.internal.link.Channel;

/** Links behind a gateway that forgets connections. */
@Slow
class SilentLinksTest {

    @Test
    void anIdleLinkThatIsForgottenComesBackAlthoughItsNextHandshakeIsForgottenToo() throws IOException {
        try (TestMachine one = TestMachine.plain("m1", 1);
                TestMachine two = TestMachine.plain("m2", 2);
                Relay relay = new Relay(two.links.address().getPort())) {
            var gateway = new InetSocketAddress(InetAddress.getLoopbackAddress(), relay.port());
            TestMachine.connect(1, List.of(one.machine(), two.at(gateway)), one, two);
            await().until(() -> one.links.views().getFirst().connected());
            int next = relay.connections();

            relay.failAt(new Relay.Step(next, 1, true), Fault.FORGET, () -> {});
            relay.failAll(Fault.FORGET);

            await().until(() -> relay.connections() > next + 1);
            one.domain.send(two.domain.domain(), Channel.USER, new long[] {7});
            await().untilAsserted(() -> assertThat(two.domain.received(one.to(two, Channel.USER))).containsExactly(7L));
            assertThat(relay.isClosedByClient(next)).isTrue();
        }
    }
}
