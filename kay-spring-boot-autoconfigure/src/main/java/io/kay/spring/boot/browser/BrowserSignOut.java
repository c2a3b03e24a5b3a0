package io.kay.spring.boot.browser;

import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;

import io.kay.api.Internal;

/** Closes the pages of a user whose HTTP session ends. */
@Internal
public final class BrowserSignOut implements HttpSessionListener {

    private final BrowserGateway gateway;

    /**
     * Listens for one gateway.
     *
     * @param gateway has the pages
     */
    public BrowserSignOut(BrowserGateway gateway) {
        this.gateway = gateway;
    }

    @Override
    public void sessionDestroyed(HttpSessionEvent event) {
        gateway.core().sessionEnded(event.getSession().getId());
    }
}
