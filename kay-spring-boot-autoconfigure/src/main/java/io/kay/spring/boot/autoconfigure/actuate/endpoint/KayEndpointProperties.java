package io.kay.spring.boot.autoconfigure.actuate.endpoint;

import java.time.Duration;
import java.util.Set;

import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

import io.kay.api.Internal;
import io.kay.spring.boot.actuate.endpoint.KayEndpoint;

/**
 * Properties of {@link KayEndpoint}.
 *
 * @param showValues When values of state and messages are shown: never, always or when-authorized.
 * @param roles Roles that see values with when-authorized. Without any, every authenticated user does. If there are
 *     any, a correction needs one too.
 * @param timeout How long a request waits for the workers, up to 60s.
 */
@ConfigurationProperties("management.endpoint.kay")
@Internal
public record KayEndpointProperties(@DefaultValue("never") Show showValues, @DefaultValue Set<String> roles,
        @DefaultValue("5s") Duration timeout) implements Validator {

    private static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(60);

    @Override
    public boolean supports(Class<?> type) {
        return type == KayEndpointProperties.class;
    }

    @Override
    public void validate(Object target, Errors errors) {
        Duration value = ((KayEndpointProperties) target).timeout;
        if (!value.isPositive() || value.compareTo(LONGEST_TIMEOUT) > 0) {
            errors.rejectValue("timeout", "kay.range", "must be more than 0, up to 60s");
        }
    }
}
