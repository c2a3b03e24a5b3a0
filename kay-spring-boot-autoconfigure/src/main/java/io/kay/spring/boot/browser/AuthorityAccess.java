package io.kay.spring.boot.browser;

import java.security.Principal;

import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;

import io.kay.api.Internal;

/** Finds the authorities of users as Spring Security has them. */
@Internal
public final class AuthorityAccess implements BrowserAccess {

    /** Has no state. */
    public AuthorityAccess() {}

    @Override
    public boolean hasAuthority(@Nullable Principal user, String authority) {
        return user instanceof Authentication authentication && authentication.isAuthenticated()
                && authentication.getAuthorities().stream().anyMatch(has -> authority.equals(has.getAuthority()));
    }
}
