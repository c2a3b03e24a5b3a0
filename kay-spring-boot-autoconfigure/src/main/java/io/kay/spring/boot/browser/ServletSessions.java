package io.kay.spring.boot.browser;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import org.jspecify.annotations.Nullable;
import org.springframework.session.SessionRepository;

import io.kay.gateway.PageSession;

/** Finds the HTTP session of a request to Spring MVC, and who stores it. */
final class ServletSessions {

    /** The attribute in which Spring Session's filter leaves its repository. */
    private static final String REPOSITORY = "org.springframework.session.SessionRepository";

    private ServletSessions() {}

    /** The session of a request, null if it has none. */
    static @Nullable PageSession of(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        if (session == null) {
            return null;
        }
        String id = session.getId();
        Object repository = request.getAttribute(REPOSITORY);
        return repository == null ? new PageSession(id, () -> exists(session, id)) : InRepository.of(repository, id);
    }

    private static boolean exists(HttpSession session, String id) {
        try {
            var _ = session.getCreationTime(); // the Servlet API has no other way to ask
            return id.equals(session.getId());
        } catch (IllegalStateException invalidated) {
            return false;
        }
    }

    /** In a class of its own, as there may be no Spring Session. */
    private static final class InRepository {

        static PageSession of(Object repository, String id) {
            return new PageSession(id, () -> ((SessionRepository<?>) repository).findById(id) != null);
        }
    }
}
