package io.kay.spring.boot.browser;

import java.util.Map;

import org.springframework.http.HttpStatus;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.server.support.OriginHandshakeInterceptor;

import io.kay.gateway.HandshakeCheck;
import io.kay.gateway.PageSession;

/**
 * Has Spring MVC refuse who may not open a socket. Its superclass only tells Spring that origins are checked here, as
 * Spring would otherwise refuse the allowed ones too.
 */
final class BrowserHandshake extends OriginHandshakeInterceptor {

    /** The attribute of a socket with the HTTP session that opened it. */
    static final String SESSION = PageSession.class.getName();

    private final HandshakeCheck check;

    BrowserHandshake(HandshakeCheck check) {
        this.check = check;
    }

    @Override
    public boolean beforeHandshake(ServerHttpRequest request, ServerHttpResponse response, WebSocketHandler handler,
            Map<String, Object> attributes) {
        int refused = check.refusal(request.getHeaders().getOrigin(),
                request.getHeaders().getValuesAsList(HandshakeCheck.PROTOCOLS), request.getURI(),
                request.getPrincipal() != null);
        if (refused != 0) {
            response.setStatusCode(HttpStatus.valueOf(refused));
        } else if (request instanceof ServletServerHttpRequest servlet) {
            PageSession session = ServletSessions.of(servlet.getServletRequest());
            if (session != null) {
                attributes.put(SESSION, session);
            }
        }
        return refused == 0;
    }
}
