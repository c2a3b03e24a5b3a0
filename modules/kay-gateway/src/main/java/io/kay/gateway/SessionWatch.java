package io.kay.gateway;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.guard.UserCode;

/**
 * Closes connections whose HTTP session has ended. It polls, because most stores publish no event, and a session may
 * end on another machine. One virtual thread does so, so a store gets one request at a time.
 */
final class SessionWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

    private final Collection<BrowserPage> pages;
    private final Duration interval;
    private final LogLimit warnings = new LogLimit();
    private final CountDownLatch closed = new CountDownLatch(1);

    /** @param pages a concurrent view of all pages */
    SessionWatch(Collection<BrowserPage> pages, Duration interval) {
        this.pages = pages;
        this.interval = interval;
    }

    void start() {
        Thread.ofVirtual().name("kay-page-sessions").start(UserCode.owned(this::run));
    }

    private void run() {
        try {
            while (!closed.await(interval.toNanos(), TimeUnit.NANOSECONDS)) {
                checkAll();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void checkAll() {
        Map<String, Boolean> checked = new HashMap<>();
        for (BrowserPage page : pages) {
            BrowserConnection connection = page.connection();
            PageSession session = connection.user().session();
            if (session != null && !connection.isEnding()
                    && !checked.computeIfAbsent(session.id(), _ -> exists(session))) {
                connection.end(CloseCode.SIGN_IN);
            }
        }
    }

    /** False in doubt: the page then reconnects, and the handshake decides. */
    private boolean exists(PageSession session) {
        UserCode.Outcome<Boolean> answer = UserCode.call(session.exists()::getAsBoolean);
        Throwable failure = answer.failure();
        if (failure != null && warnings.isDue()) { // its text may quote the session
            LOG.warn("The store of HTTP sessions failed with {}; pages whose sessions cannot be checked must reconnect",
                    failure.getClass().getName());
        }
        return Boolean.TRUE.equals(answer.value());
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
