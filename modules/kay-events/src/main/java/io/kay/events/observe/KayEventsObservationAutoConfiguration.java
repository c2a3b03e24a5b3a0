package io.kay.events.observe;

import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.propagation.Propagator;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;

import io.kay.events.runtime.Observer;
import io.kay.events.runtime.OnCommits;
import io.kay.spring.boot.autoconfigure.ConditionalOnSwitch;

/** Observes calls if there is an {@link ObservationRegistry}, and stores traces if {@code kay.tracing.enabled} is true. */
@AutoConfiguration
@ConditionalOnClass(ObservationRegistry.class)
@Conditional(OnCommits.class)
public final class KayEventsObservationAutoConfiguration {

    KayEventsObservationAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    Observer kayEventsObserver(ObjectProvider<ObservationRegistry> registry, ObjectProvider<Traces> traces) {
        return new MicrometerObserver(registry.getIfUnique(() -> ObservationRegistry.NOOP),
                traces.getIfAvailable(() -> Traces.NONE));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Tracer.class)
    @ConditionalOnSwitch("kay.tracing.enabled")
    static class WithTracer {

        @Bean
        Traces kayEventsTraces(ObjectProvider<Tracer> tracer, ObjectProvider<Propagator> propagator) {
            return new TracerTraces(tracer.getIfUnique(() -> Tracer.NOOP),
                    propagator.getIfUnique(() -> Propagator.NOOP));
        }
    }
}
