package io.kay.spring.boot.autoconfigure;

import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslStoreBundle;

import io.kay.cluster.transport.OwnCertificate;

/**
 * The certificate and the trusted authorities of an SSL bundle. When the bundle is updated, new connections use the new
 * ones. Any thread.
 */
final class ClusterCertificates implements Supplier<SSLContext> {

    private static final Log logger = LogFactory.getLog(ClusterCertificates.class);

    private final String bundle;
    private final String host;
    private volatile SSLContext context; // written by the thread that updates the bundle, read by those that connect

    /**
     * Reads a bundle.
     *
     * @param host what the certificate has to name
     * @throws RuntimeException if there is no such bundle, or if its files cannot be used
     */
    ClusterCertificates(SslBundles bundles, String bundle, String host) {
        this.bundle = bundle;
        this.host = host;
        this.context = checked(bundles.getBundle(bundle));
        bundles.addBundleUpdateHandler(bundle, this::update);
    }

    private void update(SslBundle updated) {
        try {
            context = checked(updated);
            logger.info("New connections of the cluster use the updated SSL bundle " + bundle);
        } catch (RuntimeException e) {
            logger.error("The updated SSL bundle " + bundle + " is unusable; connections keep the certificates from"
                    + " before", e);
        }
    }

    private SSLContext checked(SslBundle candidate) {
        Set<X509Certificate> trusted = authorities(candidate);
        // A bundle that is made of managers has no stores, and may yet have authorities of its own.
        if (candidate.getStores().getTrustStore() == null && trusted.equals(authoritiesOfTheJvm())) {
            throw new IllegalArgumentException("It has no trust store, so each certificate that the JVM trusts would"
                    + " admit a machine. Add a truststore with the authority of the cluster");
        }
        if (candidate.getStores().getTrustStore() != null && trusted.isEmpty()) {
            throw new IllegalArgumentException("Its trust store has no certificate, so no machine would be admitted."
                    + " Add the authority of the cluster, and check the password of the truststore");
        }
        SSLContext created = candidate.createSslContext();
        OwnCertificate.check(created, host);
        return created;
    }

    private static Set<X509Certificate> authoritiesOfTheJvm() {
        return authorities(SslBundle.of(SslStoreBundle.NONE));
    }

    private static Set<X509Certificate> authorities(SslBundle bundle) {
        return Stream.of(bundle.getManagers().getTrustManagers())
                .filter(X509TrustManager.class::isInstance)
                .flatMap(manager -> Stream.of(((X509TrustManager) manager).getAcceptedIssuers()))
                .collect(Collectors.toSet());
    }

    @Override
    public SSLContext get() {
        return context;
    }
}
