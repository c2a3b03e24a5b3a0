package io.kay.spring.boot.browser;

import java.time.Duration;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebSession;
import org.springframework.web.server.adapter.WebHttpHandlerBuilder;
import org.springframework.web.server.session.DefaultWebSessionManager;
import org.springframework.web.server.session.InMemoryWebSessionStore;
import org.springframework.web.server.session.WebSessionStore;
import reactor.core.publisher.Mono;

import io.kay.gateway.PageSession;

/** Finds the HTTP session of a request to Spring WebFlux, and who stores it. */
final class ReactiveSessions {

    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(10);

    private ReactiveSessions() {}

    /** The session of a request, if it has one. */
    static Mono<Optional<PageSession>> of(ServerWebExchange exchange) {
        return exchange.getSession()
                .filter(WebSession::isStarted)
                .map(session -> of(session, store(exchange.getApplicationContext())))
                .singleOptional();
    }

    private static PageSession of(WebSession session, @Nullable WebSessionStore store) {
        String id = session.getId();
        // The store in memory counts a lookup as an access, but gives the same object to all requests.
        if (store == null || store instanceof InMemoryWebSessionStore) {
            return new PageSession(id, () -> !session.isExpired() && id.equals(session.getId()));
        }
        return new PageSession(id,
                () -> store.retrieveSession(id).filter(found -> !found.isExpired()).block(STORE_TIMEOUT) != null);
    }

    private static @Nullable WebSessionStore store(@Nullable ApplicationContext context) {
        String name = WebHttpHandlerBuilder.WEB_SESSION_MANAGER_BEAN_NAME;
        return context != null && context.containsBean(name)
                && context.getBean(name) instanceof DefaultWebSessionManager manager ? manager.getSessionStore() : null;
    }
}
