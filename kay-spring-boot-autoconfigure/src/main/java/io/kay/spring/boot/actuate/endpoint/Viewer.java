package io.kay.spring.boot.actuate.endpoint;

import java.util.Collections;
import java.util.Set;
import java.util.stream.Collectors;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;

/**
 * The user of a request, as the machine that got it describes them to the one that has the values.
 *
 * @param shown whether the first machine would show its own values
 * @param roles those of the first machine's authorized roles that the user has; Spring does not list others
 */
record Viewer(boolean shown, boolean authenticated, Set<String> roles) {

    static final Viewer ANONYMOUS = new Viewer(false, false, Set.of());

    static Viewer of(SecurityContext user, Show show, Set<String> authorized) {
        return new Viewer(show.isShown(user, authorized), user.getPrincipal() != null, authorized.stream()
                .filter(role -> Show.WHEN_AUTHORIZED.isShown(user, Set.of(role)))
                .collect(Collectors.toSet()));
    }

    /** Whether both the first machine and one with these rules show values. */
    boolean sees(Show show, Set<String> authorized) {
        return shown
                && show.isShown(authenticated && (authorized.isEmpty() || !Collections.disjoint(roles, authorized)));
    }
}
