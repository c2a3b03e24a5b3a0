package io.kay.readme;

import static io.kay.readme.PageApplication.awaitPage;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.readme.StreamingApplication.Web;

/** The guide's chat in a headless Chromium behind nginx. It leaves pictures in {@code target/screenshots}. */
@Slow
@Timeout(600)
class ChatBehindNginxTest {

    private static final int SLEEPERS = 100;
    private static final int SNORES = 8;
    /** All snores are more than the buffers on the way to a sleeper take. A page shows the blanks as one. */
    private static final String SNORE = "zzz" + " ".repeat(100_000);
    /** Tells whether the room exists, and makes the server's socket buffers small, which would take megabytes each. */
    private static final String PROBE = """
            package com.example;

            import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
            import org.springframework.boot.reactor.netty.NettyServerCustomizer;
            import org.springframework.boot.tomcat.TomcatConnectorCustomizer;
            import org.springframework.context.annotation.*;
            import org.springframework.web.bind.annotation.*;

            @RestController
            public record Probe(io.kay.Actors<Chat> chats) {

                @GetMapping("/exists")
                java.util.concurrent.CompletableFuture<Boolean> exists() {
                    return chats.find("lobby").thenApply(java.util.Optional::isPresent);
                }

                @Configuration
                @ConditionalOnClass(TomcatConnectorCustomizer.class)
                static class Tomcat {
                    @Bean TomcatConnectorCustomizer buffers() {
                        return connector -> connector.setProperty("socket.txBufSize", "16384");
                    }
                }

                @Configuration
                @ConditionalOnClass(NettyServerCustomizer.class)
                static class Netty {
                    @Bean NettyServerCustomizer buffers() {
                        return server -> server.childOption(io.netty.channel.ChannelOption.SO_SNDBUF, 16384);
                    }
                }
            }
            """;

    @TempDir static Path classes;
    @TempDir static Path profile;

    private static ChromeDriver browser;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Socket> sleepers = new ArrayList<>();

    @TempDir Path folder;

    @BeforeAll
    static void start() throws IOException {
        PageApplication.assumeChromium();
        Nginx.assumeInstalled();
        StreamingApplication.buildChat(classes, PROBE);
        browser = PageApplication.chromium(profile);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.quit();
        }
    }

    @AfterEach
    void leave() throws IOException {
        http.shutdownNow();
        for (Socket sleeper : sleepers) {
            sleeper.close();
        }
    }

    @Test
    @Promise(page = "docs/out-of-kay.md#when-a-connection-ends",
            value = "Streams pass nginx, also beside clients that do not read, and a death is final")
    void itWorksBesideClientsThatDoNotReadAndAClosedRoomStaysClosed() throws Exception {
        chat("mvc", Web.MVC);
    }

    @Test
    void soItDoesOnVirtualThreads() throws Exception {
        chat("virtual", Web.MVC, "--spring.threads.virtual.enabled=true");
    }

    @Test
    void soItDoesOnWebFlux() throws Exception {
        chat("webflux", Web.WEBFLUX);
    }

    private void chat(String picture, Web web, String... arguments) throws Exception {
        try (StreamingApplication application = new StreamingApplication(classes, folder, web, arguments);
                Nginx nginx = new Nginx(folder, application.url(""))) {
            browser.switchTo().newWindow(WindowType.TAB).get(nginx.url("/chat.html?user=Ann"));
            String ann = browser.getWindowHandle();
            awaitUsers("Here: Ann");
            List<String> said = new ArrayList<>(fallAsleep(nginx));

            browser.switchTo().newWindow(WindowType.TAB).get(nginx.url("/chat.html?user=Bob"));
            say("Is anybody awake?", "Bob", said);
            browser.switchTo().window(ann);
            say("I am.", "Ann", said);
            awaitUsers("Here: Ann, Bob, Sleeper"); // nobody has given up on the sleepers yet
            photograph(picture + "-open");

            // Unlike the guide's page, this source does not close itself, so it connects again.
            browser.executeScript("window.plain = new EventSource('/chats/lobby?user=Eve')");
            awaitUsers("Here: Ann, Bob, Eve, Sleeper");
            send(nginx, "DELETE", "/chats/lobby", "");
            awaitUsers("This room is closed.");
            awaitPage(() -> assertThat(browser.executeScript("return plain.readyState === plain.CLOSED"))
                    .isEqualTo(true));
            assertThat(send(nginx, "GET", "/exists", "")).isEqualTo("false");
            photograph(picture + "-closed");

            leave();
            application.stopCleanly();
        }
    }

    /** Returns the lines that a page shows then. */
    private List<String> fallAsleep(Nginx nginx) throws IOException, InterruptedException {
        for (int i = 0; i < SLEEPERS; i++) {
            Socket sleeper = new Socket();
            sleepers.add(sleeper);
            sleeper.setReceiveBufferSize(4096);
            sleeper.setSoTimeout(60_000);
            sleeper.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), nginx.port()));
            sleeper.getOutputStream()
                    .write("GET /chats/lobby?user=Sleeper HTTP/1.1\r\nHost: localhost\r\n\r\n"
                            .getBytes(StandardCharsets.UTF_8));
        }
        for (Socket sleeper : sleepers) {
            assertThat(sleeper.getInputStream().readNBytes(12)).asString(StandardCharsets.UTF_8)
                    .isEqualTo("HTTP/1.1 200");
        }
        for (int i = 0; i < SNORES; i++) {
            send(nginx, "POST", "/chats/lobby?user=Sleeper", SNORE);
        }
        return Collections.nCopies(SNORES, "Sleeper: zzz");
    }

    private String send(Nginx nginx, String method, String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(HttpRequest.newBuilder(URI.create(nginx.url(path)))
                .header("Content-Type", "text/plain")
                .method(method, BodyPublishers.ofString(body))
                .build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private static void say(String text, String user, List<String> said) {
        browser.findElement(By.id("text")).sendKeys(text, Keys.ENTER);
        said.add(user + ": " + text);
        awaitPage(() -> assertThat(browser.findElements(By.tagName("li"))).map(WebElement::getText).isEqualTo(said));
    }

    private static void awaitUsers(String expected) {
        awaitPage(() -> assertThat(browser.findElement(By.id("users")).getText()).isEqualTo(expected));
    }

    private static void photograph(String name) throws IOException {
        Path pictures = Files.createDirectories(Path.of("target", "screenshots"));
        Files.write(pictures.resolve("nginx-" + name + ".png"), browser.getScreenshotAs(OutputType.BYTES));
    }
}
