package io.kay.spring.boot.browser;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;

import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.reactive.handler.SimpleUrlHandlerMapping;
import org.springframework.web.reactive.socket.server.support.HandshakeWebSocketService;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebHandler;
import reactor.core.publisher.Mono;

import io.kay.api.Internal;
import io.kay.gateway.HandshakeCheck;

/** Lets Spring WebFlux accept the sockets of pages at one path. */
@Internal
public final class ReactiveBrowserMapping extends SimpleUrlHandlerMapping {

    /** Before the mappings of controllers and static resources. */
    private static final int ORDER = -2;

    /**
     * The mapping of one gateway.
     *
     * @param gateway gets the pages
     * @param path below the base path
     * @param allowedOrigins other sites whose pages may connect
     * @param authentication whether a user must be signed in
     */
    public ReactiveBrowserMapping(BrowserGateway gateway, String path, Collection<String> allowedOrigins,
            boolean authentication) {
        super(handlers(gateway, path, new HandshakeCheck(allowedOrigins, authentication)), ORDER);
        setCorsConfigurations(Map.of(path + TicketAnswer.PATH, TicketAnswer.cors(allowedOrigins)));
        setHandlerPredicate((handler, exchange) -> !(handler instanceof ReactiveBrowserHandler)
                || "websocket".equalsIgnoreCase(exchange.getRequest().getHeaders().getUpgrade()));
    }

    private static Map<String, WebHandler> handlers(BrowserGateway gateway, String path, HandshakeCheck check) {
        WebHandler sockets = new ReactiveBrowserHandler(gateway, check,
                new HandshakeWebSocketService(new ReactiveUpgrade()));
        return gateway.core().settings().tickets()
                ? Map.of(path, sockets, path + TicketAnswer.PATH, exchange -> ticket(gateway, exchange))
                : Map.of(path, sockets);
    }

    private static Mono<Void> ticket(BrowserGateway gateway, ServerWebExchange exchange) {
        HttpMethod method = exchange.getRequest().getMethod();
        ServerHttpResponse response = exchange.getResponse();
        return exchange.getPrincipal()
                .flatMap(user -> ReactiveSessions.of(exchange)
                        .map(session -> TicketAnswer.of(gateway, method, user, session.orElse(null))))
                .defaultIfEmpty(TicketAnswer.of(gateway, method, null, null))
                .flatMap(answer -> {
                    response.setStatusCode(answer.status());
                    response.getHeaders().putAll(answer.headers());
                    byte[] text = answer.ticket().getBytes(StandardCharsets.US_ASCII);
                    return response.writeWith(Mono.just(response.bufferFactory().wrap(text)));
                });
    }
}
