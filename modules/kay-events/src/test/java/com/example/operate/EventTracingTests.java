package com.example.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

import brave.Tracing;
import brave.baggage.BaggageField;
import brave.baggage.BaggagePropagation;
import brave.baggage.BaggagePropagationConfig.SingleBaggageField;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.B3Propagation;
import brave.propagation.TraceContext;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.propagation.Propagator;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import io.kay.ActorSystem;
import io.kay.Question;
import io.kay.events.KayListener;
import io.kay.events.KayTask;
import io.kay.events.autoconfigure.KayEventsAutoConfiguration;
import io.kay.events.autoconfigure.KayListenerAutoConfiguration;
import io.kay.events.observe.KayEventsObservationAutoConfiguration;
import io.kay.events.runtime.Operated;
import io.kay.events.task.KayTasksAutoConfiguration;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayTracingAutoConfiguration;

@Timeout(120)
@Slow
class EventTracingTests {

    private static final BaggageField TENANT = BaggageField.create("tenant");

    /** The context of a call. */
    record Seen(String trace, String tenant, String user) {}

    /** Each call waits until the test opens the gate, so that the work of other requests piles up behind it. */
    class Beans {

        @KayListener("mail")
        void mail(Order.Noted noted) {
            see(noted.text());
        }

        @KayListener("feed")
        void feed(List<Order.Noted> batch) {
            see("batch " + batch.stream().map(Order.Noted::text).toList());
        }

        @KayTask(name = "charge", attempts = 1000, concurrency = 1)
        Order.Charged charge(Order.Charge task) {
            see(task.text());
            return new Order.Charged(task.text());
        }

        private void see(String what) {
            if (failing) {
                throw new IllegalStateException("Away");
            }
            seen.put(what,
                    new Seen(tracing.currentTraceContext().get().traceIdString(), TENANT.getValue(), MDC.get("user")));
            gate.join();
        }
    }

    @TempDir Path directory;

    private final Map<String, Seen> seen = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> gate = new CompletableFuture<>();
    private volatile boolean failing;
    private final Queue<MutableSpan> spans = new ConcurrentLinkedQueue<>();
    private final Tracing tracing = Tracing.newBuilder()
            .propagationFactory(BaggagePropagation.newFactoryBuilder(B3Propagation.FACTORY)
                    .add(SingleBaggageField.remote(TENANT))
                    .build())
            .addSpanHandler(new SpanHandler() {
                @Override
                public boolean end(TraceContext context, MutableSpan span, Cause cause) {
                    return spans.add(span);
                }
            })
            .build();
    private final Tracer tracer =
            new BraveTracer(tracing.tracer(), new BraveCurrentTraceContext(tracing.currentTraceContext()));
    private final Propagator propagator = new BravePropagator(tracing);
    private final ObservationRegistry registry = ObservationRegistry.create();

    EventTracingTests() {
        registry.observationConfig()
                .observationHandler(new ObservationHandler.FirstMatchingCompositeObservationHandler(
                        new PropagatingReceiverTracingObservationHandler<>(tracer, propagator),
                        new DefaultTracingObservationHandler(tracer)));
    }

    @AfterEach
    void close() {
        gate.complete(null);
        tracing.close();
    }

    private ApplicationContextRunner application() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class, KayTracingAutoConfiguration.class,
                        KayEventsAutoConfiguration.class, KayListenerAutoConfiguration.class,
                        KayTasksAutoConfiguration.class, KayEventsObservationAutoConfiguration.class))
                .withPropertyValues("kay.packages=com.example.operate", "kay.commits.enabled=true", "kay.workers=1",
                        "kay.ask.timeout=1m", "kay.snapshot.directory=" + directory, "kay.tracing.enabled=true")
                .withBean(Tracer.class, () -> tracer)
                .withBean(Propagator.class, () -> propagator)
                .withBean(ObservationRegistry.class, () -> registry)
                .withBean(Beans.class, Beans::new);
    }

    /** Asks in a trace of its own, and returns the id of that. */
    private String request(ApplicationContext context, String tenant, Question<Order, Boolean> question) {
        return Observation.createNotStarted("request", registry).observe(() -> {
            TENANT.updateValue(tenant);
            try (var _ = MDC.putCloseable("user", "Ada")) {
                ask(context, question);
            }
            return tracing.currentTraceContext().get().traceIdString();
        });
    }

    private static void ask(ApplicationContext context, Question<Order, Boolean> question) {
        ActorSystem system = context.getBean(ActorSystem.class);
        system.ask(system.findOrSpawn(new Order.Open("one")).join(), question).join();
    }

    private void openGateWhenWaiting(ApplicationContext context, long count) {
        eventually(() -> assertThat(context.getBeanProvider(Operated.class)
                .stream()
                .flatMap(part -> part.backlogs().stream())
                .mapToLong(Operated.Backlog::waiting)
                .sum()).isEqualTo(count));
        gate.complete(null);
    }

    @Test
    void eachEventHasTheTraceOfItsOwnRequestAndNothingOfAnother() {
        application().run(context -> {
            String first = request(context, "north", new Order.Note("a"));
            String second = request(context, "south", new Order.Note("b"));
            ask(context, new Order.Note("untraced"));
            String third = request(context, "x".repeat(600), new Order.Note("c"));
            openGateWhenWaiting(context, 8);
            eventually(() -> assertThat(seen).containsKeys("c", "batch [b, untraced, c]"));

            assertThat(seen.get("a")).isEqualTo(new Seen(first, "north", null)).isEqualTo(seen.get("batch [a]"));
            assertThat(seen.get("b")).isEqualTo(new Seen(second, "south", null));
            assertThat(seen.get("c")).as("without its long baggage").isEqualTo(new Seen(third, null, null));
            Seen batch = seen.get("batch [b, untraced, c]");
            assertThat(List.of(seen.get("untraced"), batch)).allSatisfy(own -> {
                assertThat(own.trace()).isNotIn(first, second, third);
                assertThat(own).hasAllNullFieldsOrPropertiesExcept("trace");
            });
            eventually(() -> assertThat(spans).filteredOn(span -> batch.trace().equals(span.tag("links[0].traceId")))
                    .map(MutableSpan::traceId)
                    .containsExactly(second, third));
            assertThat(spansOf(first)).contains("Order Note", "listener mail").noneMatch(name -> name.contains("Lane"));
        });
    }

    @Test
    void tasksThatWaitForOneAnotherKeepTheirOwnTraces() {
        application().run(context -> {
            String first = request(context, "north", new Order.Pay("a"));
            String second = request(context, "south", new Order.Pay("b"));
            ask(context, new Order.Pay("untraced"));
            openGateWhenWaiting(context, 3);
            eventually(() -> assertThat(seen).containsKeys("charged a", "charged b", "charged untraced"));

            assertThat(seen.get("a").trace()).isEqualTo(first).isEqualTo(seen.get("charged a").trace());
            assertThat(seen.get("b")).isEqualTo(new Seen(second, "south", null));
            assertThat(List.of(seen.get("untraced"), seen.get("charged untraced"))).allSatisfy(own -> {
                assertThat(own.trace()).isNotIn(first, second);
                assertThat(own).hasAllNullFieldsOrPropertiesExcept("trace");
            });
        });
    }

    @Test
    void aTraceContinuesAfterARestart() {
        gate.complete(null);
        failing = true;
        String[] traces = new String[2];
        application().run(context -> {
            traces[0] = request(context, "north", new Order.Note("a"));
            traces[1] = request(context, "south", new Order.Pay("b"));
            eventually(() -> assertThat(spans).filteredOn(span -> span.error() != null)
                    .map(MutableSpan::name)
                    .contains("listener mail", "task charge"));
        });
        failing = false;
        application().run(_ -> eventually(() -> assertThat(seen).containsEntry("a", new Seen(traces[0], "north", null))
                .containsEntry("b", new Seen(traces[1], "south", null))));
    }

    @Test
    void withTracingOffNoTraceIsStored() {
        gate.complete(null);
        application().withPropertyValues("kay.tracing.enabled=false").run(context -> {
            String trace = request(context, "north", new Order.Note("a"));
            eventually(() -> assertThat(seen).containsKey("a"));

            assertThat(seen.get("a").trace()).isNotEqualTo(trace);
        });
    }

    @Test
    void aFaultyObservationHandlerStopsNoListener() {
        gate.complete(null);
        registry.observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context observed) {
                return "kay.events.calls".equals(observed.getName());
            }

            @Override
            public void onStop(Observation.Context observed) {
                throw new IllegalStateException("The exporter is broken");
            }
        });
        application().run(context -> {
            Stream.of("a", "b").forEach(text -> ask(context, new Order.Note(text)));

            eventually(() -> assertThat(seen).containsKeys("a", "b"));
        });
    }

    private List<String> spansOf(String trace) {
        return spans.stream().filter(span -> span.traceId().equals(trace)).map(MutableSpan::name).toList();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(assertion);
    }
}
