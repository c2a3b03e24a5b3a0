package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;

/** The shop with accessors and records hands its state over to the plain one. */
@Timeout(900)
@Tag("slow")
class ChangeOfStyleTests {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;

    @Test
    void thePlainShopGoesOnAfterAKill() throws IOException {
        try (ShopProcess shop = new ShopProcess(folder)) {
            String plain = plain();
            shop.startFrom(dogwood(), "--shop.hold=5s", "--kay.snapshot.interval=1h");
            Regulars regulars = new Regulars(shop);
            regulars.registerAndBuy();
            try (Trade trade = new Trade(shop)) {
                trade.awaitVisits();
                trade.awaitVisits();

                shop.kill();
                shop.startFrom(plain, "--shop.hold=5s");

                trade.awaitVisits();
                trade.assertNothingLostDoubledOrContradicted();
            }
            assertThat(shop.get("/actuator/kay/timers").toString()).containsOnlyOnce("\"restock\"");
            assertThat(shop.get("/actuator/kay/parked").get("total").asLong()).isZero();
            regulars.assertOrdersGoOn();
            regulars.assertAddressesHold();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX) // for its many loopback addresses
    void bothStylesServeTogetherInARollingUpdate() throws Exception {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "needs Docker");
        try (Database database = new Database()) {
            database.start();
            try (Deployment shop = new Deployment(folder, database.url())) {
                shop.update(dogwood());
                shop.add(2);
                try (Trade trade = new Trade(shop)) {
                    trade.awaitVisits();
                    shop.update(plain());
                    for (Deployment.Pod old : shop.pods()) {
                        shop.add(1);
                        trade.awaitVisits();
                        shop.stop(List.of(old));
                        trade.awaitVisits();
                    }
                    trade.assertNothingLostDoubledOrContradicted();
                }
            }
        }
    }

    private String dogwood() throws IOException {
        return compile("dogwood", name -> Path.of("src/test/dogwood", name));
    }

    /** The shop as plain classes that send the same messages. Today's shop calls instead. */
    private String plain() throws IOException {
        return compile("plain", ChangeOfStyleTests::withMessages);
    }

    static Path withMessages(String file) {
        Path earlier = Path.of("src/test/messages", file);
        return Files.exists(earlier) ? earlier : Path.of("src/main/java/com/example/shop", file);
    }

    private String compile(String name, Function<String, Path> source) throws IOException {
        String libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).toAbsolutePath().startsWith(Path.of("").toAbsolutePath()))
                .collect(Collectors.joining(File.pathSeparator));
        String classes = folder.resolve(name).toString();
        try (Stream<Path> sources = Files.list(Path.of("src/test/dogwood"))) {
            assertThat(ToolProvider.getSystemJavaCompiler()
                    .run(null, null, null,
                            Stream.concat(Stream.of("-parameters", "-proc:full", "-d", classes, "-cp", libraries),
                                    sources.map(file -> source.apply(file.getFileName().toString()).toString()))
                                    .toArray(String[]::new)))
                    .isZero();
        }
        return String.join(File.pathSeparator, classes, Path.of("src/main/resources").toAbsolutePath().toString(),
                libraries);
    }
}
