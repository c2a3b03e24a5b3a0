package io.kay.benchmarks.link;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import org.jspecify.annotations.Nullable;

/** A certificate for the loopback interface, which both machines show and trust. The JDK's keytool makes it. */
public record Certificate(Path file) implements AutoCloseable {

    static final String PASSWORD = "changeit";

    /** Made once in a JVM, as keytool takes seconds. */
    private static byte @Nullable [] keyStore;

    /** This JVM's certificate, in a file of its own. */
    public static synchronized Certificate create() throws IOException, InterruptedException {
        Path file = Files.createTempDirectory("kay-benchmarks").resolve("machine.p12");
        if (keyStore == null) {
            generate(file);
            keyStore = Files.readAllBytes(file);
        } else {
            Files.write(file, keyStore);
        }
        return new Certificate(file);
    }

    private static void generate(Path file) throws IOException, InterruptedException {
        int status = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair", "-alias", "machine", "-keyalg", "EC", "-dname", "CN=machine", "-ext",
                "san=dns:localhost,ip:127.0.0.1", "-keystore", file.toString(), "-storepass", PASSWORD)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
        if (status != 0) {
            throw new IllegalStateException("keytool ended with status " + status);
        }
    }

    /** Shows it and trusts it. */
    public SSLContext context() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, PASSWORD.toCharArray());
        }
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("machine", store.getCertificate("machine"));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    @Override
    public void close() {
        try {
            Files.deleteIfExists(file);
            Files.deleteIfExists(file.resolveSibling("").toAbsolutePath());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
