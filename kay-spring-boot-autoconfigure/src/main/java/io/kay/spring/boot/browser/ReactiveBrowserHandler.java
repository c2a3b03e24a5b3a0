package io.kay.spring.boot.browser;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.Principal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;

import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.reactive.socket.CloseStatus;
import org.springframework.web.reactive.socket.WebSocketHandler;
import org.springframework.web.reactive.socket.WebSocketMessage;
import org.springframework.web.reactive.socket.WebSocketSession;
import org.springframework.web.reactive.socket.server.WebSocketService;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebHandler;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import io.kay.gateway.BrowserConnection;
import io.kay.gateway.BrowserTransport;
import io.kay.gateway.BrowserUser;
import io.kay.gateway.HandshakeCheck;

/** Accepts the sockets of pages in Spring WebFlux, and carries their frames to and from the gateway. */
record ReactiveBrowserHandler(BrowserGateway gateway, HandshakeCheck check,
        WebSocketService sockets) implements WebHandler {

    /** Durability may make frames wait, and event loops must not. Each connection brings one frame after the other. */
    private static final Scheduler READERS = Schedulers.fromExecutor(Executors.newVirtualThreadPerTaskExecutor());
    private static final int FRAMES_AHEAD = 2;

    /** A message of a page. Its bytes are a copy, as the web server uses the buffer again. */
    private record Received(WebSocketMessage.Type type, ByteBuffer bytes) {

        static Received of(WebSocketMessage message) {
            byte[] bytes = new byte[message.getPayload().readableByteCount()];
            message.getPayload().read(bytes);
            return new Received(message.getType(), ByteBuffer.wrap(bytes));
        }

        void tell(BrowserConnection connection) {
            switch (type) {
                case BINARY -> connection.received(bytes);
                case TEXT -> connection.violated();
                case PING, PONG -> connection.heard();
            }
        }
    }

    /**
     * The socket of one page. It does not wait for the network, as the queue gives it no more until the page confirms.
     */
    private record Transport(WebSocketSession session, Sinks.Many<WebSocketMessage> out) implements BrowserTransport {

        @Override
        public void send(ByteBuffer frame) throws IOException {
            emit(session.binaryMessage(buffers -> buffers.wrap(frame)));
        }

        @Override
        public void ping() throws IOException {
            emit(session.pingMessage(buffers -> buffers.wrap(new byte[0])));
        }

        private void emit(WebSocketMessage message) throws IOException {
            if (out.tryEmitNext(message).isFailure()) {
                throw new IOException("The socket is closed");
            }
        }

        @Override
        public void close(int code, String reason) {
            if (session.isOpen()) { // Reactor Netty loses the buffer of what it can no longer send
                session.close(new CloseStatus(code, reason)).onErrorComplete().subscribe();
            }
            out.tryEmitComplete();
        }
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange) {
        return exchange.getPrincipal()
                .map(Optional::of)
                .defaultIfEmpty(Optional.empty())
                .flatMap(user -> handle(exchange, user));
    }

    private Mono<Void> handle(ServerWebExchange exchange, Optional<Principal> principal) {
        ServerHttpRequest request = exchange.getRequest();
        int refused = check.refusal(request.getHeaders().getOrigin(),
                request.getHeaders().getValuesAsList(HandshakeCheck.PROTOCOLS), request.getURI(),
                principal.isPresent());
        if (refused != 0) {
            exchange.getResponse().setStatusCode(HttpStatus.valueOf(refused));
            return exchange.getResponse().setComplete();
        }
        return ReactiveSessions.of(exchange)
                .map(session -> new BrowserUser(principal.orElse(null), request.getRemoteAddress(),
                        session.orElse(null)))
                .flatMap(user -> sockets.handleRequest(exchange, new Socket(user)));
    }

    private final class Socket implements WebSocketHandler {

        private final BrowserUser user;

        Socket(BrowserUser user) {
            this.user = user;
        }

        @Override
        public List<String> getSubProtocols() {
            return List.of(HandshakeCheck.PROTOCOL);
        }

        @Override
        public Mono<Void> handle(WebSocketSession session) {
            Sinks.Many<WebSocketMessage> out = Sinks.many().unicast().onBackpressureBuffer();
            BrowserConnection connection = gateway.core().connect(new Transport(session, out), user);
            if (connection == null) {
                return session.send(out.asFlux());
            }
            Mono<Void> received = session.receive()
                    .map(Received::of)
                    .publishOn(READERS, FRAMES_AHEAD)
                    .doOnNext(message -> message.tell(connection))
                    .doFinally(_ -> connection.closed())
                    .then();
            return session.send(out.asFlux()).and(received);
        }
    }
}
