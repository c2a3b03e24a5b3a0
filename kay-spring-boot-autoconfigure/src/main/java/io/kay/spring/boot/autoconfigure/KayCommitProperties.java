package io.kay.spring.boot.autoconfigure;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

import io.kay.engine.ActorSystemBuilder;

/**
 * How callers wait for commits.
 *
 * @param timeout How long a sender waits for its commit before it gets a CommitException. Defaults to
 *     kay.inbox.max-wait, but at least 1s.
 */
@ConfigurationProperties(KayCommitProperties.PREFIX)
record KayCommitProperties(@Nullable Duration timeout) {

    static final String PREFIX = "kay.commits";

    private static final Duration LONGEST_TIMEOUT = Duration.ofDays(365);

    /** Binds the properties, and gives them to a builder. */
    static void apply(Environment environment, ActorSystemBuilder builder) {
        KayCommitProperties bound = Binder.get(environment).bindOrCreate(PREFIX, KayCommitProperties.class);
        Duration timeout = bound.timeout();
        if (timeout != null) {
            if (!timeout.isPositive() || timeout.compareTo(LONGEST_TIMEOUT) > 0) {
                throw invalid(environment, "timeout", "It must be more than 0, up to 365d, such as 10s.");
            }
            builder.commitTimeout(timeout);
        }
    }

    private static RuntimeException invalid(Environment environment, String property, String reason) {
        String name = PREFIX + "." + property;
        return new InvalidConfigurationPropertyValueException(name, environment.getProperty(name), reason);
    }
}
