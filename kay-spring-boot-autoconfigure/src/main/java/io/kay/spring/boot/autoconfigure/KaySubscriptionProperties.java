package io.kay.spring.boot.autoconfigure;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

import io.kay.engine.ActorSystemBuilder;

/**
 * The limits of subscriptions.
 *
 * @param limit Subscriptions that this process may have open at a time, 0 or more.
 * @param buffer Values that may wait for one subscriber, 1 or more. With more, it ends unless it gains on them within
 *     five seconds.
 */
@ConfigurationProperties(KaySubscriptionProperties.PREFIX)
record KaySubscriptionProperties(@DefaultValue("100000") int limit, @DefaultValue("4096") int buffer) {

    static final String PREFIX = "kay.subscriptions";

    /** Binds the properties, and gives them to a builder. */
    static void apply(Environment environment, ActorSystemBuilder builder) {
        KaySubscriptionProperties bound = Binder.get(environment).bindOrCreate(PREFIX, KaySubscriptionProperties.class);
        builder.subscriptionLimits(atLeast(0, "limit", bound.limit()), atLeast(1, "buffer", bound.buffer()));
    }

    private static int atLeast(int least, String property, int value) {
        if (value < least) {
            throw new InvalidConfigurationPropertyValueException(PREFIX + "." + property, value,
                    "It must be " + least + " or more.");
        }
        return value;
    }
}
