package io.kay.events.observe;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.kay.events.runtime.Kind;
import io.kay.events.runtime.Observer;
import io.kay.events.stored.StoredEvent;
import io.kay.internal.row.redact.HiddenValues;

/**
 * Makes each call an observation. It continues the trace of its events if they all have the same, and begins one of its own
 * otherwise. A failure of the tracer or of an observation's handler loses a span, but neither fails nor repeats a call.
 */
final class MicrometerObserver implements Observer {

    private static final Log logger = LogFactory.getLog(MicrometerObserver.class);

    private final ObservationRegistry registry;
    private final Traces traces;
    private final AtomicBoolean reported = new AtomicBoolean();

    MicrometerObserver(ObservationRegistry registry, Traces traces) {
        this.registry = registry;
        this.traces = traces;
    }

    @Override
    public String trace() {
        try {
            return traces.current();
        } catch (RuntimeException e) {
            report(e);
            return "";
        }
    }

    @Override
    public String traceId() {
        try {
            return traces.currentId();
        } catch (RuntimeException e) {
            report(e);
            return "";
        }
    }

    @Override
    public <T extends @Nullable Object> T observe(Kind kind, String name, List<StoredEvent> events, Callable<T> call)
            throws Exception {
        Consumer<@Nullable Throwable> end = _ -> {};
        try {
            end = registry.isNoop() ? end : begin(kind.name().toLowerCase(Locale.ROOT), name, events);
        } catch (RuntimeException e) {
            report(e);
        }
        Throwable failure = null;
        try {
            return call.call();
        } catch (Exception | Error e) {
            failure = e;
            throw e;
        } finally {
            try {
                end.accept(failure);
            } catch (RuntimeException e) {
                report(e);
            }
        }
    }

    private Consumer<@Nullable Throwable> begin(String kind, String name, List<StoredEvent> events) {
        Set<String> origins = new LinkedHashSet<>();
        events.forEach(event -> origins.add(event.trace()));
        boolean mixed = origins.size() > 1;
        ReceiverContext<Map<String, String>> context = new ReceiverContext<>(Map::get);
        context.setCarrier(origins.size() == 1 ? TraceText.read(events.getFirst().trace()) : Map.of());
        // The outcome is there from the start, as a meter must always have the same tags.
        Observation observation = Observation.createNotStarted("kay.events.calls", () -> context, registry)
                .contextualName(kind + " " + name)
                .lowCardinalityKeyValue("kind", kind)
                .lowCardinalityKeyValue("name", name)
                .lowCardinalityKeyValue("outcome", "unknown");
        if (events.size() == 1) {
            observation.highCardinalityKeyValue("kay.event.id", events.getFirst().id().toString());
        } else {
            observation.highCardinalityKeyValue("kay.event.count", Integer.toString(events.size()));
        }
        observation.start();
        origins.remove("");
        // Before the scope opens, or these spans would take the batch's baggage.
        Consumer<@Nullable Throwable> endMarks = mixed ? traces.mark(origins, context) : _ -> {};
        Observation.Scope scope = observation.openScope();
        return thrown -> {
            scope.close();
            Throwable failure = thrown == null ? null : HiddenValues.loggable(thrown);
            if (failure != null) {
                observation.error(failure);
            }
            observation.lowCardinalityKeyValue("outcome", failure == null ? "success" : "failure").stop();
            endMarks.accept(failure);
        };
    }

    private void report(RuntimeException failure) {
        if (!reported.getAndSet(true)) {
            logger.warn("Observing an event has failed. Events go on all the same; further failures are not logged",
                    failure);
        }
    }
}
