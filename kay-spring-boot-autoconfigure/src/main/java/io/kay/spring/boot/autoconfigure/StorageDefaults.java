package io.kay.spring.boot.autoconfigure;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/** Turns {@code kay.storage} into the defaults of the properties that a service needs. Any of them that is set itself wins. */
final class StorageDefaults implements EnvironmentPostProcessor {

    static final String NAME = "kay.storage";

    private static final String FILE = "file:";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        Map<String, Object> defaults = defaults(environment);
        if (!defaults.isEmpty()) {
            environment.getPropertySources().addLast(new MapPropertySource(NAME, defaults));
        }
    }

    private static Map<String, Object> defaults(Environment environment) {
        Map<String, Object> defaults = new HashMap<>(Map.of("kay.commits.enabled", "true"));
        if (GivenSettings.text(environment, NAME).equalsIgnoreCase("jdbc")) {
            defaults.put("kay.store.type", "jdbc");
        } else if (!directory(environment).isEmpty()) {
            defaults.put("kay.snapshot.directory", directory(environment));
        } else {
            return Map.of();
        }
        return Collections.unmodifiableMap(defaults);
    }

    /** Whether {@code kay.storage} names a directory or a database. */
    static boolean stores(Environment environment) {
        return !defaults(environment).isEmpty();
    }

    /** What follows {@code file:}, or an empty text. */
    static String directory(Environment environment) {
        String storage = GivenSettings.text(environment, NAME);
        return storage.startsWith(FILE) ? storage.substring(FILE.length()).strip() : "";
    }

    /** What is wrong with the value, if anything. */
    static Optional<String> mistake(GivenSettings settings) {
        String storage = settings.text(NAME);
        if ((storage.isEmpty() && !settings.isEmpty(NAME)) || settings.choosesMemory()
                || !defaults(settings.environment()).isEmpty()) {
            return Optional.empty();
        }
        // A URL may contain a password.
        return Optional.of(settings.placed(NAME) + " is \"" + storage.replaceFirst("(?s)^(jdbc:|\\w+://).*", "$1…")
                + "\". Use file: and a directory, as in file:data, or jdbc for the database of spring.datasource.url,"
                + " or memory");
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
