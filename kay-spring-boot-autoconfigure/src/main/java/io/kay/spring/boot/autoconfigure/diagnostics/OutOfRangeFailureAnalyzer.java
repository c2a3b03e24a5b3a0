package io.kay.spring.boot.autoconfigure.diagnostics;

import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.validation.FieldError;

import io.kay.spring.boot.autoconfigure.SettingsCheck;

/**
 * Explains properties of kay that are out of range, as Spring Boot does, but including the origin of nested properties.
 * Spring Boot knows that origin only if a Bean Validation provider did the validation.
 */
final class OutOfRangeFailureAnalyzer extends AbstractFailureAnalyzer<BindValidationException> implements Ordered {

    private static final Set<String> PREFIXES = Set.of("kay", "kay.browser", "kay.cluster", "management.endpoint.kay");

    private final @Nullable Environment environment;

    OutOfRangeFailureAnalyzer(@Nullable Environment environment) {
        this.environment = environment;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, BindValidationException cause) {
        ConfigurationPropertyName prefix = cause.getValidationErrors().getName();
        if (!PREFIXES.contains(prefix.toString())) {
            return null;
        }
        String properties = cause.getValidationErrors()
                .getAllErrors()
                .stream()
                .filter(FieldError.class::isInstance)
                .map(FieldError.class::cast)
                .map(error -> describe(prefix.append(error.getField()), error))
                .collect(Collectors.joining("\n\n"));
        String others = environment == null ? "" : SettingsCheck.describe(environment);
        return new FailureAnalysis(
                "Properties of kay are out of range:\n\n" + properties
                        + (others.isEmpty() ? "" : "\n\nThese settings are wrong too:\n\n" + others),
                "Update your application's configuration.", cause);
    }

    private String describe(ConfigurationPropertyName name, FieldError error) {
        return ConfiguredProperties.describe(name.toString(), error.getRejectedValue(),
                ConfiguredProperties.find(environment, name), error.getDefaultMessage());
    }
}
