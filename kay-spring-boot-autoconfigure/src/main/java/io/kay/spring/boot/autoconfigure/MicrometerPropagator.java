package io.kay.spring.boot.autoconfigure;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

import io.micrometer.context.ContextSnapshot;
import io.micrometer.context.ContextSnapshotFactory;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

import io.kay.message.TraceContext;
import io.kay.route.ContextPropagator;

/** Propagates the MDC, the trace and Micrometer's thread-local values, and observes the handlers that get them. */
final class MicrometerPropagator implements ContextPropagator {

    /** Actors that keep each other busy would stay in the trace that started them for ever. */
    static final int MAX_DEPTH = 100;

    /**
     * The queues of kay-events, by their stored names. What one sender sets going there serves all others too, so a context
     * ends at them. Each event has its own trace stored with it.
     */
    private static final Set<String> SHARED_QUEUES = Set.of("KayEventLane", "KayTaskWaitingRoom");

    /** How many handlers and continuations have led to the running code. */
    private static final ThreadLocal<Integer> depth = ThreadLocal.withInitial(() -> 0);

    /** Without the user, whom a handler would otherwise have on one pod, but not on another or after a restart. */
    private final ContextSnapshotFactory snapshots = ContextSnapshotFactory.builder()
            .captureKeyPredicate(key -> !String.valueOf(key).contains("org.springframework.security."))
            .build();
    private final Supplier<ObservationRegistry> registry;
    private final Supplier<Map<String, String>> headers;

    private record Local(TraceCarrier carrier, ContextSnapshot threadLocals) {}

    MicrometerPropagator(Supplier<ObservationRegistry> registry, Supplier<Map<String, String>> headers) {
        this.registry = registry;
        this.headers = headers;
    }

    @Override
    public @Nullable TraceContext capture() {
        TraceCarrier carrier = new TraceCarrier(depth.get(), headers.get(), mdc());
        if (carrier.depth() >= MAX_DEPTH || (carrier.mdc().isEmpty() && !isObserved(carrier))) {
            return null;
        }
        return new TraceContext(carrier.encode(), new Local(carrier, snapshots.captureAll()));
    }

    private boolean isObserved(TraceCarrier carrier) {
        return !carrier.headers().isEmpty() || registry.get().getCurrentObservation() != null;
    }

    private static Map<String, String> mdc() {
        return Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of());
    }

    private static TraceCarrier carrier(TraceContext context) {
        return context.local() instanceof Local local ? local.carrier() : TraceCarrier.decode(context.text());
    }

    @Override
    public Scope restore(TraceContext context) {
        return restore(context, carrier(context));
    }

    private static Scope restore(TraceContext context, TraceCarrier carrier) {
        Map<String, String> mdcBefore = mdc();
        int depthBefore = depth.get();
        ContextSnapshot.Scope threadLocals =
                context.local() instanceof Local local ? local.threadLocals().setThreadLocals() : () -> {};
        MDC.setContextMap(new HashMap<>(carrier.mdc()));
        depth.set(carrier.depth() + 1);
        return _ -> {
            try {
                threadLocals.close();
            } finally {
                MDC.setContextMap(new HashMap<>(mdcBefore));
                depth.set(depthBefore);
            }
        };
    }

    @Override
    public Scope handle(TraceContext context, String actorType, Class<?> message) {
        if (SHARED_QUEUES.contains(actorType)) {
            return _ -> {};
        }
        TraceCarrier carrier = carrier(context);
        Scope restored = restore(context, carrier);
        try {
            return isObserved(carrier)
                    ? new Observed(context, carrier, start(carrier, actorType, message.getSimpleName()), restored)
                    : restored;
        } catch (RuntimeException | Error e) {
            restored.close(null);
            throw e;
        }
    }

    private Observation start(TraceCarrier carrier, String actorType, String message) {
        ReceiverContext<Map<String, String>> received = new ReceiverContext<>(Map::get);
        received.setCarrier(carrier.headers());
        return Observation.createNotStarted("kay.handler", () -> received, registry.get())
                .contextualName(actorType + " " + message)
                .lowCardinalityKeyValue("kay.recipient", actorType)
                .lowCardinalityKeyValue("kay.message", message)
                .start();
    }

    /** The observation of one call. Each run of its handler opens a scope of it, perhaps on another thread. */
    private static final class Observed implements Scope {

        private final TraceContext context;
        private final TraceCarrier carrier;
        private final Observation observation;
        private Scope restored;
        private Observation.Scope scope;

        Observed(TraceContext context, TraceCarrier carrier, Observation observation, Scope restored) {
            this.context = context;
            this.carrier = carrier;
            this.observation = observation;
            this.restored = restored;
            this.scope = observation.openScope();
        }

        @Override
        public boolean suspend() {
            scope.close();
            restored.close(null);
            return true;
        }

        @Override
        public void resume() {
            restored = restore(context, carrier);
            scope = observation.openScope();
        }

        @Override
        public void close(@Nullable Throwable failure) {
            try {
                scope.close();
                if (failure != null) {
                    observation.error(failure);
                }
                observation.stop();
            } finally {
                restored.close(null);
            }
        }
    }
}
