package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.kay.Id;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.metrics.KayBrowserMetrics;

/** What operators see of pages, and what they do with them. */
class BrowserOperationsTests {

    private static final String EXPOSED = "management.endpoints.web.exposure.include=*";

    private static BoardApplication application;

    @BeforeAll
    static void start() {
        application = new BoardApplication(EXPOSED, "management.endpoint.kaybrowsers.access=unrestricted");
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    private static HttpResponse<String> request(BoardApplication asked, String method, String path) throws Exception {
        URI address = URI.create(asked.address().toString().replace("ws:", "http:"));
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(address.resolve("/actuator/kaybrowsers" + path))
                    .method(method, HttpRequest.BodyPublishers.noBody())
                    .build(), BodyHandlers.ofString());
        }
    }

    private static JsonNode browsers() throws Exception {
        return JsonMapper.shared().readTree(request(application, "GET", "").body());
    }

    @Test
    @Slow
    void theyHaveNoAccessByDefault() throws Exception {
        try (BoardApplication careful = new BoardApplication(EXPOSED)) {
            assertThat(request(careful, "GET", "").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void theySeeWhoIsConnected() throws Exception {
        try (TestPage page = application.page("Ada", Watcher.class)) {
            page.send(application.board.bits(), Board.Clear.class, Wire.empty());
            await().until(() -> !page.received.isEmpty());

            JsonNode shown = browsers().get("pages")
                    .valueStream()
                    .filter(one -> one.get("domain").asInt() == page.domain)
                    .findFirst()
                    .orElseThrow();
            assertThat(shown.get("user").asString()).isEqualTo("Ada");
            assertThat(shown.get("address").asString()).isNotEmpty();
            assertThat(shown.get("queuedBytes").asLong()).isEqualTo(17); // the page has not confirmed the refusal
            JsonNode traffic = shown.get("traffic");
            assertThat(traffic.get("messagesReceived").asLong()).isOne();
            assertThat(traffic.get("bytesReceived").asLong()).isEqualTo(16);
            assertThat(traffic.get("messagesSent").asLong()).isEqualTo(2); // the hello, and that it was refused
            assertThat(traffic.get("refused").get("forbidden").asLong()).isOne();
        }
    }

    @Test
    void theEndpointKayListsPagesWithoutTheirUsers() throws Exception {
        URI address = URI.create(application.address().toString().replace("ws:", "http:"));
        try (TestPage page = application.page("Grace", Watcher.class); HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest pages = HttpRequest.newBuilder(address.resolve("/actuator/kay/pages")).build();

            await().atMost(1, TimeUnit.MINUTES)
                    .untilAsserted(() -> assertThat(client.send(pages, BodyHandlers.ofString()).body())
                            .contains("{\"domain\":" + page.domain + ",", "messagesSent")
                            .doesNotContain("Grace", "address"));
        }
    }

    @Test
    void theyCloseAPage() throws Exception {
        try (TestPage page = application.page()) {
            assertThat(request(application, "DELETE", "/" + page.domain).statusCode()).isEqualTo(204);

            await().untilAsserted(() -> assertThat(page.closed).isCompletedWithValue(1001));
            await().until(() -> request(application, "DELETE", "/" + page.domain).statusCode() == 404);
        }
    }

    @Test
    void reviewersSeeWhatPagesMaySend() throws Exception {
        assertThat(browsers().get("permissions").valueStream().map(BrowserOperationsTests::shown))
                .contains("Board Board$Post []", "Board Board$Clear [\"ROLE_ADMIN\"]")
                .noneMatch(text -> text.contains("Burn") || text.contains("Lock") || text.contains("Watcher$"));
    }

    private static String shown(JsonNode permission) {
        String text = permission.get("type").asString() + " " + permission.get("message").asString() + " "
                + permission.get("authorities");
        return text.replace(Board.class.getPackageName() + ".", "");
    }

    @Test
    @Slow
    void metersCountPagesAndWhatTheyExchange() {
        try (BoardApplication measured = new BoardApplication()) {
            assertThat(measured.context.getBeansOfType(KayBrowserMetrics.class)).hasSize(1);
            MeterRegistry registry = new SimpleMeterRegistry();
            BrowserGateway gateway = measured.context.getBean(BrowserGateway.class);
            new KayBrowserMetrics(gateway).bindTo(registry);
            QuietPage slow = new QuietPage(gateway, false);
            Id<Watcher> watcher = new Id<>(slow.watcher);
            for (int i = 0; i < 10; i++) {
                measured.system().send(watcher, new Watcher.Moved("here", 1));
            }
            slow.receive(Wire.record(0, 18, 0, Wire.empty().text("Map").text("Moved").text("TypeError").bytes()));

            await().untilAsserted(() -> assertThat(value(registry, "kay.browser.replaced")).isEqualTo(9));
            assertThat(value(registry, "kay.browser.connections")).isOne();
            assertThat(value(registry, "kay.browser.queued.bytes")).isPositive();
            assertThat(value(registry, "kay.browser.panics")).isOne();
            assertThat(value(registry, "kay.browser.messages", "direction", "in")).isOne();
            assertThat(value(registry, "kay.browser.bytes", "direction", "out")).isPositive();

            slow.receive(Wire.record(0, 19, 0, new byte[0]));
            await().untilAsserted(() -> assertThat(value(registry, "kay.browser.connections")).isZero());
            assertThat(value(registry, "kay.browser.closed", "reason", "bye")).isOne();
            assertThat(value(registry, "kay.browser.queued.bytes")).isZero();
            assertThat(value(registry, "kay.browser.refused", "reason", "foreign-id")).isZero();
        }
    }

    private static double value(MeterRegistry registry, String name, String... tags) {
        return registry.get(name).tags(tags).meter().measure().iterator().next().getValue();
    }
}
