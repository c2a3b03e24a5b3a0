package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.Slow;

/** Pages whose handshake does not tell who the user is. */
@ParameterizedClass
@EnumSource(Server.class)
@Slow
class BrowserTicketTests {

    private static final int SIGN_IN = 4012;

    private static BoardApplication application;

    /** JUnit wants each instance to get what {@link #start} gets. */
    BrowserTicketTests(Server server) {}

    @BeforeParameterizedClassInvocation
    static void start(Server server) {
        application =
                new BoardApplication(server, "kay.browser.tickets=true", "kay.browser.require-authentication=true");
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
    }

    private static HttpResponse<String> ticket(String... headers) throws IOException, InterruptedException {
        URI address = URI.create(application.address().toString().replace("ws:", "http:") + "/ticket");
        HttpRequest.Builder request = HttpRequest.newBuilder(address).POST(BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), BodyHandlers.ofString());
        }
    }

    @Test
    void aPageWithATicketBelongsToItsUser() throws Exception {
        String ticket = ticket(BoardApplication.USER, "Ada").body();
        try (TestPage page = new TestPage(application.address(), Map.of()).withTicket(ticket);
                TestPage second = new TestPage(application.address(), Map.of()).withTicket(ticket)) {
            page.greet("", 0, Watcher.class);
            page.send(application.board.bits(), Board.Sign.class, Wire.empty().text("hello"));
            await().until(() -> application.system()
                    .ask(application.board, new Board.Last())
                    .join()
                    .equals("hello by Ada"));

            second.hello(1, Watcher.class);
            await().untilAsserted(() -> assertThat(second.closed).isCompletedWithValue(SIGN_IN));
        }
    }

    @Test
    void aPageWithoutATicketGetsNothing() {
        try (TestPage page = new TestPage(application.address(), Map.of())) {
            page.hello(1, Watcher.class);

            await().untilAsserted(() -> assertThat(page.closed).isCompletedWithValue(SIGN_IN));
            assertThat(page.token).isEmpty();
        }
    }

    @Test
    void onlyUsersGetTickets() throws Exception {
        assertThat(ticket().statusCode()).isEqualTo(401);
        assertThat(ticket(BoardApplication.USER, "Ada").headers().firstValue("Cache-Control")).contains("no-store");
    }
}
