package io.kay.events.changes;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;

import io.kay.events.history.KeepHistory;
import io.kay.events.runtime.SetupException;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/** Creates the tables at the start, and deletes the changes whose time is over. Each pod does that, as it can be repeated. */
final class HistoryExpiry implements SmartLifecycle {

    private static final Duration PERIOD = Duration.ofMinutes(30);

    private final HistoryTable table;
    private final boolean writes;
    private final Instant started = Instant.now();
    private final long startedNanos = System.nanoTime();
    private final Map<String, Duration> keep = new TreeMap<>();
    /** Volatile: set by the threads that start and stop the application, read by its own. */
    private volatile @Nullable Thread thread;

    HistoryExpiry(HistoryTable table, List<Class<?>> types, Environment environment, boolean writes) {
        this.table = table;
        this.writes = writes;
        for (Class<?> type : types) {
            String time = environment.resolvePlaceholders(type.getAnnotation(KeepHistory.class).value());
            if (!time.matches("[1-9]\\d{0,4}[smhd]")) {
                throw new SetupException(type.getSimpleName() + " has @KeepHistory(\"" + time + "\").",
                        "Give it a number of up to five digits with the unit s, m, h or d, such as 90d.");
            }
            keep.put(ActorTypeDefinitions.of(type).name(), DurationStyle.SIMPLE.parse(time));
        }
    }

    @Override
    public boolean isAutoStartup() {
        return writes;
    }

    /** Before the web server, whose requests may read the tables. */
    @Override
    public int getPhase() {
        return 0;
    }

    @Override
    public void start() {
        table.schema().prepare();
        Thread purging = Thread.ofVirtual().name("kay-history").unstarted(this::run);
        thread = purging;
        purging.start();
    }

    private void run() {
        while (Thread.currentThread().equals(thread)) {
            try {
                keep.forEach(this::purge);
                // The changes of a correction are a little younger than its own row.
                Instant expired = now().minus(Collections.max(keep.values())).minus(PERIOD);
                table.purgeCorrections(expired);
                table.erasures().purge(expired);
            } catch (RuntimeException e) {
                if (isRunning()) {
                    LogFactory.getLog(KeepHistory.class)
                            .warn("Old rows of kay_history cannot be deleted; kay tries again later", e);
                }
            }
            LockSupport.parkNanos(Math.min(PERIOD.toNanos(), Collections.min(keep.values()).toNanos()));
        }
    }

    /** Leaves out jumps ahead since the start, as a clock that is wrong for a moment would delete rows for good. */
    private Instant now() {
        return Collections.min(List.of(Instant.now(), started.plusNanos(System.nanoTime() - startedNanos)));
    }

    private void purge(String type, Duration kept) {
        Instant before = now().minus(kept);
        boolean more = true;
        while (more && isRunning()) {
            more = table.purge(type, before);
        }
    }

    @Override
    public void stop() {
        Thread purging = thread;
        thread = null;
        LockSupport.unpark(purging);
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }
}
