package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.sql.ResultSet;
import java.time.Duration;
import java.util.BitSet;

import org.h2.tools.Csv;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.kay.city.RunningCity;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;
import io.kay.vault.Coin;

/** An export that is larger than the heap of its server, which is a process of its own. */
@Slow
@Timeout(600)
class LargeExportTests {

    private static final int COINS = 1_000_000;

    /** Serves until its input ends. */
    public static void main(String[] properties) throws IOException {
        try (RunningCity city = new RunningCity(properties)) {
            EndpointClient.mint(city.system(), COINS);
            System.out.println("Ready at " + new EndpointClient(city).base());
            var _ = System.in.read();
        }
    }

    @Test
    void aMillionRowsReadBackEqual() throws Exception {
        readBack("servlet");
    }

    @Test
    void alsoFromWebFlux() throws Exception {
        readBack("reactive");
    }

    private static void readBack(String webApplicationType) throws Exception {
        Process server = Jvm.quick("-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-Dspring.devtools.restart.enabled=false")
                .archived()
                .main(LargeExportTests.class, "kay.packages=io.kay.vault", "logging.level.root=error",
                        "management.endpoint.kay.show-values=always",
                        "spring.main.web-application-type=" + webApplicationType)
                .redirectErrorStream(true)
                .start();
        try {
            String ready = server.inputReader()
                    .lines()
                    .peek(System.out::println)
                    .filter(line -> line.startsWith("Ready at "))
                    .findFirst()
                    .orElseThrow();
            EndpointClient kay = new EndpointClient(URI.create(ready.substring("Ready at ".length())));
            BitSet seen = new BitSet();
            int equal = 0;
            try (var export = kay.open("types/Coin/export.csv"); ResultSet rows = new Csv().read(export.text, null)) {
                while (rows.next()) {
                    int serial = Integer.parseInt(rows.getString(2));
                    seen.set(serial);
                    equal += Coin.mottoOf(serial).equals(rows.getString(3)) ? 1 : 0;
                }
            }
            assertThat(equal).isEqualTo(COINS);
            assertThat(seen.nextClearBit(0)).isEqualTo(COINS);
            assertThat(kay.column("types/Coin/column/serial").alive()).isEqualTo(COINS);
        } finally {
            server.getOutputStream().close();
            if (!server.waitFor(Duration.ofMinutes(1))) {
                server.destroyForcibly();
            }
        }
    }
}
