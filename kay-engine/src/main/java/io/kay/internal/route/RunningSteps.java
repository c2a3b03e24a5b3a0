package io.kay.internal.route;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.kay.message.Step;
import io.kay.message.TraceContext;

/** Finds the steps that run in a domain by their {@linkplain Step#mark marks}. Any thread. */
public final class RunningSteps {

    /** No trace begins like this. */
    private static final String PREFIX = "\0step ";

    private final Map<String, Step> byMark = new ConcurrentHashMap<>();

    /** The mark of the step with an id. */
    public static TraceContext mark(String id) {
        return new TraceContext(PREFIX + id, null);
    }

    /** The trace of a frame or call; null if it has none, or the mark of a step instead. */
    public static @Nullable TraceContext withoutMark(@Nullable TraceContext carried) {
        return carried == null || carried.text().startsWith(PREFIX) ? null : carried;
    }

    public void add(Step step) {
        byMark.put(step.mark().text(), step);
    }

    public void remove(Step step) {
        byMark.remove(step.mark().text());
    }

    /** The step of a frame or call; null if it has none that runs here. */
    public @Nullable Step of(@Nullable TraceContext carried) {
        return carried == null || byMark.isEmpty() ? null : byMark.get(carried.text());
    }
}
