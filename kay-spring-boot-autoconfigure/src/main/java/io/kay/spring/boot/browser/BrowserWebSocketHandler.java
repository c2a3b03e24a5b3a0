package io.kay.spring.boot.browser;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.socket.BinaryMessage;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.PingMessage;
import org.springframework.web.socket.PongMessage;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.handler.AbstractWebSocketHandler;

import io.kay.gateway.BrowserConnection;
import io.kay.gateway.BrowserTransport;
import io.kay.gateway.BrowserUser;
import io.kay.gateway.FrameParts;
import io.kay.gateway.PageSession;

/** Carries the frames of pages between Spring MVC and the gateway. */
final class BrowserWebSocketHandler extends AbstractWebSocketHandler {

    private static final Logger LOG = LoggerFactory.getLogger(BrowserGateway.class);

    private static final String FRAMES = FrameParts.class.getName();

    private final BrowserGateway gateway;

    BrowserWebSocketHandler(BrowserGateway gateway) {
        this.gateway = gateway;
    }

    /** The socket of one page. */
    private record Transport(WebSocketSession session) implements BrowserTransport {

        @Override
        public void send(ByteBuffer frame) throws IOException {
            session.sendMessage(new BinaryMessage(frame));
        }

        @Override
        public void ping() throws IOException {
            session.sendMessage(new PingMessage());
        }

        @Override
        public void close(int code, String reason) {
            try {
                session.close(new CloseStatus(code, reason));
            } catch (IOException e) {
                LOG.debug("The socket was closed already", e);
            }
        }
    }

    @Override
    public void afterConnectionEstablished(WebSocketSession session) {
        BrowserUser user = new BrowserUser(session.getPrincipal(), session.getRemoteAddress(),
                (PageSession) session.getAttributes().get(BrowserHandshake.SESSION));
        BrowserConnection connection = gateway.core().connect(new Transport(session), user);
        if (connection != null) {
            session.getAttributes().put(FRAMES, new FrameParts(connection));
        }
    }

    private static void with(WebSocketSession session, Consumer<FrameParts> action) {
        if (session.getAttributes().get(FRAMES) instanceof FrameParts frames) {
            action.accept(frames);
        }
    }

    @Override
    public boolean supportsPartialMessages() {
        return true;
    }

    @Override
    protected void handleBinaryMessage(WebSocketSession session, BinaryMessage message) {
        with(session, frames -> frames.received(message.getPayload(), message.isLast()));
    }

    @Override
    protected void handleTextMessage(WebSocketSession session, TextMessage message) {
        with(session, frames -> frames.connection().violated());
    }

    @Override
    protected void handlePongMessage(WebSocketSession session, PongMessage message) {
        with(session, frames -> frames.connection().heard());
    }

    @Override
    public void afterConnectionClosed(WebSocketSession session, CloseStatus status) {
        with(session, frames -> frames.connection().closed());
    }
}
