package io.kay.internal.lifecycle;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.kay.internal.guard.UserCode;

/**
 * Keeps a flood of failures from filling the log. The first line of a kind begins a period. When that ends, or at a {@link #flush},
 * a summary says how many lines were left out. Each kind has its own period, so a flood does not hide the first failure of another kind. Any thread.
 */
public final class LogLimit {

    /**
     * How many lines of one kind are written in a period.
     *
     * @param log writes the summary, as {@code LOG::warn} does
     */
    public record Rule(int lines, Duration period, Consumer<String> log) {}

    private record Kind(Rule rule, String summary) {}

    private final BiConsumer<Duration, Runnable> later;
    private final Map<Kind, Long> counts = new ConcurrentHashMap<>();

    /** A limit whose periods end by the real clock. */
    public LogLimit() {
        this((delay, action) -> CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS)
                .execute(action));
    }

    /** A limit whose periods end by a clock that runs an action after a delay. */
    public LogLimit(BiConsumer<Duration, Runnable> later) {
        this.later = later;
    }

    /**
     * Writes a line or counts it, and never throws.
     *
     * @param summary a sentence with {@code {}} for the number of lines left out. Lines with equal summaries are of one kind, so it must contain no ids or values
     */
    public void write(Rule rule, String summary, Runnable line) {
        UserCode.log(() -> {
            Kind kind = new Kind(rule, summary);
            long count = counts.merge(kind, 1L, Long::sum);
            if (count == 1) {
                later.accept(rule.period, () -> endPeriod(kind));
            }
            if (count <= rule.lines) {
                line.run();
            }
        });
    }

    /** Ends all periods now. A stop calls this, as its process may not live to their ends. */
    public void flush() {
        counts.keySet().forEach(this::endPeriod);
    }

    private void endPeriod(Kind kind) {
        Long count = counts.remove(kind);
        if (count != null && count > kind.rule.lines) {
            UserCode.log(
                    () -> kind.rule.log.accept(kind.summary.replace("{}", Long.toString(count - kind.rule.lines))));
        }
    }
}
