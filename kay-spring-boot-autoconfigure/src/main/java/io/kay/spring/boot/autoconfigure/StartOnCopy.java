package io.kay.spring.boot.autoconfigure;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Recognizes a start that only reads a copy of the state, and switches off what Spring Boot would do by itself. These settings win over
 * the application's, which were written for production.
 */
final class StartOnCopy implements EnvironmentPostProcessor, Condition {

    static final String READ_ONLY = "kay.read-only";

    private static final List<String> SWITCHES =
            List.of("kay.browser.enabled", "management.health.kay-events.enabled", "spring.flyway.enabled",
                    "spring.liquibase.enabled", "spring.batch.job.enabled", "spring.quartz.auto-startup",
                    "spring.kafka.listener.auto-startup",
                    "spring.kafka.streams.auto-startup", "spring.jms.listener.auto-startup",
                    "spring.rabbitmq.listener.simple.auto-startup",
                    "spring.rabbitmq.listener.direct.auto-startup");

    static boolean isWanted(Environment environment) {
        return environment.getProperty(READ_ONLY, Boolean.class, false)
                || environment.containsProperty(KayTablesProperties.SCHEMA);
    }

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return isWanted(context.getEnvironment());
    }

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (isWanted(environment)) {
            Map<String, Object> settings = new HashMap<>(Map.of(READ_ONLY, "true", "spring.sql.init.mode", "never",
                    "spring.jpa.hibernate.ddl-auto", "none"));
            SWITCHES.forEach(name -> settings.put(name, "false"));
            String access = "management.endpoints.access.max-permitted";
            if (!"none".equalsIgnoreCase(environment.getProperty(access))) {
                settings.put(access, "read-only");
            }
            environment.getPropertySources().addFirst(new MapPropertySource(READ_ONLY, settings));
        }
    }
}
