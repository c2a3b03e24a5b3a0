package io.kay.gateway;

import java.security.Principal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.internal.guard.UserCode;

/**
 * What the user of one page may do, as {@link PageAccess} decides. That is user code: if it throws, the page is refused.
 * Any thread.
 */
final class PageRights {

    private static final Logger LOG = LoggerFactory.getLogger(PageAccess.class);

    private final PageAccess access;
    private final @Nullable Principal user;
    private final @Nullable String name;
    /** Authorities are those of the handshake, so each is asked for once. */
    private final Map<String, Boolean> authorities = new ConcurrentHashMap<>();

    PageRights(PageAccess access, @Nullable Principal user) {
        this.access = access;
        this.user = user;
        this.name = user == null ? null : result(UserCode.call(() -> access.name(user)));
    }

    /** The name by which actors know the user, null if nobody was signed in. */
    @Nullable
    String name() {
        return name;
    }

    /** Whether the user has an authority; an empty one needs none. */
    boolean has(String authority) {
        return authority.isEmpty() || authorities.computeIfAbsent(authority,
                wanted -> Boolean.TRUE.equals(result(UserCode.call(() -> access.hasAuthority(user, wanted)))));
    }

    /** Whether the page may send a message to an instance. */
    boolean maySend(Class<?> message, long to) {
        return Boolean.TRUE.equals(result(UserCode.call(() -> access.maySend(user, message, new Id<>(to)))));
    }

    private static <T> @Nullable T result(UserCode.Outcome<T> outcome) {
        if (!outcome.returned()) {
            UserCode.log(() -> LOG.error("BrowserAccess threw; the page is refused", outcome.failure()));
        }
        return outcome.value();
    }
}
