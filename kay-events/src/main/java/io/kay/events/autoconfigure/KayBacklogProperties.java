package io.kay.events.autoconfigure;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * How many events may wait.
 *
 * @param limit Most events that may wait for one listener. Beyond it, calls that change state are refused. Let them fit
 *     kay.memory-limit, at about 170 bytes for a small one: in a full memory, delivery stops.
 */
@ConfigurationProperties("kay.events")
record KayBacklogProperties(@DefaultValue("2000000") long limit) {

    KayBacklogProperties {
        if (limit < 1) {
            throw new InvalidConfigurationPropertyValueException("kay.events.limit", limit,
                    "It must be 1 or more, such as 2000000.");
        }
    }
}
