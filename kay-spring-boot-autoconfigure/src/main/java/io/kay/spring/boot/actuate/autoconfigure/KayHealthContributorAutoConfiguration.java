package io.kay.spring.boot.actuate.autoconfigure;

import org.springframework.boot.autoconfigure.AutoConfigureAfter;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Stands for its successor where an auto-configuration is excluded, ordered or imported.
 *
 * @deprecated use {@code io.kay.spring.boot.autoconfigure.health.KayHealthContributorAutoConfiguration}
 */
@Deprecated
@AutoConfigureAfter(io.kay.spring.boot.autoconfigure.health.KayHealthContributorAutoConfiguration.class)
@ImportAutoConfiguration(io.kay.spring.boot.autoconfigure.health.KayHealthContributorAutoConfiguration.class)
public final class KayHealthContributorAutoConfiguration {

    KayHealthContributorAutoConfiguration() {}
}
