package io.kay.spring.boot.autoconfigure;

import java.time.Duration;
import java.util.Set;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

import io.kay.engine.ActorSystemBuilder;

/**
 * How a start treats stored values that a new version of the application has no place for.
 *
 * @param discardFields Removed fields, migrations and request ids that a start may give up, such as Wallet.balance.
 * @param rerunMigrations Where a migration that returns after going back runs again, if kay cannot tell. An entry is
 *     a name such as Order.sumUp, a colon, and all, rest or none. A deleted migration takes none.
 * @param keepBeforeUpgrade How long the state from before a start that drops values is kept, 1s to 3650d. With 0, none
 *     is kept.
 * @param discardOnMismatch Whether to start empty if the stored state does not fit the classes or cannot be read. For development in a directory; the files are moved to its folder discarded.
 */
@ConfigurationProperties(KayUpgradeProperties.PREFIX)
record KayUpgradeProperties(@DefaultValue Set<String> discardFields, @DefaultValue Set<String> rerunMigrations,
        @DefaultValue("7d") Duration keepBeforeUpgrade, @DefaultValue("false") boolean discardOnMismatch) {

    static final String PREFIX = "kay.snapshot";

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofDays(3650);

    /** Binds the properties, and gives them to a builder. */
    static void apply(Environment environment, ActorSystemBuilder builder) {
        KayUpgradeProperties bound = Binder.get(environment).bindOrCreate(PREFIX, KayUpgradeProperties.class);
        Duration keep = bound.keepBeforeUpgrade();
        // A bare 30 means milliseconds, and would delete the way back at once.
        if (!keep.isZero() && (keep.compareTo(SHORTEST) < 0 || keep.compareTo(LONGEST) > 0)) {
            String name = PREFIX + ".keep-before-upgrade";
            throw new InvalidConfigurationPropertyValueException(name, environment.getProperty(name),
                    "It must be 1s to 3650d with its unit, such as 7d, or 0 to keep no copy.");
        }
        builder.discardFields(bound.discardFields()).rerunMigrations(bound.rerunMigrations()).keepBeforeUpgrade(keep);
    }
}
