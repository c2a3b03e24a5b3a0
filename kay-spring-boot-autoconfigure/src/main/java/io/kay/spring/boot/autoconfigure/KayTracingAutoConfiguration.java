package io.kay.spring.boot.autoconfigure;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

import io.kay.api.Internal;

/** Auto-configuration that lets traces and the MDC travel with messages, if {@code kay.tracing.enabled} is true. */
@AutoConfiguration
@ConditionalOnSwitch(KayTracingAutoConfiguration.ENABLED)
@Internal
public final class KayTracingAutoConfiguration {

    static final String ENABLED = "kay.tracing.enabled";

    KayTracingAutoConfiguration() {}

    @Bean
    ActorSystemBuilderCustomizer kayTracingCustomizer(ApplicationContext context) {
        if (!ClassUtils.isPresent("io.micrometer.context.ContextSnapshot", context.getClassLoader())) {
            throw new InvalidConfigurationPropertyValueException(ENABLED, true,
                    "It needs io.micrometer:context-propagation. Add that library, or a tracer that brings it");
        }
        boolean hasTracer = ClassUtils.isPresent("io.micrometer.tracing.Tracer", context.getClassLoader());
        MicrometerPropagator propagator = new MicrometerPropagator(
                lazy(context, ObservationRegistry.class, ObservationRegistry.NOOP),
                hasTracer ? new Headers(context) : Map::of);
        return builder -> builder.contextPropagator(propagator);
    }

    /** Lazy, as observations need the meters, which need the actor system. */
    private static <T> Supplier<T> lazy(BeanFactory beans, Class<T> type, T otherwise) {
        return SingletonSupplier.of(() -> beans.getBeanProvider(type).getIfUnique(() -> otherwise))::obtain;
    }

    /** The current span as headers. Only this class needs Micrometer Tracing. */
    private static final class Headers implements Supplier<Map<String, String>> {

        private final Supplier<Tracer> tracer;
        private final Supplier<Propagator> propagator;

        Headers(BeanFactory beans) {
            this.tracer = lazy(beans, Tracer.class, Tracer.NOOP);
            this.propagator = lazy(beans, Propagator.class, Propagator.NOOP);
        }

        @Override
        public Map<String, String> get() {
            Map<String, String> headers = new HashMap<>();
            TraceContext span = tracer.get().currentTraceContext().context();
            if (span != null) {
                propagator.get().inject(span, headers, (_, name, value) -> headers.put(name, value));
            }
            return headers;
        }
    }
}
