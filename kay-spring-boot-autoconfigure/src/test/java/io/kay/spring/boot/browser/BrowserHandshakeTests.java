package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Who may open a socket, as seen by raw requests: libraries would not send some of them. */
@ParameterizedClass
@EnumSource(Server.class)
@Slow
@Promise(page = "docs/browser.md", value = "A page needs its user and origin")
class BrowserHandshakeTests {

    private static BoardApplication application;

    /** JUnit wants each instance to get what {@link #start} gets. */
    BrowserHandshakeTests(Server server) {}

    @BeforeParameterizedClassInvocation
    static void start(Server server) {
        application = new BoardApplication(server, "kay.browser.require-authentication=true",
                "kay.browser.allowed-origins=https://app.example.com");
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
    }

    private static String handshake(String... headers) throws IOException {
        URI address = application.address();
        try (Socket socket = new Socket("localhost", address.getPort())) {
            String request = "GET " + address.getPath() + " HTTP/1.1\r\nHost: localhost:" + address.getPort()
                    + "\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                    + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            StringBuilder response = new StringBuilder();
            while (response.indexOf("\r\n\r\n") < 0) {
                int next = socket.getInputStream().read();
                if (next < 0) {
                    break;
                }
                response.append((char) next);
            }
            return response.toString();
        }
    }

    private static int status(String response) {
        return Integer.parseInt(response.split(" ")[1]);
    }

    /** The port stands for the one of the server. */
    @ParameterizedTest
    @CsvSource({"http://localhost:PORT, 101", "https://app.example.com, 101", "https://APP.example.com:443, 101",
            "http://localhost, 403", "https://localhost:PORT, 403", "http://evil.localhost:PORT, 403",
            "http://app.example.com, 403", "https://evil.example.com, 403", "null, 403", "'', 403", "%%, 403"})
    void onlyPagesOfKnownSitesConnect(String origin, int status) throws IOException {
        String header = "Origin: " + origin.replace("PORT", String.valueOf(application.address().getPort()));

        assertThat(status(handshake(header, "Sec-WebSocket-Protocol: kay.1", "X-User: Ada"))).isEqualTo(status);
    }

    @Test
    void aUserMustBeSignedIn() throws IOException {
        assertThat(status(handshake("Sec-WebSocket-Protocol: kay.1"))).isEqualTo(401);
    }

    @Test
    void thePageMustKnowTheProtocol() throws IOException {
        assertThat(status(handshake("X-User: Ada"))).isEqualTo(400);
        assertThat(status(handshake("X-User: Ada", "Sec-WebSocket-Protocol: mqtt"))).isEqualTo(400);
    }

    @Test
    void nothingIsCompressed() throws IOException {
        String response = handshake("X-User: Ada", "Sec-WebSocket-Protocol: kay.1",
                "Sec-WebSocket-Extensions: permessage-deflate");

        assertThat(status(response)).isEqualTo(101);
        assertThat(response).containsIgnoringCase("Sec-WebSocket-Protocol: kay.1")
                .doesNotContainIgnoringCase("Sec-WebSocket-Extensions");
    }
}
