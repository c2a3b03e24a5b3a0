package io.kay.spring.boot.actuate.autoconfigure;

import org.springframework.boot.autoconfigure.AutoConfigureAfter;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Stands for its successor where an auto-configuration is excluded, ordered or imported.
 *
 * @deprecated use {@code io.kay.spring.boot.autoconfigure.metrics.KayMetricsAutoConfiguration}
 */
@Deprecated
@AutoConfigureAfter(io.kay.spring.boot.autoconfigure.metrics.KayMetricsAutoConfiguration.class)
@ImportAutoConfiguration(io.kay.spring.boot.autoconfigure.metrics.KayMetricsAutoConfiguration.class)
public final class KayMetricsAutoConfiguration {

    KayMetricsAutoConfiguration() {}
}
