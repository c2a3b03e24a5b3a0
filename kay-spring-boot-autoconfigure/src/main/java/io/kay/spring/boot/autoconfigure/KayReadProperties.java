package io.kay.spring.boot.autoconfigure;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * How reads prove that they are fresh.
 *
 * @param lease With PostgreSQL, whether reads are answered from memory for half a second after the database has confirmed
 *     the owner. Turn it off where a machine can be paused together with its clocks.
 */
@ConfigurationProperties(KayReadProperties.PREFIX)
record KayReadProperties(@DefaultValue("true") boolean lease) {

    static final String PREFIX = "kay.reads";

    static KayReadProperties of(Environment environment) {
        return Binder.get(environment).bindOrCreate(PREFIX, KayReadProperties.class);
    }
}
