package io.kay.spring.boot.actuate.autoconfigure;

import org.springframework.boot.autoconfigure.AutoConfigureAfter;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Stands for its successor where an auto-configuration is excluded, ordered or imported.
 *
 * @deprecated use {@code io.kay.spring.boot.autoconfigure.actuate.audit.KayAuditAutoConfiguration}
 */
@Deprecated
@AutoConfigureAfter(io.kay.spring.boot.autoconfigure.actuate.audit.KayAuditAutoConfiguration.class)
@ImportAutoConfiguration(io.kay.spring.boot.autoconfigure.actuate.audit.KayAuditAutoConfiguration.class)
public final class KayAuditAutoConfiguration {

    KayAuditAutoConfiguration() {}
}
