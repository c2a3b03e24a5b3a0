package io.kay.sse;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

import jakarta.servlet.FilterChain;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.filter.OncePerRequestFilter;

import io.kay.api.Internal;

/**
 * The outermost filter. It turns away a client whose instance has died, keeps error pages out of streams of events, and
 * tells when all filters have returned.
 */
@Internal
public final class WebMvcStreamFilter extends OncePerRequestFilter implements Ordered {

    private static final String RETURNED = WebMvcStreamFilter.class.getName() + ".RETURNED";

    /** Creates the filter. */
    public WebMvcStreamFilter() {}

    /**
     * Completes when the request's thread no longer touches the response, which is not thread-safe. Spring Security,
     * for one, adds its headers on the way out.
     */
    static CompletableFuture<?> returned(HttpServletRequest request) {
        return request.getAttribute(RETURNED) instanceof CompletableFuture<?> returned ? returned
                : CompletableFuture.completedFuture(null);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** A stream that is the result of a future begins in the second dispatch. */
    @Override
    protected boolean shouldNotFilterAsyncDispatch() {
        return false;
    }

    @Override
    protected boolean shouldNotFilterErrorDispatch() {
        return false;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        if (isErrorPageAmidEvents(request, response)) {
            return;
        }
        if (Events.END.equals(request.getHeader(Events.LAST_ID))) {
            response.setStatus(HttpServletResponse.SC_NO_CONTENT);
            response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
            return;
        }
        CompletableFuture<Void> returned = new CompletableFuture<>();
        request.setAttribute(RETURNED, returned);
        try {
            chain.doFilter(request, response);
        } finally {
            returned.complete(null);
        }
    }

    /**
     * When a client has gone, Tomcat now and then asks for the error page before Spring has ended the stream. That page
     * is no event, so the attempt to write it only leaves warnings in the log.
     */
    private static boolean isErrorPageAmidEvents(HttpServletRequest request, HttpServletResponse response) {
        return request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI) != null && response.isCommitted()
                && String.valueOf(response.getContentType()).startsWith(MediaType.TEXT_EVENT_STREAM_VALUE);
    }
}
