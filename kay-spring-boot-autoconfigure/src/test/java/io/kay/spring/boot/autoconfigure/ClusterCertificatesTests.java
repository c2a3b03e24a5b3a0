package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Map;
import javax.net.ssl.SSLContext;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.ssl.jks.JksSslStoreBundle;
import org.springframework.boot.ssl.jks.JksSslStoreDetails;

import io.kay.fixtures.Certificates;
import io.kay.fixtures.Slow;

@Slow
class ClusterCertificatesTests {

    private static final String HOST = "127.0.0.1";

    @TempDir private Path directory;

    private SslBundle bundle(String file) {
        JksSslStoreDetails store = JksSslStoreDetails.forLocation("file:" + directory.resolve(file))
                .withPassword(Certificates.PASSWORD);
        return SslBundle.of(new JksSslStoreBundle(store, store));
    }

    @Test
    void newConnectionsUseAnUpdatedBundle() throws Exception {
        Certificates.selfSigned(directory.resolve("first.p12"), "first", "ip:127.0.0.1");
        Certificates.selfSigned(directory.resolve("second.p12"), "second", "ip:127.0.0.1");
        DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry("machines", bundle("first.p12"));
        ClusterCertificates certificates = new ClusterCertificates(bundles, "machines", HOST);
        SSLContext first = certificates.get();

        bundles.updateBundle("machines", bundle("second.p12"));

        assertThat(certificates.get()).isNotSameAs(first);
    }

    @Test
    void aBundleWithoutAuthoritiesOrAKeyIsRefusedAtTheStartAndAtAReload() throws Exception {
        Certificates.selfSigned(directory.resolve("first.p12"), "first", "ip:127.0.0.1");
        SslBundle good = bundle("first.p12");
        KeyStore full = good.getStores().getKeyStore();
        KeyStore empty = KeyStore.getInstance("PKCS12");
        empty.load(null, null);
        DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry("machines", good);
        ClusterCertificates certificates = new ClusterCertificates(bundles, "machines", HOST);
        SSLContext first = certificates.get();
        assertThatThrownBy(() -> new ClusterCertificates(bundles, "machines", "127.0.0.2"))
                .hasMessageContaining("the host 127.0.0.2");

        Map.of(SslStoreBundle.of(full, Certificates.PASSWORD, null), "It has no trust store",
                SslStoreBundle.of(full, Certificates.PASSWORD, empty), "Its trust store has no certificate",
                SslStoreBundle.of(null, null, full), "private key",
                SslStoreBundle.of(empty, null, full), "private key").forEach((stores, reason) -> {
                    bundles.updateBundle("machines", SslBundle.of(stores));

                    assertThat(certificates.get()).isSameAs(first);
                    assertThatThrownBy(() -> new ClusterCertificates(bundles, "machines", HOST))
                            .hasMessageContaining(reason);
                });

        bundles.updateBundle("machines", SslBundle.of(null, null, null, null, good.getManagers()));
        assertThat(certificates.get()).as("managers with authorities of their own need no store").isNotSameAs(first);
    }

    @Test
    void anUnusableUpdateChangesNothing() throws Exception {
        Certificates.selfSigned(directory.resolve("first.p12"), "first", "ip:127.0.0.1");
        DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry("machines", bundle("first.p12"));
        ClusterCertificates certificates = new ClusterCertificates(bundles, "machines", HOST);
        SSLContext first = certificates.get();

        bundles.updateBundle("machines", bundle("missing.p12"));

        assertThat(certificates.get()).isSameAs(first);
    }
}
