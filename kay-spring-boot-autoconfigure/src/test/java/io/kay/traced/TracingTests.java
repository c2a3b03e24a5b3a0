package io.kay.traced;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import brave.Tracing;
import brave.context.slf4j.MDCScopeDecorator;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.ThreadLocalCurrentTraceContext;
import brave.propagation.TraceContext;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.propagation.Propagator;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.city.RunningCluster;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayTracingAutoConfiguration;

@Timeout(value = 5, unit = TimeUnit.MINUTES)
class TracingTests {

    private static final Queue<MutableSpan> spans = new ConcurrentLinkedQueue<>();
    private static volatile List<Id<Relay>> relays = List.of();

    private final Queue<Line> lines = new ConcurrentLinkedQueue<>();
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class, KayTracingAutoConfiguration.class))
            .withPropertyValues("kay.packages=io.kay.traced", "kay.workers=1", "kay.ask.timeout=1m");
    private final ApplicationContextRunner tracing = runner.withPropertyValues("kay.tracing.enabled=true");

    private record Line(String text, String user, String traceId) {}

    @Test
    @Slow
    void oneTraceShowsRequestHandlersOnTwoMachinesAndTheAnswer(@TempDir Path directory) throws Exception {
        try (RunningCluster cluster = new RunningCluster(directory, "kay.packages=io.kay.traced",
                "spring.main.sources=" + Shop.class.getName(), "kay.cluster.detection=1m", "kay.commits.enabled=true",
                "kay.snapshot.directory=" + directory.resolve("state"),
                "kay.tracing.enabled=${traces.${kay.cluster.machine}:true}", "traces.city-2=false")) {
            RunningCity first = cluster.cities().getFirst();
            relays = cluster.cities().stream().map(city -> spawn(city.system())).toList();
            eventually(() -> relays.forEach(relay -> assertThat(first.system().ask(relay, new Relay.Price()))
                    .succeedsWithin(Duration.ofMinutes(1))));
            listen();

            assertThat(first.get("/order/1").body()).isEqualTo("7");

            String trace = lines.element().traceId();
            assertThat(trace).isNotNull();
            assertThat(lines).containsExactlyElementsOf(Stream.of("order", "price", "offload", "answer")
                    .map(text -> new Line(text, "Ada", trace))
                    .toList());
            eventually(() -> assertThat(path(trace, "Relay Price")).startsWith("city-0 http get /order/{supplier}")
                    .endsWith("city-0 Relay Order > city-1 Relay Price"));
            eventually(() -> assertThat(path(trace, "Relay Booked"))
                    .endsWith("city-0 Relay Order > city-0 Relay Priced > city-0 Relay Booked"));

            lines.clear();
            assertThat(first.get("/order/2").body()).isEqualTo("7");
            assertThat(lines).map(Line::user)
                    .as("by way of a machine that has it off")
                    .containsExactly("Ada", null, "Ada", "Ada");

            eachMessageHasOnlyItsOwnContext(first.system(), relays.get(0), relays.get(1));
        }
    }

    private static String path(String trace, String name) {
        return spans.stream()
                .filter(span -> span.traceId().equals(trace) && name.equals(span.name()))
                .map(TracingTests::path)
                .findAny()
                .orElse("");
    }

    private static String path(MutableSpan span) {
        String parents = spans.stream()
                .filter(parent -> parent.id().equals(span.parentId()))
                .map(parent -> path(parent) + " > ")
                .findAny()
                .orElse("");
        return parents + span.localServiceName() + " " + span.name();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kay.commits.enabled=false", "kay.commits.enabled=true"})
    @Slow
    void contextsStayApartAndTheStateOpensWithoutTracing(String mode, @TempDir Path directory) {
        String[] stored = {mode, "kay.snapshot.directory=" + directory};
        tracing.withPropertyValues(stored).run(context -> {
            ActorSystem system = context.getBean(ActorSystem.class);
            relays = List.of(spawn(system), spawn(system));
            eachMessageHasOnlyItsOwnContext(system, relays.get(0), relays.get(1));
        });
        runner.withPropertyValues(stored).run(context -> {
            listen();
            try (var _ = MDC.putCloseable("user", "Ada")) {
                context.getBean(ActorSystem.class).ask(relays.get(0), new Relay.Price()).join();
            }
            assertThat(lines).containsExactly(new Line("price", null, null));
        });
    }

    private void eachMessageHasOnlyItsOwnContext(ActorSystem system, Id<Relay> one, Id<Relay> other) {
        listen();
        system.together(() -> {
            for (int i = 0; i < 50; i++) {
                String user = "ä=&\n" + i;
                try (var _ = MDC.putCloseable("user", user)) {
                    system.send(one, new Relay.Note(user, other, 1));
                }
                system.send(one, new Relay.Note("null", other, 1));
            }
        });
        eventually(() -> assertThat(lines).hasSize(200));
        assertThat(lines).allMatch(line -> line.text().equals(String.valueOf(line.user())));
    }

    @Test
    void aBroadcastPassesItsContextOnUntilTheChainIsTooLong() {
        tracing.run(context -> {
            ActorSystem system = context.getBean(ActorSystem.class);
            Id<Relay> relay = spawn(system);
            listen();
            try (var _ = MDC.putCloseable("user", "Ada")) {
                system.send(system.all(Relay.class), new Relay.Note("again", relay, 119));
            }
            eventually(() -> assertThat(lines).hasSize(120));
            assertThat(lines).filteredOn(line -> line.user() != null).hasSize(100);
        });
    }

    @Test
    void neitherAPanicNorATimerKeepsAContext() {
        tracing.withPropertyValues("kay.failures.policy=panic", "kay.panic.scope=instance").run(context -> {
            ActorSystem system = context.getBean(ActorSystem.class);
            Id<Relay> relay = spawn(system);
            listen();
            try (var _ = MDC.putCloseable("user", "Ada")) {
                system.send(spawn(system), new Relay.Break());
                eventually(() -> assertThat(system.panics()).hasSize(1));
                system.sendAfter(Duration.ofMillis(1), relay, new Relay.Note("timer", relay, 0));
            }
            eventually(() -> assertThat(lines).containsExactly(new Line("timer", null, null)));
        });
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void theLogLineOfAPanicHasTheTraceIdOfItsMessage(CapturedOutput output) {
        tracing.withPropertyValues("kay.failures.policy=panic", "kay.panic.scope=instance").run(context -> {
            ActorSystem system = context.getBean(ActorSystem.class);
            try (var _ = MDC.putCloseable("traceId", "4bf92f35")) {
                system.send(spawn(system), new Relay.Break());
            }
            system.send(spawn(system), new Relay.Break());

            eventually(() -> assertThat(output).contains("Relay$Break in trace 4bf92f35; the instance",
                    "Relay$Break; the instance"));
        });
    }

    @Test
    void aMissingLibraryIsNamed() {
        tracing.withClassLoader(new FilteredClassLoader("io.micrometer.context"))
                .run(context -> assertThat(context).getFailure()
                        .hasStackTraceContaining("It needs io.micrometer:context-propagation"));
    }

    private static Id<Relay> spawn(ActorSystem system) {
        return system.trySpawn(new Relay.Start()).join();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(assertion);
    }

    /** After the start of an application, which resets the logging system. */
    private void listen() {
        Logger logger = (Logger) LoggerFactory.getLogger(Relay.class);
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                var mdc = event.getMDCPropertyMap();
                lines.add(new Line(event.getMessage(), mdc.get("user"), mdc.get("traceId")));
            }
        };
        appender.start();
        logger.detachAndStopAllAppenders();
        logger.setAdditive(false);
        logger.addAppender(appender);
        lines.clear();
    }

    /** A route, and the beans that Spring Boot makes for Brave. */
    static class Shop {

        @Bean
        RouterFunction<ServerResponse> order(ActorSystem system) {
            return RouterFunctions.route().GET("/order/{supplier}", request -> {
                Id<Relay> supplier = relays.get(Integer.parseInt(request.pathVariable("supplier")));
                try (var _ = MDC.putCloseable("user", "Ada")) {
                    CompletableFuture<Integer> price = system.ask(relays.getFirst(), new Relay.Order(supplier));
                    return ServerResponse.ok().body(price.whenComplete((_, _) -> Relay.log("answer")).join());
                }
            }).build();
        }

        @Bean
        Tracing tracing(Environment environment) {
            return Tracing.newBuilder()
                    .localServiceName(environment.getProperty("kay.cluster.machine"))
                    .currentTraceContext(ThreadLocalCurrentTraceContext.newBuilder()
                            .addScopeDecorator(MDCScopeDecorator.get())
                            .build())
                    .addSpanHandler(new SpanHandler() {
                        @Override
                        public boolean end(TraceContext context, MutableSpan span, Cause cause) {
                            return spans.add(span);
                        }
                    })
                    .build();
        }

        @Bean
        Tracer tracer(Tracing tracing) {
            return new BraveTracer(tracing.tracer(), new BraveCurrentTraceContext(tracing.currentTraceContext()));
        }

        @Bean
        Propagator propagator(Tracing tracing) {
            return new BravePropagator(tracing);
        }

        @Bean
        ObservationHandler<?> spanHandlers(Tracer tracer, Propagator propagator) {
            return new ObservationHandler.FirstMatchingCompositeObservationHandler(
                    new PropagatingReceiverTracingObservationHandler<>(tracer, propagator),
                    new DefaultTracingObservationHandler(tracer));
        }
    }
}
