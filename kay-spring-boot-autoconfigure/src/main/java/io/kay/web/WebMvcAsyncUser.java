package io.kay.web;

import java.util.function.Supplier;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.web.servlet.AsyncHandlerInterceptor;

import io.kay.api.Internal;

/**
 * Keeps the user of a request for its second dispatch, in which Spring MVC writes the result of a future or ends a
 * stream. Spring Security authorizes that dispatch again, but a {@code OncePerRequestFilter} that reads a token skips
 * it. The client would be told 401 or 403 for a call that has taken effect. Spring Security's own token filters keep
 * the user in the same attribute.
 */
@Internal
public final class WebMvcAsyncUser implements AsyncHandlerInterceptor {

    /** Spring Security's default repositories read this attribute, with and without sessions. */
    public static final String REPOSITORY =
            "org.springframework.security.web.context.RequestAttributeSecurityContextRepository";

    private static final String IN_SESSION = "SPRING_SECURITY_CONTEXT";
    private static final String IN_REQUEST = REPOSITORY + "." + IN_SESSION;

    private final Supplier<SecurityContextHolderStrategy> holder;

    /**
     * Creates the interceptor.
     *
     * @param holder gives what holds the user of the present thread
     */
    public WebMvcAsyncUser(Supplier<SecurityContextHolderStrategy> holder) {
        this.holder = holder;
    }

    @Override
    public void afterConcurrentHandlingStarted(HttpServletRequest request, HttpServletResponse response,
            Object handler) {
        SecurityContextHolderStrategy contexts = holder.get();
        Authentication user = contexts.getContext().getAuthentication();
        if (user != null && request.getAttribute(IN_REQUEST) == null && !isInSession(request)) {
            SecurityContext copy = contexts.createEmptyContext(); // a filter may clear the original on its way out
            copy.setAuthentication(user);
            request.setAttribute(IN_REQUEST, copy);
        }
    }

    /** Such a user is found again, unless they have signed out meanwhile, and must then be refused. */
    private static boolean isInSession(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        return session != null && session.getAttribute(IN_SESSION) != null;
    }
}
