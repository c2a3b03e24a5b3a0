package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;

import org.h2.tools.Csv;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.vault.Coin;
import io.kay.vault.Safe;

/** Reads the endpoint as its guide describes it. Each request has a connection of its own. */
record EndpointClient(URI base) {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    EndpointClient(RunningCity city) {
        this(city.uri("/actuator/kay/"));
    }

    static Id<Safe> build(RunningCity city, String name, int number) {
        return city.system().findOrSpawn(new Safe.Build(name, number)).join();
    }

    static void mint(ActorSystem system, int coins) {
        IntStream.range(0, coins).forEach(serial -> system.spawn(new Coin.Mint(serial)));
        await().atMost(Duration.ofMinutes(2)).until(() -> system.actors(Coin.class).count() == coins);
    }

    Response open(String path) throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        URI uri = URI.create(base + path.replace(" ", "%20").replace("<", "%3C").replace(">", "%3E"));
        return new Response(client,
                client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofInputStream()));
    }

    /** Resets the connection as soon as the answer begins. */
    void abandon(String path) throws Exception {
        try (Socket socket = new Socket(base.getHost(), base.getPort())) {
            socket.setSoLinger(true, 0);
            String request = "GET " + base.getPath() + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
        }
    }

    /** The status, a blank and the body. */
    String answer(String path) throws Exception {
        try (Response response = open(path)) {
            return response.http.statusCode() + " " + response.text.readAllAsString();
        }
    }

    String text(String path) throws Exception {
        String answer = answer(path);
        assertThat(answer).as(path).startsWith("200 ");
        return answer.substring(4);
    }

    JsonNode json(String path) throws Exception {
        return MAPPER.readTree(text(path));
    }

    List<JsonNode> jsonLines(String path) throws Exception {
        return text(path).lines().map(MAPPER::readTree).toList();
    }

    /** One column, as H2 reads it. */
    List<String> csv(String path, String column) throws Exception {
        List<String> cells = new ArrayList<>();
        try (ResultSet rows = new Csv().read(new StringReader(text(path)), null)) {
            while (rows.next()) {
                cells.add(rows.getString(column));
            }
        }
        return cells;
    }

    Column column(String path) throws Exception {
        try (Response response = open(path)) {
            assertThat(response.header("Content-Type")).isEqualTo("application/octet-stream");
            InputStream in = response.http.body();
            JsonNode header = MAPPER.readTree(in.readNBytes(ByteBuffer.wrap(in.readNBytes(4)).getInt()));
            return new Column(header, ByteBuffer.wrap(in.readAllBytes()));
        }
    }

    record Column(JsonNode header, ByteBuffer bytes) {

        int of(Id<?> id) {
            for (JsonNode domain : header.get("domains")) {
                int at = domain.get("offset").asInt();
                for (JsonNode run : domain.get("runs")) {
                    int within = Id.slot(id.bits()) - run.get(0).asInt();
                    if (domain.get("domain").asInt() == Id.domain(id.bits()) && within >= 0
                            && within < run.get(1).asInt()) {
                        return Byte.toUnsignedInt(bytes.get(at + within));
                    }
                    at += run.get(1).asInt();
                }
            }
            return 0;
        }

        long alive() {
            return IntStream.range(0, bytes.limit()).filter(at -> bytes.get(at) != 0).count();
        }
    }

    static final class Response implements AutoCloseable {

        final BufferedReader text;
        private final HttpClient client;
        private final HttpResponse<InputStream> http;
        private ByteBuffer picture = ByteBuffer.allocate(0);

        Response(HttpClient client, HttpResponse<InputStream> http) {
            this.client = client;
            this.http = http;
            this.text = new BufferedReader(new InputStreamReader(http.body(), StandardCharsets.UTF_8));
        }

        String header(String name) {
            return http.headers().firstValue(name).orElse("");
        }

        JsonNode event(String name) throws IOException {
            assertThat(text.lines().filter(line -> !line.isEmpty() && !line.startsWith(":")).findFirst())
                    .contains("event: " + name);
            assertThat(header("Content-Type")).startsWith("text/event-stream");
            return MAPPER.readTree(text.readLine().substring("data: ".length()));
        }

        Column picture() throws IOException {
            JsonNode event = event("picture");
            if (event.get("slots").asInt() != picture.limit()) {
                picture = ByteBuffer.allocate(event.get("slots").asInt());
            }
            event.get("chunks")
                    .forEach(chunk -> picture.put(chunk.get("offset").asInt(),
                            Base64.getDecoder().decode(chunk.get("bytes").asString())));
            return new Column(event, picture);
        }

        @Override
        public void close() throws IOException {
            client.shutdownNow();
            text.close();
        }
    }
}
