package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;

import io.kay.fixtures.Jvm;

/** Makes key stores by keytool. */
final class Keys {

    static final String PASSWORD = "changeit";

    private Keys() {}

    /** A key store with a certificate that signs itself, so it is also the authority to trust. */
    static Path make(Path file, String name) throws IOException, InterruptedException {
        Process keytool = Jvm.tool("keytool",
                "-genkeypair", "-alias", name, "-dname", "CN=" + name, "-ext", "san=ip:127.0.0.1", "-keyalg", "EC",
                "-keystore", file.toString(), "-storepass", PASSWORD).redirectErrorStream(true).start();
        String output = new String(keytool.getInputStream().readAllBytes());
        assertThat(keytool.waitFor()).as(output).isZero();
        return file;
    }
}
