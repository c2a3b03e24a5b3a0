package io.kay.town;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.example.stuck.Wallet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Starts the application in {@code com.example.stuck}, and reads its diagnoses. */
final class StuckShop {

    private StuckShop() {}

    static Town start(Path data, String... properties) {
        return Town.start(Stream.concat(
                Stream.of("kay.packages=com.example.stuck", "spring.main.sources=" + Wallet.Bank.class.getName(),
                        "kay.snapshot.directory=" + data, "kay.commits.enabled=true", "kay.commits.timeout=2m",
                        Town.PANIC, "kay.panic.scope=instance", "kay.panic.types.Shelf=type",
                        "kay.panic.types.Till=system",
                        "logging.level.io.kay.Panic=off", "logging.level.io.kay.parking=off"),
                Stream.of(properties)).toArray(String[]::new));
    }

    /** The diagnosis of a path such as {@code Customer/keys/ada}. */
    static JsonNode diagnosis(Town town, String path) throws IOException {
        try (InputStream in = URI.create(town.url("/actuator/kay/types/" + path + "/diagnosis")).toURL().openStream()) {
            return JsonMapper.shared().readTree(in);
        }
    }

    static JsonNode diagnosis(Town town, String path, Predicate<JsonNode> until) {
        return await().atMost(Duration.ofSeconds(Long.getLong("test.browser.seconds", 120)))
                .pollInSameThread()
                .until(() -> diagnosis(town, path), until);
    }

    static Predicate<JsonNode> has(int total, String part) {
        return diagnosis -> diagnosis.at("/parts/" + part + "/total").asInt(-1) == total;
    }
}
