package io.kay.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import javax.net.ssl.SSLContext;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Certificates;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.link.Channel;

/** Links with TLS: who has the right certificate gets in, others do not. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
@Promise(page = "SECURITY.md#links-between-machines", value = "TLS admits only trusted machines")
class LinksTlsTest {

    private static final int MESSAGES = 20_000;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private Path cluster;
    private Path foreign;
    private Path elsewhere;
    private SSLContext right;

    @BeforeAll
    void makeCertificates(@TempDir Path directory) throws IOException, InterruptedException {
        cluster = Certificates.selfSigned(directory.resolve("cluster.p12"), "cluster", "ip:127.0.0.1,dns:localhost");
        foreign = Certificates.selfSigned(directory.resolve("foreign.p12"), "foreign", "ip:127.0.0.1,dns:localhost");
        elsewhere = Certificates.selfSigned(directory.resolve("elsewhere.p12"), "elsewhere", "dns:elsewhere.example");
        right = Certificates.context(List.of(cluster), cluster, elsewhere);
    }

    /** One of two machines has another context at first. They meet only when it has the right one. */
    private void meetOnlyAfterRotation(SSLContext first, boolean atDialer) {
        AtomicInteger attempts = new AtomicInteger();
        try (TestMachine one = machine("m1", 1, attempts, atDialer ? first : right);
                TestMachine two = machine("m2", 2, attempts, atDialer ? right : first)) {
            TestMachine.connect(one, two);
            one.domain.send(2, Channel.USER, LongStream.range(0, 8).toArray());

            await().atMost(PATIENCE).until(() -> attempts.get() >= 6);
            assertThat(two.domain.received(one.to(two, Channel.USER))).isEmpty();
            attempts.set(Integer.MIN_VALUE);

            await().atMost(PATIENCE)
                    .until(() -> two.domain.received(one.to(two, Channel.USER)).size() == 8);
        }
    }

    private TestMachine machine(String name, int domain, AtomicInteger attempts, SSLContext first) {
        return new TestMachine(name, 1, domain, Optional.of(() -> attempts.incrementAndGet() > 0 ? first : right));
    }

    @Test
    void messagesPassBetweenMachinesWithTheRightCertificate() {
        try (TestMachine one = new TestMachine("m1", 1, 1, Optional.of(() -> right));
                TestMachine two = new TestMachine("m2", 1, 2, Optional.of(() -> right))) {
            TestMachine.connect(one, two);

            for (long next = 0; next < MESSAGES; next += 8) {
                long[] messages = LongStream.range(next, next + 8).toArray();
                one.domain.send(2, Channel.USER, messages);
                two.domain.send(1, Channel.USER, messages);
            }

            List<Long> all = LongStream.range(0, MESSAGES).boxed().toList();
            await().atMost(PATIENCE)
                    .until(() -> two.domain.received(one.to(two, Channel.USER)).size() == MESSAGES
                            && one.domain.received(two.to(one, Channel.USER)).size() == MESSAGES);
            assertThat(two.domain.received(one.to(two, Channel.USER))).isEqualTo(all);
            assertThat(one.domain.received(two.to(one, Channel.USER))).isEqualTo(all);
        }
    }

    @Test
    void aMachineWithoutACertificateStaysOutside() throws IOException {
        meetOnlyAfterRotation(Certificates.context(List.of(), cluster), true);
    }

    @Test
    void aMachineWithACertificateOfAnotherAuthorityStaysOutside() throws IOException {
        meetOnlyAfterRotation(Certificates.context(List.of(foreign), cluster), true);
    }

    @Test
    void aLinkTellsWhyItIsNotConnectedUntilItIs() throws IOException {
        AtomicReference<SSLContext> context = new AtomicReference<>(Certificates.context(List.of(elsewhere), cluster));
        try (TestMachine one = new TestMachine("m1", 1, 1, Optional.of(() -> right));
                TestMachine two = new TestMachine("m2", 1, 2, Optional.of(context::get))) {
            TestMachine.connect(one, two);

            await().untilAsserted(() -> assertThat(one.links.views().getFirst().problem())
                    .contains("Cannot connect to", ":" + two.links.address().getPort(), "No subject alternative"));
            assertThat(two.links.views().getFirst().problem()).startsWith("Waiting for m1 to connect");

            context.set(right);
            await().untilAsserted(() -> assertThat(one.links.views().getFirst().problem()).isEmpty());
        }
    }

    @Test
    void aCertificateForAnotherHostIsRefused() throws IOException {
        meetOnlyAfterRotation(Certificates.context(List.of(elsewhere), cluster), false);
    }
}
