package io.kay.cluster.jgroups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.transport.OwnCertificate;
import io.kay.fixtures.Certificates;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

@Slow
class NetworkTlsTest {

    @TempDir private static Path directory;
    private static Certificates authority;

    @BeforeAll
    static void makeAuthority() throws IOException, InterruptedException {
        authority = new Certificates(directory.resolve("authority"));
    }

    private static ClusterSettings settings(String name, int port, int seed, SSLContext context) {
        return Networks.settings(name, port, Networks.seeds(seed)).tls(() -> context);
    }

    private static void assertRefused(SSLContext context, String reason) {
        int port = FreePorts.two();
        try (Networks networks = new Networks()) {
            assertThatExceptionOfType(ClusterException.class)
                    .isThrownBy(() -> networks.connect(settings("a", port, port, context), 1))
                    .withMessageContainingAll(reason, "the host 127.0.0.1");
        }
    }

    @Test
    void aCertificateHasToNameTheHost() throws Exception {
        SSLContext context = Certificates.context(authority.issue("named", "-ext", "san=dns:*.city.test,ip:::1"));

        assertRefused(context, "No subject alternative names matching");
        assertThatNoException().isThrownBy(() -> OwnCertificate.check(context, "a.city.test"));
        assertThatNoException().isThrownBy(() -> OwnCertificate.check(context, "::1"));
        assertThatIllegalArgumentException().isThrownBy(() -> OwnCertificate.check(context, "a.town.test"));
    }

    @Test
    void anExpiredCertificateIsRefused() throws Exception {
        assertRefused(Certificates.context(authority.issue("old", "-ext", "san=ip:127.0.0.1", "-startdate", "-1y")),
                "It expired at");
    }

    @Test
    void aCertificateOnlyForServersIsRefused() throws Exception {
        assertRefused(
                Certificates.context(authority.issue("web", "-ext", "san=ip:127.0.0.1", "-ext", "eku=serverAuth")),
                "clientAuth");
    }

    @Test
    void aContextWithoutAKeyIsRefused() throws Exception {
        assertRefused(SSLContext.getDefault(), "private key");
    }

    @Test
    void aMachineOfAnotherAuthorityTellsWhyItMeetsNobody() throws Exception {
        SSLContext ours = Certificates.context(authority.issue("a"));
        SSLContext theirs = Certificates.context(new Certificates(directory.resolve("other")).issue("b"));
        int port = FreePorts.two();
        try (Networks networks = new Networks()) {
            networks.connect(settings("a", port, port, ours), 1);
            JGroupsNetwork b = networks.connect(settings("b", FreePorts.two(), port, theirs), 2);

            await().untilAsserted(() -> assertThat(b.obstacle()).contains("TLS with 127.0.0.1 failed", "PKIX"));
            assertThat(b.reachable()).hasSize(1);
        }
    }
}
