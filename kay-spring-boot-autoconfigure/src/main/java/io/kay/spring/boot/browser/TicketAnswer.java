package io.kay.spring.boot.browser;

import java.security.Principal;
import java.util.Collection;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.cors.CorsConfiguration;

import io.kay.gateway.PageSession;

/**
 * What a request for a ticket is answered, whatever the web framework.
 *
 * @param ticket the text of the answer, empty if there is no ticket
 */
record TicketAnswer(HttpStatus status, String ticket) {

    /** Below the path of the socket. */
    static final String PATH = "/ticket";

    static TicketAnswer of(BrowserGateway gateway, HttpMethod method, @Nullable Principal user,
            @Nullable PageSession session) {
        if (!HttpMethod.POST.equals(method)) {
            return new TicketAnswer(HttpStatus.METHOD_NOT_ALLOWED, "");
        }
        if (user == null) {
            return new TicketAnswer(HttpStatus.UNAUTHORIZED, "");
        }
        String ticket = gateway.core().ticket(user, session);
        return ticket == null ? new TicketAnswer(HttpStatus.TOO_MANY_REQUESTS, "")
                : new TicketAnswer(HttpStatus.OK, ticket);
    }

    HttpHeaders headers() {
        HttpHeaders headers = new HttpHeaders();
        headers.setContentType(MediaType.TEXT_PLAIN);
        headers.setCacheControl("no-store");
        return headers;
    }

    /** Pages that may connect may also get tickets. */
    static CorsConfiguration cors(Collection<String> allowedOrigins) {
        CorsConfiguration cors = new CorsConfiguration();
        cors.setAllowedOrigins(List.copyOf(allowedOrigins));
        cors.setAllowedMethods(List.of(HttpMethod.POST.name()));
        cors.setAllowedHeaders(List.of(CorsConfiguration.ALL));
        return cors;
    }
}
