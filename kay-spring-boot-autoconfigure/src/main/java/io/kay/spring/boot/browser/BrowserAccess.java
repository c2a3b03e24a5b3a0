package io.kay.spring.boot.browser;

import java.security.Principal;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.gateway.PageAccess;

/**
 * Decides what users of pages may do, in addition to the annotations. Declare a bean to replace the default. Its methods
 * are called by threads of the web server and of kay, several at a time. If one throws, the page is refused.
 */
public interface BrowserAccess extends PageAccess {

    /**
     * {@return the name by which actors know a user} Components with {@link io.kay.annotation.Caller} contain it. Make it
     * unique if there are several login providers.
     *
     * @param user signed in when the page connected
     */
    @Override
    default String name(Principal user) {
        return user.getName();
    }

    /**
     * {@return whether a user has an authority that an annotation asks for}
     *
     * @param user signed in when the page connected, null if nobody was
     * @param authority such as {@code ROLE_ADMIN}
     */
    @Override
    boolean hasAuthority(@Nullable Principal user, String authority);

    /**
     * {@return whether a page may send a message or question to an instance} The annotations have allowed it already. By
     * default all instances are alike.
     *
     * @param user signed in when the page connected, null if nobody was
     * @param message class of the message
     * @param to the instance, also if the page names it by its key; {@link Id#none()} if no instance has that key
     */
    @Override
    default boolean maySend(@Nullable Principal user, Class<?> message, Id<?> to) {
        return true;
    }
}
