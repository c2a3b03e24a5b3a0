package io.kay.spring.boot.autoconfigure.diagnostics;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.env.Environment;

import io.kay.engine.UnknownActorTypeException;
import io.kay.internal.guard.Spelling;

/** Explains a panic scope or failure policy for an actor type that does not exist. */
final class UnknownActorTypeFailureAnalyzer extends AbstractFailureAnalyzer<UnknownActorTypeException> {

    private static final List<Setting> SETTINGS = List.of(new Setting("A panic scope", "kay.panic.types.", ""),
            new Setting("A failure policy", "kay.failures.types.", ".policy"),
            new Setting("keep-order", "kay.failures.types.", ".keep-order"));

    /** A property whose name has that of an actor type between a prefix and a suffix. */
    private record Setting(String name, String prefix, String suffix) {

        String of(String type) {
            return prefix + type + suffix;
        }
    }

    private final @Nullable Environment environment;

    UnknownActorTypeFailureAnalyzer(@Nullable Environment environment) {
        this.environment = environment;
    }

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, UnknownActorTypeException cause) {
        for (Setting setting : SETTINGS) {
            ConfigurationProperty property = find(setting.of(cause.name()));
            if (property == null) {
                property = find(setting.of("[" + cause.name() + "]"));
            }
            if (property != null) {
                return analyze(cause, setting, property);
            }
        }
        return null; // not set by a property
    }

    private static FailureAnalysis analyze(UnknownActorTypeException cause, Setting setting,
            ConfigurationProperty property) {
        String description = setting.name() + " is set for an actor type that does not exist:\n\n"
                + ConfiguredProperties.describe(setting.of(cause.name()), property.getValue(), property,
                        reason(cause.known()) + Spelling.hint(cause.name(), cause.known()));
        String action = """
                Use the name of an actor type: its class name, or the name in @ActorType(name = "…"). If the type is \
                missing from the list, add its package to kay.packages.""";
        return new FailureAnalysis(description, action, cause);
    }

    private @Nullable ConfigurationProperty find(String name) {
        return ConfiguredProperties.find(environment, ConfigurationPropertyName.adapt(name, '.'));
    }

    private static String reason(List<String> known) {
        return known.isEmpty() ? "no actor types were found" : "the actor types are " + String.join(", ", known);
    }
}
