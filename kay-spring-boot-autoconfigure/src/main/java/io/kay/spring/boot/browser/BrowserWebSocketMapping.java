package io.kay.spring.boot.browser;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.http.HttpMethod;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.server.HandshakeHandler;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;
import org.springframework.web.socket.server.support.WebSocketHandlerMapping;
import org.springframework.web.socket.server.support.WebSocketHttpRequestHandler;

import io.kay.api.Internal;
import io.kay.gateway.HandshakeCheck;

/**
 * Lets Spring MVC accept the sockets of pages at one path.
 *
 * <p>{@code GET /kay/browser}: Opens the WebSocket of a page, if {@code kay.browser.enabled} is set.
 *
 * <p>{@code POST /kay/browser/ticket}: Gives a signed-in user a ticket for that socket, if {@code kay.browser.tickets}
 * is set.
 */
@Internal
public final class BrowserWebSocketMapping extends WebSocketHandlerMapping {

    /** Before the mappings of controllers and static resources. */
    private static final int ORDER = -2;

    /**
     * The mapping of one gateway.
     *
     * @param gateway gets the pages
     * @param path below the context path
     * @param allowedOrigins other sites whose pages may connect
     * @param authentication whether a user must be signed in
     */
    public BrowserWebSocketMapping(BrowserGateway gateway, String path, Collection<String> allowedOrigins,
            boolean authentication) {
        DefaultHandshakeHandler handshakes = new DefaultHandshakeHandler();
        handshakes.setSupportedProtocols(HandshakeCheck.PROTOCOL);
        WebSocketHttpRequestHandler requests = new Requests(new BrowserWebSocketHandler(gateway), handshakes);
        requests.setHandshakeInterceptors(
                List.of(new BrowserHandshake(new HandshakeCheck(allowedOrigins, authentication))));
        setWebSocketUpgradeMatch(true);
        if (gateway.core().settings().tickets()) {
            setUrlMap(Map.of(path, requests, path + TicketAnswer.PATH, tickets(gateway)));
            setCorsConfigurations(Map.of(path + TicketAnswer.PATH, TicketAnswer.cors(allowedOrigins)));
        } else {
            setUrlMap(Map.of(path, requests));
        }
        setOrder(ORDER);
    }

    private static HttpRequestHandler tickets(BrowserGateway gateway) {
        return (request, response) -> {
            TicketAnswer answer = TicketAnswer.of(gateway, HttpMethod.valueOf(request.getMethod()),
                    request.getUserPrincipal(), ServletSessions.of(request));
            response.setStatus(answer.status().value());
            answer.headers().forEach((name, values) -> response.setHeader(name, values.getFirst()));
            response.getWriter().write(answer.ticket());
        };
    }

    private static final class Requests extends WebSocketHttpRequestHandler {

        Requests(WebSocketHandler handler, HandshakeHandler handshakes) {
            super(handler, handshakes);
        }

        @Override
        public void handleRequest(HttpServletRequest request, HttpServletResponse response)
                throws ServletException, IOException {
            super.handleRequest(new Uncompressed(request), response);
        }
    }
}
