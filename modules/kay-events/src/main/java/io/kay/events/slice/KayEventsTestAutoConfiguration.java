package io.kay.events.slice;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

import io.kay.events.runtime.Observer;
import io.kay.internal.extension.DeliveryFailures;

/** Lets a {@code @KayTest} fail if a listener, task or schedule throws. */
@AutoConfiguration(afterName = "io.kay.spring.boot.test.KayTestAutoConfiguration")
@ConditionalOnBean(DeliveryFailures.class)
public final class KayEventsTestAutoConfiguration {

    KayEventsTestAutoConfiguration() {}

    @Bean
    @Primary
    Observer kayReportingObserver(DeliveryFailures failures) {
        return new ReportingObserver(failures);
    }
}
