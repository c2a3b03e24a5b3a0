package io.kay.readme;

import static io.kay.readme.PageApplication.awaitPage;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebDriver;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

import io.kay.fixtures.Slow;

/** A page stays open in a headless Chromium while its server is upgraded to a build with other messages. */
@Slow
class PageUpgradeTest {

    private static final String SHOP = """
            package com.example;

            import io.kay.*;
            import io.kay.annotation.*;

            @ActorType
            public abstract class Shop implements Actor<Shop> {

                @Spawn void open(Open open) {}
                @Receive String greet(Greet greet) { return "Welcome"; }
                @Receive String order(Order order) { return order.toString(); }

                public record Open() implements Spawning<Shop> {}
                @FromBrowser public record Greet() implements Question<Shop, String> {}
                @FromBrowser public record Order(String item) implements Question<Shop, String> {}
            }
            """;

    private static final String CONTROLLER = """
            package com.example;

            import io.kay.*;
            import org.springframework.web.bind.annotation.*;

            @RestController
            public class ShopController {

                private final Id<Shop> shop;

                ShopController(Actors<Shop> shops) { shop = shops.spawn(new Shop.Open()); }

                @GetMapping("/shop") String shop() { return shop.toString(); }
            }
            """;

    private static final String HTML = "<!doctype html><script type=\"module\" src=\"page.js\"></script>";

    private static final String SCRIPT = """
            import { keepConnected, parseId } from './kay/kay.js';
            import { Shop } from './kay/com.example.js';

            keepConnected(async kay => {
                const shop = parseId(await (await fetch('shop')).text());
                const greeting = await kay.ask(shop, Shop.Greet());
                const order = await kay.ask(shop, Shop.Order({ item: 'tea' })).catch(error => error.message);
                document.title = `${greeting}: ${order}`;
            });
            """;

    @TempDir Path older;
    @TempDir Path newer;

    /** Starts the older build, and compiles the newer one, whose order has one component more. */
    private PageApplication startOlder() throws Exception {
        PageApplication application = new PageApplication(older, List.of(SHOP, CONTROLLER), HTML, SCRIPT);
        PageApplication.build(newer, List.of(SHOP.replace("String item", "String item, int pieces"), CONTROLLER), HTML,
                SCRIPT.replace("'tea'", "'tea', pieces: 2"));
        age(older, Duration.ofDays(100));
        age(newer, Duration.ofDays(1));
        return application;
    }

    /** Browsers ask less often for files that have not changed for long. */
    private static void age(Path build, Duration age) throws IOException {
        try (Stream<Path> files = Files.walk(build.resolve("static"))) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(age)));
            }
        }
    }

    private static void assertTitle(WebDriver page, String title) {
        awaitPage(() -> assertThat(page.getTitle()).isEqualTo(title));
    }

    @Test
    void anOpenPageBecomesThatOfTheNewBuild() throws Exception {
        try (PageApplication application = startOlder()) {
            WebDriver page = application.open();
            assertTitle(page, "Welcome: Order[item=tea]");

            application.upgrade(newer);

            assertTitle(page, "Welcome: Order[item=tea, pieces=2]");
        }
    }

    /** Such as behind a proxy that keeps files for long. */
    @Test
    void aPageThatStaysOldContinuesWithWhatBothKnowAlike() throws Exception {
        try (PageApplication application = startOlder()) {
            WebDriver page = application.open();
            assertTitle(page, "Welcome: Order[item=tea]");
            for (String file : List.of("page.js", "kay/com.example.js")) {
                Files.copy(older.resolve("static").resolve(file), newer.resolve("static").resolve(file),
                        StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
            }

            application.upgrade(newer);

            awaitPage(() -> assertThat(page.manage().logs().get(LogType.BROWSER)).extracting(LogEntry::getMessage)
                    .anyMatch(line -> line.contains("The server has other versions of com.example.Shop$Order")));
            assertTitle(page, "Welcome: The server does not know com.example.Shop$Order, or another version of it; "
                    + "reload the page");
        }
    }
}
