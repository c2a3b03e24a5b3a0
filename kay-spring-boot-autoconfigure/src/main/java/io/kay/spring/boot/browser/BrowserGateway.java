package io.kay.spring.boot.browser;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.api.Internal;
import io.kay.engine.Engine;
import io.kay.gateway.Gateway;
import io.kay.gateway.GatewaySettings;
import io.kay.gateway.PageTraffic;
import io.kay.internal.link.guest.GuestHost;

/** The gateway for pages of browsers, as an application and its operators see it. Any thread. */
public final class BrowserGateway implements BrowserSessions, AutoCloseable {

    private static final Duration SESSION_CHECK = Duration.ofSeconds(5);

    private final Gateway core;

    /**
     * A gateway without pages, which lets them address by id only.
     *
     * @param host where pages join the system
     * @param access decides what users may do
     * @param settings the limits
     */
    @Internal
    public BrowserGateway(GuestHost host, BrowserAccess access, BrowserSettings settings) {
        this(host, access, settings, null, SESSION_CHECK);
    }

    /**
     * A gateway without pages.
     *
     * @param host where pages join the system
     * @param access decides what users may do
     * @param settings the limits
     * @param system that of the host, which finds instances by key and limits the size of messages; null
     *     if pages may address by id only
     * @param sessionCheck the pause between two checks whether the HTTP sessions of pages still exist
     */
    @Internal
    public BrowserGateway(GuestHost host, BrowserAccess access, BrowserSettings settings, @Nullable Engine system,
            Duration sessionCheck) {
        this.core = new Gateway(host, access, new GatewaySettings(settings.authentication(), settings.tickets(),
                settings.pages(), settings.pagesPerPrincipal(), settings.pagesPerAddress(),
                settings.newPagesPerMinute(), settings.queueBytes(), settings.memoryBytes(),
                settings.messagesPerSecond(), settings.bytesPerSecond(), settings.asks(), settings.helloTimeout(),
                settings.ping(), settings.grace(), settings.maxAge(), sessionCheck), system);
    }

    Gateway core() {
        return core;
    }

    /** {@return what all pages and the server have exchanged} */
    public BrowserTraffic traffic() {
        return traffic(core.traffic());
    }

    private static BrowserTraffic traffic(PageTraffic.Sums sums) {
        return new BrowserTraffic(sums.messagesSent(), sums.bytesSent(), sums.messagesReceived(), sums.bytesReceived(),
                sums.replaced(), sums.panics(), sums.refused());
    }

    /** {@return how many connections have ended, by reason} */
    public Map<String, Long> closed() {
        return core.closed();
    }

    /** {@return the bytes that wait for all pages} */
    public long queuedBytes() {
        return core.queuedBytes();
    }

    /** {@return what pages may send, by actor type and message} */
    public List<BrowserPermission> permissions() {
        return core.permissions()
                .stream()
                .map(each -> new BrowserPermission(each.type(), each.message(), each.authorities()))
                .toList();
    }

    @Override
    public List<BrowserSession> list() {
        return core.list()
                .stream()
                .map(page -> new BrowserSession(page.domain(), page.user(), page.address(), page.since(),
                        page.queuedBytes(), traffic(page.traffic())))
                .toList();
    }

    @Override
    public int close(String user) {
        return core.close(user);
    }

    @Override
    public boolean close(int domain) {
        return core.close(domain);
    }

    /** Closes all pages, and accepts no more. Waits up to five seconds until they were told. */
    @Override
    public void close() {
        core.close();
    }
}
