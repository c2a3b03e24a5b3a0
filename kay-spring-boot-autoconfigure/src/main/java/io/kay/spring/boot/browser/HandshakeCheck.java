package io.kay.spring.boot.browser;

import java.net.URI;
import java.util.Collection;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/** Decides who may open a socket at all, whatever the web framework. Any thread. */
final class HandshakeCheck {

    /** The subprotocol that pages must ask for. */
    static final String PROTOCOL = "kay.1";

    private static final Logger LOG = LoggerFactory.getLogger(BrowserGateway.class);
    private static final String PROTOCOLS = "Sec-WebSocket-Protocol";

    private final OriginCheck origins;
    private final boolean authentication;
    private final LogLimit warnings = new LogLimit();
    private final LogLimit anonymous = new LogLimit();

    /**
     * The check of one gateway.
     *
     * @param allowedOrigins other sites whose pages may connect
     * @param authentication whether a user must be signed in
     */
    HandshakeCheck(Collection<String> allowedOrigins, boolean authentication) {
        this.origins = new OriginCheck(allowedOrigins);
        this.authentication = authentication;
    }

    /**
     * Why a request may not open a socket, null if it may.
     *
     * @param address that was asked for
     * @param signedIn whether the user is known
     */
    @Nullable
    HttpStatus refusal(HttpHeaders headers, URI address, boolean signedIn) {
        String origin = headers.getFirst(HttpHeaders.ORIGIN);
        if (!origins.allows(origin, address)) {
            if (warnings.isDue()) {
                LOG.warn("A page of {} was refused at {}. If it belongs to this application, add its origin to"
                        + " kay.browser.allowed-origins, or set server.forward-headers-strategy behind a proxy",
                        shown(String.valueOf(origin)), shown(address.getScheme() + "://" + address.getRawAuthority()));
            }
            return HttpStatus.FORBIDDEN;
        }
        if (authentication && !signedIn) {
            if (anonymous.isDue()) {
                LOG.info("A page was refused with status 401, as its user is not signed in;"
                        + " kay.browser.require-authentication=false would admit everybody");
            }
            return HttpStatus.UNAUTHORIZED;
        }
        return headers.getValuesAsList(PROTOCOLS).contains(PROTOCOL) ? null : HttpStatus.BAD_REQUEST;
    }

    private static String shown(String header) {
        return header.substring(0, Math.min(200, header.length())).replaceAll("\\p{Cntrl}", "?");
    }
}
