package org.example.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import org.example.streams.Rooms.Line;
import org.example.streams.Rooms.Room;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.reactor.netty.autoconfigure.NettyReactiveWebServerAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** What clients see of streams, on each kind of server. */
@Slow
@ParameterizedClass
@EnumSource(StreamsOverHttpTests.Server.class)
@Timeout(120) // else it would wait for an event that never comes
@Promise(page = "docs/out-of-kay.md#when-a-connection-ends",
        value = "A client that does not read holds up no other, texts arrive as they are, and a death is final")
class StreamsOverHttpTests {

    private static final List<String> TEXTS =
            List.of("One", " more", "", " ", "if x:\n    y\n\n", "\n", "Grüße 🙂\u2028 ", ":no comment");

    enum Server {
        MVC("spring.threads.virtual.enabled=false"),
        MVC_ON_VIRTUAL_THREADS("spring.threads.virtual.enabled=true"),
        WEBFLUX("spring.main.web-application-type=reactive");

        private final String property;

        Server(String property) {
            this.property = property;
        }
    }

    private record Event(@Nullable String id, @Nullable String name, String data) {}

    private static ConfigurableApplicationContext context;
    private static Actors<Room> rooms;
    private static int port;

    private final Server server;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Socket> sockets = new ArrayList<>();
    private final String name = UUID.randomUUID().toString();

    StreamsOverHttpTests(Server server) {
        this.server = server;
    }

    @BeforeParameterizedClassInvocation
    static void start(Server server) {
        SpringApplicationBuilder application = new SpringApplicationBuilder(Rooms.class).properties(server.property,
                "server.address=127.0.0.1", "server.port=0", "server.shutdown=immediate", "kay.ask.timeout=60s",
                "server.tomcat.connection-timeout=1h"); // also that of a write, which would free a stalled thread
        if (server == Server.WEBFLUX) {
            application.sources(NettyReactiveWebServerAutoConfiguration.class);
        }
        context = application.run();
        rooms = context.getBean(ActorSystem.class).actors(Room.class);
        var running = ((WebServerApplicationContext) context).getWebServer();
        assertThat(running.getClass().getName()).contains(server == Server.WEBFLUX ? "Netty" : "Tomcat");
        port = running.getPort();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        context.close();
    }

    @AfterEach
    void leave() throws IOException {
        http.shutdownNow();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void clientsThatDoNotReadHoldUpNobodyElse() throws Exception {
        BufferedReader healthy = open("/events/" + name);
        String busy = name + "-busy";
        for (int i = 0; i < 8; i++) { // of each way, as many as Spring's executor has threads
            for (String way : List.of("/events/", "/bare/", "/later/", "/ndjson/", "/flow/")) {
                Socket socket = new Socket();
                sockets.add(socket);
                socket.setReceiveBufferSize(4096);
                socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                socket.getOutputStream()
                        .write(("GET " + way + busy + " HTTP/1.1\r\nHost: localhost\r\n\r\n")
                                .getBytes(StandardCharsets.UTF_8));
            }
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> rooms.of(busy).entered() == sockets.size());
        AtomicInteger before = new AtomicInteger(Rooms.PASSED.get());
        int beforeFlood = before.get();
        rooms.of(busy).flood(200, "x".repeat(50_000));
        await("all writes to stall").atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(300)).until(() -> {
            int now = Rooms.PASSED.get();
            return before.getAndSet(now) == now && now > beforeFlood;
        });

        rooms.of(name).say("ping");

        assertThat(next(healthy)).isEqualTo(new Event("1", null, "{\"number\":1,\"text\":\"ping\"}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/events/", "/bare/", "/later/", "/ndjson/", "/flow/"})
    void headDoesNotSubscribe(String way) throws Exception {
        HttpResponse<Void> head = http.send(request(way + name).method("HEAD", BodyPublishers.noBody()).build(),
                BodyHandlers.discarding());

        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(head.headers().firstValue("Content-Type").orElseThrow())
                .startsWith(way.equals("/ndjson/") ? "application/x-ndjson" : "text/event-stream");
        assertThat(rooms.find(name).join()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/events/", "/bare/", "/later/"})
    void theHeaderLeavesWithoutAValueAndADeathIsFinal(String way) throws Exception {
        BufferedReader stream = open(way + name);

        rooms.of(name).say("bye");
        rooms.of(name).close();

        assertThat(next(stream).data()).contains("bye");
        assertThat(next(stream)).isEqualTo(new Event("kay-end", "kay-end", "null"));
        assertThat(stream.readLine()).isNull();
        assertThat(get(request(way + name).header("Last-Event-ID", "kay-end")).statusCode()).isEqualTo(204);
        assertThat(rooms.find(name).join()).isEmpty();
    }

    @Test
    void theDeathOfAWatchedInstanceIsFinal() throws Exception {
        rooms.of(name).say("first use");
        BufferedReader stream = open("/watch/" + name);
        assertThat(next(stream).data()).isEqualTo("0");

        rooms.of(name).close();

        assertThat(next(stream).id()).isEqualTo("kay-end");
        assertThat(rooms.find(name).join()).isEmpty();
    }

    @Test
    void aStreamThatTheApplicationCutsMayBeResumed() throws Exception {
        rooms.of(name).say("one");

        assertThat(get(request("/first/" + name)).body()).contains("id:1").doesNotContain("kay-end");
    }

    @Test
    void springsClientGetsOnlyTheValues() {
        rooms.of(name).say("one");
        Flux<Line> lines = WebClient.create().get().uri(uri("/events/" + name)).retrieve().bodyToFlux(Line.class);

        assertThat(lines.doOnNext(_ -> rooms.send(rooms.key(name), Room::close)).collectList().block())
                .containsExactly(new Line(1, "one"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/events/", "/bare/", "/later/"})
    void aRefusalOfTheFirstCallIsTheStatus(String way) throws Exception {
        HttpResponse<String> refused = get(request(way + "private"));

        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(refused.headers().firstValue("Content-Type")).contains("application/problem+json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/texts/", "/bare-texts/"})
    void textsArriveAsTheyAre(String way) throws Exception {
        BufferedReader stream = open(way + name);

        for (String text : TEXTS) {
            rooms.of(name).say(text);
            assertThat(next(stream)).isEqualTo(way.equals("/texts/") ? new Event("no. " + text.length(), "word", text)
                    : new Event(null, null, text));
        }
        rooms.of(name).close();
        assertThat(next(stream)).isEqualTo(new Event("kay-end", "kay-end", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/texts/", "/bare-texts/"})
    void aCarriageReturnInATextArrivesAsALineFeedAndBeginsNoField(String way) throws Exception {
        BufferedReader stream = open(way + name);

        rooms.of(name).say("a\r\n b\r\rid: kay-end\r");
        rooms.of(name).say("next");

        assertThat(next(stream).data()).isEqualTo("a\n b\n\nid: kay-end\n");
        assertThat(next(stream).data()).isEqualTo("next");
    }

    @Test
    void aCarriageReturnArrivesInARecord() throws Exception {
        rooms.of(name).say("a\r\nb");

        assertThat(next(open("/events/" + name)).data()).isEqualTo("{\"number\":1,\"text\":\"a\\r\\nb\"}");
    }

    @Test
    void theBodiesOfOtherFluxesStaySprings() throws Exception {
        assertThat(get(request("/foreign")).body()).isEqualTo("data:  one\n\ndata: two\ndata: \n\n");
        assertThat(get(request("/list")).body()).isEqualTo("[{\"number\":1,\"text\":\"one\"}]");
        if (server == Server.WEBFLUX) {
            assertThat(get(request("/bytes")).body()).isEqualTo("raw");
        }
    }

    private static URI uri(String path) {
        return URI.create("http://127.0.0.1:" + port + path);
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(uri(path));
    }

    private HttpResponse<String> get(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), BodyHandlers.ofString());
    }

    /** Returns once the header has come. */
    @Test
    void aStreamThatBreaksGetsNoErrorPage() {
        assumeTrue(server != Server.WEBFLUX, "only a servlet container adds a page to a response that has begun");
        int before = Rooms.ERROR_PAGES.get();

        assertThatIOException().isThrownBy(() -> http.send(request("/broken").build(), BodyHandlers.discarding()));

        assertThat(Rooms.ERROR_PAGES).hasValue(before);
    }

    private BufferedReader open(String path) throws IOException, InterruptedException {
        HttpResponse<InputStream> response =
                http.send(request(path).header("Accept", "text/event-stream").build(), BodyHandlers.ofInputStream());
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().allValues("X-Accel-Buffering")).containsExactly("no");
        return new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
    }

    /** Reads an event as the HTML standard says. */
    private static Event next(BufferedReader stream) throws IOException {
        String id = null;
        String event = null;
        List<String> data = new ArrayList<>();
        while (true) {
            String line = stream.readLine();
            assertThat(line).as("the next line").isNotNull();
            if (line.isEmpty() && !data.isEmpty()) {
                return new Event(id, event, String.join("\n", data));
            }
            String value = line.replaceFirst("^[a-z]*: ?", "");
            if (line.startsWith("id:")) {
                id = value;
            } else if (line.startsWith("event:")) {
                event = value;
            } else if (line.startsWith("data:")) {
                data.add(value);
            }
        }
    }
}
