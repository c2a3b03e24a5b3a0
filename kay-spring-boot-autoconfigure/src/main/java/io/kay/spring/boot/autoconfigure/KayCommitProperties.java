package io.kay.spring.boot.autoconfigure;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

import io.kay.commits.CommitSync;
import io.kay.engine.ActorSystemBuilder;

/**
 * How callers wait for commits.
 *
 * @param sync When callers are acknowledged: when their commit is durable (always), or at once (interval), so that a
 *     crash loses the last moments. Pods refuse the latter.
 * @param interval With sync=interval, the longest time from a change to the beginning of its commit, 1ms to 1h.
 * @param timeout How long a sender waits for its commit before it gets a CommitException. Defaults to
 *     kay.inbox.max-wait, but at least 1s.
 */
@ConfigurationProperties(KayCommitProperties.PREFIX)
record KayCommitProperties(@DefaultValue("always") CommitSync sync, @DefaultValue("100ms") Duration interval,
        @Nullable Duration timeout) {

    static final String PREFIX = "kay.commits";

    private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(1);
    private static final Duration LONGEST_INTERVAL = Duration.ofHours(1);
    private static final Duration LONGEST_TIMEOUT = Duration.ofDays(365);

    /** Binds the properties, and gives them to a builder. */
    static void apply(Environment environment, ActorSystemBuilder builder) {
        Binder binder = Binder.get(environment);
        KayCommitProperties bound = binder.bindOrCreate(PREFIX, KayCommitProperties.class);
        if (bound.interval().compareTo(SHORTEST_INTERVAL) < 0 || bound.interval().compareTo(LONGEST_INTERVAL) > 0) {
            throw invalid(environment, "interval", "It must be 1ms to 1h, such as 100ms.");
        }
        // A profile for tests may switch commits off, and leave the rest as it is.
        if (binder.bind(PREFIX + ".enabled", Boolean.class).orElseGet(() -> false)) {
            if (bound.sync() == CommitSync.INTERVAL && isPod(environment, binder)) {
                throw invalid(environment, "sync", "It must be always while kay.cluster.domains is set: on pods each"
                        + " call is a message to another domain, and so waits for its commit.");
            }
            builder.commitSync(bound.sync()).commitInterval(bound.interval());
        }
        Duration timeout = bound.timeout();
        if (timeout != null) {
            if (!timeout.isPositive() || timeout.compareTo(LONGEST_TIMEOUT) > 0) {
                throw invalid(environment, "timeout", "It must be more than 0, up to 365d, such as 10s.");
            }
            builder.commitTimeout(timeout);
        }
    }

    private static boolean isPod(Environment environment, Binder binder) {
        return Switches.isOn(environment, "kay.cluster.enabled")
                && !binder.bind("kay.cluster.domains", String.class).orElseGet(() -> "").isBlank();
    }

    private static RuntimeException invalid(Environment environment, String property, String reason) {
        String name = PREFIX + "." + property;
        return new InvalidConfigurationPropertyValueException(name, environment.getProperty(name), reason);
    }
}
