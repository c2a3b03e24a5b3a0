package io.kay.spring.boot.actuate.endpoint;

import java.time.Instant;
import java.util.List;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.spring.boot.browser.BrowserSessions;

/** The pages of browsers, without their users and addresses: only {@link KayBrowsersEndpoint} names those. */
public final class ConnectedPages {

    /** How many are connected to a domain, and the first of them. */
    record Descriptor(int connected, List<Page> pages) implements OperationResponseBody {

        static final Descriptor NONE = new Descriptor(0, List.of());
    }

    record Page(int domain, Instant since, long queuedBytes, BrowserSessions.BrowserTraffic traffic) {}

    private final BrowserSessions sessions;

    /**
     * Shows the pages of this machine.
     *
     * @param sessions has them
     */
    public ConnectedPages(BrowserSessions sessions) {
        this.sessions = sessions;
    }

    Descriptor describe(int limit) {
        List<BrowserSessions.BrowserSession> all = sessions.list();
        return new Descriptor(all.size(), all.stream()
                .limit(limit)
                .map(page -> new Page(page.domain(), page.since(), page.queuedBytes(), page.traffic()))
                .toList());
    }
}
