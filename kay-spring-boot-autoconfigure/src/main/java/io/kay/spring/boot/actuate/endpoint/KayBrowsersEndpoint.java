package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

import io.kay.spring.boot.browser.BrowserGateway;
import io.kay.spring.boot.browser.BrowserSessions.BrowserPermission;
import io.kay.spring.boot.browser.BrowserSessions.BrowserSession;

/**
 * The pages of browsers that take part in the actor system, at {@code /actuator/kaybrowsers}. It names users and their
 * addresses, so nobody has access by default.
 */
@WebEndpoint(id = "kaybrowsers", defaultAccess = Access.NONE)
public class KayBrowsersEndpoint {

    private final BrowserGateway gateway;

    /**
     * The pages of one gateway.
     *
     * @param gateway has the pages
     */
    public KayBrowsersEndpoint(BrowserGateway gateway) {
        this.gateway = gateway;
    }

    /**
     * The pages, and what pages may do.
     *
     * @param pages all that are connected, by domain
     * @param permissions what pages may send, by actor type and message
     */
    public record BrowsersDescriptor(List<BrowserSession> pages, List<BrowserPermission> permissions)
            implements OperationResponseBody {}

    /**
     * {@return all pages, and what pages may do}
     *
     * <p>{@code GET kaybrowsers}: Lists the connected pages with their users and addresses, and the messages that pages
     * may send.
     */
    @ReadOperation
    public BrowsersDescriptor browsers() {
        return new BrowsersDescriptor(gateway.list(), gateway.permissions());
    }

    /**
     * Closes a page.
     *
     * <p>{@code DELETE kaybrowsers/{domain}}: Closes the page with this domain, such as 8192. It may connect again.
     *
     * @param domain the number of its domain
     * @return status 204, or 404 if there is no such page
     */
    @DeleteOperation
    public WebEndpointResponse<Void> close(@Selector int domain) {
        return new WebEndpointResponse<>(gateway.close(domain) ? WebEndpointResponse.STATUS_NO_CONTENT
                : WebEndpointResponse.STATUS_NOT_FOUND);
    }
}
