package io.kay.spring.boot.autoconfigure;

import java.lang.IllegalArgumentException;
import java.util.HashMap;
import java.util.Map;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/** Turns {@code kay.storage} into the defaults of the properties that a service needs. Any of them that is set itself wins. */
final class StorageDefaults implements EnvironmentPostProcessor {

    private static final String NAME = "kay.storage";
    private static final String FILE = "file:";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        Map<String, Object> defaults = defaults(environment);
        if (!defaults.isEmpty()) {
            environment.getPropertySources().addLast(new MapPropertySource(NAME, defaults));
        }
    }

    private static Map<String, Object> defaults(Environment environment) {
        String storage = environment.getProperty(NAME, "memory").strip();
        if (storage.equalsIgnoreCase("memory")) {
            return Map.of();
        }
        Map<String, Object> defaults =
                new HashMap<>(Map.of("kay.commits.enabled", "true", "kay.failures.policy", "undo"));
        if (storage.equalsIgnoreCase("jdbc")) {
            defaults.put("kay.store.type", "jdbc");
        } else if (storage.startsWith(FILE) && storage.length() > FILE.length()) {
            defaults.put("kay.snapshot.directory", storage.substring(FILE.length()).strip());
        } else {
            // A URL may contain a password.
            throw new IllegalArgumentException(NAME + " is \"" + storage.replaceFirst("(?s)^(jdbc:|\\w+://).*", "$1…")
                    + "\"; use file: and a directory, as in file:data, or jdbc for the"
                    + " database of spring.datasource.url, or memory");
        }
        return defaults;
    }

    /** Refuses a value that came too late to take effect, as the application would store nothing, or store it elsewhere. */
    static void requireApplied(Environment environment) {
        PropertySource<?> applied =
                environment instanceof ConfigurableEnvironment sources ? sources.getPropertySources().get(NAME) : null;
        if (!defaults(environment).equals(applied == null ? Map.of() : applied.getSource())) {
            throw new InvalidConfigurationPropertyValueException(NAME, environment.getProperty(NAME),
                    "It was set after the application had begun to start, as by @PropertySource. Set it in"
                            + " application.yml, the environment or an argument.");
        }
    }
}
