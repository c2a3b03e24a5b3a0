package io.kay.events.intake;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

import io.kay.events.TransactionalSender;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.Host;
import io.kay.events.runtime.Reasons;
import io.kay.internal.storage.mode.ReadOnly;

/**
 * Wakes the intake: after a commit of this pod, and when a look at the table finds rows, such as those that a crash has
 * left. It looks from outside the actor, so that an idle system writes nothing. Its thread exists only once the
 * application has asked for the sender, and spares the committing threads the wait for kay.
 */
public final class Poller implements SmartLifecycle {

    private static final Log logger = LogFactory.getLog(TransactionalSender.class);

    private static final Duration LOOK = Duration.ofSeconds(1);
    /** An older pod may mark a row at any time during a rolling update, so a look at the start would not do. */
    private static final Duration RETRY_FAILED = Duration.ofSeconds(30);
    /** Each wake costs a commit, so the transactions of this time share one. */
    private static final Duration BETWEEN_WAKES = Duration.ofMillis(10);

    private final EventsRuntime runtime;
    private final Host host;
    private final TableSource source;
    private final String name;
    private final boolean lazyBeans;
    private final boolean readOnly;
    private final Semaphore wakes = new Semaphore(0);
    /** Volatile: written under the monitor, read by any thread. */
    private volatile boolean used;
    /** Volatile: written under the monitor, read by any thread. */
    private volatile boolean running;
    /** Volatile: written under the monitor. A thread ends when it is not this one. */
    private volatile @Nullable Thread thread;

    /**
     * A poller for the rows of one intake.
     *
     * @param lazyBeans whether beans are made at their first use. Then only the table tells that there is a sender
     */
    public Poller(EventsRuntime runtime, TableSource source, String name, boolean lazyBeans) {
        this.runtime = runtime;
        this.host = runtime.host();
        this.source = source;
        this.name = name;
        this.lazyBeans = lazyBeans;
        this.readOnly = runtime.isReadOnly();
    }

    String name() {
        return name;
    }

    /** The table of a copy may be production's, whose poller would deliver the row. */
    void requireWritable() {
        if (readOnly) {
            throw ReadOnly.refusal();
        }
    }

    boolean isUsed() {
        return used;
    }

    synchronized void use() {
        used = true;
        if (running) {
            begin();
        }
    }

    /** The table is made here, as a first send would need a second connection for it while it holds one. */
    @Override
    public synchronized void start() {
        try {
            if (used) {
                source.table().createIfMissing();
            } else if (lazyBeans) {
                used = source.table().exists();
            }
        } catch (DataAccessException e) {
            logger.debug("The database does not answer at the start", e); // the thread tries again, and warns
        }
        running = true;
        if (used) {
            begin();
        }
    }

    private void begin() {
        if (thread == null) {
            Thread polling = Thread.ofPlatform().name("kay-intake").daemon().unstarted(this::poll);
            thread = polling;
            host.threads().accept(polling);
        }
    }

    /** Returns at once. */
    void wake() {
        wakes.release();
        host.withoutThreads().execute(this::sendWake);
    }

    private void sendWake() {
        runtime.system().send(new Intake.Open(name), new Intake.Wake());
    }

    private boolean isPolling() {
        return Thread.currentThread().equals(thread);
    }

    private void poll() {
        long nextRetry = System.nanoTime();
        boolean woken = false;
        boolean failing = false;
        try {
            while (isPolling()) {
                try {
                    source.table().createIfMissing();
                    if (System.nanoTime() - nextRetry >= 0) {
                        source.retryReadable(name);
                        nextRetry = System.nanoTime() + RETRY_FAILED.toNanos();
                    }
                    if (runtime.isRunning() && (woken || source.table().hasReady(name))) {
                        sendWake();
                        Thread.sleep(BETWEEN_WAKES);
                    }
                    failing = false;
                } catch (RuntimeException e) {
                    if (!failing && isPolling() && runtime.isRunning()) {
                        logger.warn("The messages in kay_outgoing may have to wait; kay tries again each second: "
                                + Reasons.of(NestedExceptionUtils.getMostSpecificCause(e)));
                    }
                    failing = true;
                    Thread.sleep(LOOK);
                }
                woken = wakes.tryAcquire(failing ? 0 : LOOK.toMillis(), TimeUnit.MILLISECONDS);
                wakes.drainPermits();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** It neither waits for the thread, whose database may hang, nor interrupts it, which would close the files of H2. */
    @Override
    public synchronized void stop() {
        running = false;
        thread = null;
        wakes.release();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** After kay, and before the web server, Kafka's listeners and scheduled methods. */
    @Override
    public int getPhase() {
        return ExecutorConfigurationSupport.DEFAULT_PHASE - 1;
    }

    @Override
    public boolean isAutoStartup() {
        return !readOnly;
    }
}
