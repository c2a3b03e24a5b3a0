package io.kay.spring.boot.actuate.repair;

import java.security.Principal;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.context.ApplicationEventPublisher;

/** Publishes the audit events of one type for the changes that operators make. */
public record Audit(ApplicationEventPublisher publisher, String type) {

    /** The name of a user; empty if it is unknown. */
    public static String user(SecurityContext context) {
        Principal principal = context.getPrincipal();
        return principal == null || principal.getName() == null ? "" : principal.getName();
    }

    /** The name of a user for a line of the log. */
    public static String shown(String user) {
        return user.isEmpty() ? "an anonymous user" : Problem.quote(user);
    }

    /** Never throws: the change is made, and the answer must say so. */
    public void publish(String user, Map<String, @Nullable Object> data) {
        try {
            publisher.publishEvent(new AuditApplicationEvent(user, type, data));
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(Audit.class).error("The audit event of this change has failed", e);
        }
    }
}
