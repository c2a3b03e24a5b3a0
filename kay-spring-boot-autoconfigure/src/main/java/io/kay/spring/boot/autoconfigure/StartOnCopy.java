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
 * the application's, which were written for production. An export and a dry run promise to change nothing, so they get
 * the same switches.
 */
final class StartOnCopy implements EnvironmentPostProcessor, Condition {

    static final String READ_ONLY = "kay.read-only";

    private static final List<String> SWITCHES = List.of("spring.flyway.enabled", "spring.liquibase.enabled",
            "spring.jpa.generate-ddl", "spring.batch.job.enabled", "spring.quartz.auto-startup",
            "spring.quartz.overwrite-existing-jobs", "spring.kafka.listener.auto-startup",
            "spring.kafka.streams.auto-startup", "spring.jms.listener.auto-startup",
            "spring.rabbitmq.listener.simple.auto-startup", "spring.rabbitmq.listener.direct.auto-startup",
            "spring.amqp.listener.auto-startup", "spring.modulith.events.republish-outstanding-events-on-restart");
    private static final List<String> SCRIPTS = List.of("spring.sql.init.mode", "spring.quartz.jdbc.initialize-schema",
            "spring.batch.jdbc.initialize-schema", "spring.integration.jdbc.initialize-schema");
    private static final List<String> DDL =
            List.of("spring.jpa.hibernate.ddl-auto", "spring.jpa.properties.hibernate.hbm2ddl.auto");

    static boolean isWanted(Environment environment) {
        return CommandSetting.READ_ONLY.isOn(environment) || environment.containsProperty(KayTablesProperties.SCHEMA);
    }

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return isWanted(context.getEnvironment());
    }

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        // A listener in spring.factories would be loaded too early for kay to say that Java is too old.
        application.addListeners(new CommandStart());
        if (!isWanted(environment) && !CommandStart.replacesTheStart(environment)) {
            return;
        }
        Map<String, Object> settings = new HashMap<>();
        SWITCHES.forEach(name -> settings.put(name, "false"));
        SCRIPTS.forEach(name -> settings.put(name, "never"));
        DDL.forEach(name -> settings.put(name, "none"));
        if (isWanted(environment)) {
            settings.putAll(Map.of(READ_ONLY, "true", "kay.browser.enabled", "false",
                    "management.health.kay-events.enabled", "false"));
            String access = "management.endpoints.access.max-permitted";
            if (!"none".equalsIgnoreCase(environment.getProperty(access))) {
                settings.put(access, "read-only");
            }
        }
        environment.getPropertySources().addFirst(new MapPropertySource(READ_ONLY, settings));
    }
}
