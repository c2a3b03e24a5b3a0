package io.kay.spring.boot.browser;

import java.util.Map;
import java.util.function.Supplier;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.websocket.server.ServerEndpointConfig;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.util.ClassUtils;
import org.springframework.web.reactive.socket.HandshakeInfo;
import org.springframework.web.reactive.socket.WebSocketHandler;
import org.springframework.web.reactive.socket.server.RequestUpgradeStrategy;
import org.springframework.web.reactive.socket.server.upgrade.ReactorNettyRequestUpgradeStrategy;
import org.springframework.web.reactive.socket.server.upgrade.StandardWebSocketUpgradeStrategy;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.WebsocketServerSpec;

import io.kay.gateway.WireRecord;

/**
 * Turns a request into a socket, as the web server of the application does it. Spring would take Netty for the server
 * wherever it is on the class path, though it may be there for a client.
 */
final class ReactiveUpgrade implements RequestUpgradeStrategy {

    private static final boolean SERVLETS =
            ClassUtils.isPresent("jakarta.servlet.http.HttpServletRequest", ReactiveUpgrade.class.getClassLoader());

    @Override
    public Mono<Void> upgrade(ServerWebExchange exchange, WebSocketHandler handler, @Nullable String protocol,
            Supplier<HandshakeInfo> handshake) {
        Object request = ServerHttpRequestDecorator.getNativeRequest(exchange.getRequest());
        RequestUpgradeStrategy server =
                SERVLETS && OnServlets.isOf(request) ? new OnServlets() : OnNetty.strategy();
        return server.upgrade(exchange, handler, protocol, handshake);
    }

    /** In a class of its own, as there may be no Netty. */
    private static final class OnNetty {

        static RequestUpgradeStrategy strategy() {
            return new ReactorNettyRequestUpgradeStrategy(
                    () -> WebsocketServerSpec.builder().maxFramePayloadLength(WireRecord.FRAME_BYTES));
        }
    }

    /** In a class of its own, as there may be no servlets. */
    private static final class OnServlets extends StandardWebSocketUpgradeStrategy {

        OnServlets() {
            setMaxBinaryMessageBufferSize(WireRecord.FRAME_BYTES);
        }

        static boolean isOf(Object request) {
            return request instanceof HttpServletRequest;
        }

        @Override
        protected void upgradeHttpToWebSocket(HttpServletRequest request, HttpServletResponse response,
                ServerEndpointConfig endpoint, Map<String, String> parameters) throws Exception {
            super.upgradeHttpToWebSocket(new Uncompressed(request), response, endpoint, parameters);
        }
    }
}
