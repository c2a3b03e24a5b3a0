package io.kay.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Jvm;

/** The chat and the agent of the guide to streaming, in a process with only the dependencies that the guide names. */
final class StreamingApplication implements AutoCloseable {

    private static final Path GUIDE = Documentation.root().resolve("docs/out-of-kay.md");
    private static final Path LINKED = Path.of("src/test/resources/streaming");
    private static final String MAIN = """
            package com.example;

            @org.springframework.boot.autoconfigure.SpringBootApplication
            public class Streaming {
                public static void main(String[] arguments) {
                    org.springframework.boot.SpringApplication.run(Streaming.class, arguments);
                }
            }
            """;
    private static final String OF_BOTH = "spring-web|spring-boot-(web-server|jackson)"
            + "|jackson-annotations|jackson-(core|databind)(?=-3)";

    /** What a starter of Spring Boot brings. */
    enum Web {
        MVC("spring-webmvc|spring-boot-(webmvc|servlet|tomcat|http-converter)|tomcat-embed-\\w+", "Tomcat"),
        WEBFLUX("spring-webflux|spring-boot-(webflux|http-codec|reactor|reactor-netty|netty)|(reactor-)?netty-[a-z0-9-]+",
                "Netty");

        private final String artifacts;
        private final String server;

        Web(String artifacts, String server) {
            this.artifacts = artifacts;
            this.server = server;
        }
    }

    private final Path classes;
    private final Path folder;
    private final Web web;
    private final boolean withAgent;
    private final List<String> arguments;
    private final int port = FreePorts.two();
    private Process process;

    /** Starts what was {@linkplain #build built}, with its state and its log in a folder. */
    StreamingApplication(Path classes, Path folder, Web web, String... arguments) throws IOException {
        this.classes = classes;
        this.folder = folder;
        this.web = web;
        this.arguments = List.of(arguments);
        this.withAgent = Files.exists(classes.resolve("com/example/Agent.class"));
        process = launch();
    }

    /** The classes that the guide prints, and those that it links to. */
    static List<String> sources() throws IOException {
        List<String> sources = new ArrayList<>(Documentation.blocks(GUIDE, "java"));
        for (String name : List.of("Agent", "Replies", "Model", "AgentController", "Meter")) {
            sources.add(Files.readString(LINKED.resolve(name + ".java")));
        }
        return sources;
    }

    static boolean isOfChatOrAgent(String source) {
        return !source.contains("Sensor") && !source.contains("Meter");
    }

    /** Compiles the guide's classes into a folder, which also gets its pages. */
    static void build(Path classes) throws IOException {
        build(classes, StreamingApplication::isOfChatOrAgent);
    }

    /** The chat alone gets neither kay-events nor a storage. */
    static void buildChat(Path classes, String... moreSources) throws IOException {
        build(classes, source -> source.contains("Chat"), moreSources);
    }

    private static void build(Path classes, Predicate<String> wanted, String... moreSources) throws IOException {
        List<String> sources = sources();
        sources.removeIf(wanted.negate());
        sources.add(MAIN);
        sources.addAll(List.of(moreSources));
        Documentation.compile(sources, classes, "-parameters"); // as Spring Boot has it
        Path pages = Files.createDirectories(classes.resolve("static"));
        Files.writeString(pages.resolve("chat.html"), Documentation.blocks(GUIDE, "html").getFirst());
        Files.writeString(pages.resolve("agent.html"), Files.readString(LINKED.resolve("agent.html")));
    }

    private Process launch() throws IOException {
        List<Path> libraries = new ArrayList<>(Programs.starter());
        libraries.addAll(Programs.artifacts((withAgent ? "kay-events|" : "") + OF_BOTH + "|" + web.artifacts));
        ProcessBuilder java = Jvm.quick("-Xmx256m")
                .classPath(Programs.path(libraries, classes))
                .main("com.example.Streaming", "--server.address=127.0.0.1", "--server.port=" + port);
        java.command().addAll(arguments);
        if (withAgent) {
            java.command().add("--kay.storage=file:state");
        }
        Process started = java.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        try {
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> !started.isAlive() || log().contains("Started Streaming"));
            assertThat(log()).contains("Started Streaming", web.server + " started on port");
            return started;
        } catch (RuntimeException | AssertionError e) {
            started.destroyForcibly();
            throw e;
        }
    }

    String url(String path) {
        return "http://127.0.0.1:" + port + path;
    }

    /** What the latest process has printed. */
    String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }

    /** Stops it as a deployment does. No stream may hold that up, and no client may have left a complaint in the log. */
    void stopCleanly() throws IOException, InterruptedException {
        process.destroy();
        assertThat(process.waitFor(3, TimeUnit.MINUTES)).as("the process ends").isTrue();
        String log = log();
        assertThat(log.substring(log.indexOf("Started Streaming"))).contains("Graceful shutdown complete")
                .doesNotContain("WARN", "ERROR", "\tat ");
    }

    void startAgain() throws IOException {
        process = launch();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
