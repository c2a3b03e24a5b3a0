package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import io.kay.fixtures.Jvm;

/** An authority of its own, made by keytool, and certificates of it. */
public final class Certificates {

    private static final String PASSWORD = "changeit";

    private final Path directory;

    public Certificates(Path directory) throws IOException, InterruptedException {
        this.directory = Files.createDirectories(directory);
        keytool("-genkeypair", "-alias", "ca", "-dname", "CN=" + directory.getFileName(), "-ext", "bc:c", "-keyalg",
                "EC");
    }

    /** A key store with a certificate of this authority, which it also trusts. */
    public Path issue(String name) throws IOException, InterruptedException {
        return issue(name, "-ext", "san=ip:127.0.0.1");
    }

    /** The same with other options of keytool. The store has no other key, so it shows this certificate. */
    public Path issue(String name, String... options) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(
                List.of("-genkeypair", "-alias", name, "-dname", "CN=" + name, "-signer", "ca", "-keyalg", "EC"));
        arguments.addAll(List.of(options));
        keytool(arguments.toArray(String[]::new));
        Path file = directory.resolve(name + ".p12");
        char[] password = PASSWORD.toCharArray();
        try (OutputStream out = Files.newOutputStream(file)) {
            KeyStore all = KeyStore.getInstance(directory.resolve("keys.p12").toFile(), password);
            KeyStore own = KeyStore.getInstance("PKCS12");
            own.load(null, null);
            own.setKeyEntry(name, all.getKey(name, password), password, all.getCertificateChain(name));
            own.setCertificateEntry("ca", all.getCertificate("ca"));
            own.store(out, password);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
        return file;
    }

    private void keytool(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder keytool = Jvm.tool("keytool", arguments);
        keytool.command().addAll(List.of("-keystore", directory.resolve("keys.p12").toString(), "-storepass", PASSWORD));
        Process process = keytool.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** From a key store; one without keys has no certificate to show. */
    public static SSLContext context(Path keyStore) throws IOException {
        try (InputStream in = Files.newInputStream(keyStore)) {
            KeyStore keys = KeyStore.getInstance("PKCS12");
            keys.load(in, PASSWORD.toCharArray());
            KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            own.init(keys, PASSWORD.toCharArray());
            TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trusted.init(keys);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }
}
