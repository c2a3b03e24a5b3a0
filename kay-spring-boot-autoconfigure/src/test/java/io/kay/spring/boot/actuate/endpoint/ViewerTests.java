package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.Principal;
import java.util.Set;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;

class ViewerTests {

    /** Without a role, the user has not signed in. */
    private record User(String role) implements SecurityContext {

        @Override
        public Principal getPrincipal() {
            return role == null ? null : () -> "ada";
        }

        @Override
        public boolean isUserInRole(String name) {
            return name.equals(role);
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            ,    ALWAYS,          ,          ALWAYS,          ,      true
            ops, ALWAYS,          ,          NEVER,           ,      false
            ops, NEVER,           ,          ALWAYS,          ,      false
            ,    ALWAYS,          ,          WHEN_AUTHORIZED, ,      false
            ops, ALWAYS,          ,          WHEN_AUTHORIZED, ,      true
            ops, WHEN_AUTHORIZED, ops,       WHEN_AUTHORIZED, ops,   true
            ops, WHEN_AUTHORIZED, ops admin, WHEN_AUTHORIZED, admin, false
            ops, WHEN_AUTHORIZED, admin,     WHEN_AUTHORIZED, ops,   false
            """)
    void valuesAreShownOnlyIfBothMachinesAgree(String role, Show asking, String askingRoles, Show answering,
            String answeringRoles, boolean shown) {
        Viewer viewer = Viewer.of(new User(role), asking, roles(askingRoles));

        assertThat(viewer.sees(answering, roles(answeringRoles))).isEqualTo(shown);
    }

    private static Set<String> roles(String names) {
        return names == null ? Set.of() : Set.of(names.split(" "));
    }
}
