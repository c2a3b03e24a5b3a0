package io.kay.spring.boot.autoconfigure;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

import io.kay.engine.ActorSystemBuilder;

/** The deprecated property {@code kay.machine}, beside its successor {@code kay.domain}. */
@SuppressWarnings("deprecation")
final class MachineProperty {

    private static final Log logger = LogFactory.getLog(MachineProperty.class);
    private static final String NAME = "kay.machine";

    private MachineProperty() {}

    /**
     * Refuses a value that contradicts other properties. It asks the environment, as the bound properties do not tell
     * a 0 that is set from the default.
     */
    static void check(KayProperties properties, Environment environment) {
        Binder binder = Binder.get(environment);
        if (!binder.bind(NAME, Integer.class).isBound()) {
            return;
        }
        int machine = properties.machine();
        if (binder.bind("kay.domain", Integer.class).isBound() && properties.domain() != machine) {
            throw new InvalidConfigurationPropertyValueException(NAME, machine, "kay.domain is " + properties.domain()
                    + ", and both name the number of this system in its ids. Remove one of them; stored data opens"
                    + " only with the number that wrote it.");
        }
        if (machine <= KayProperties.MAX_DOMAIN) {
            logger.warn(NAME + " is deprecated; write kay.domain=" + machine);
        } else if (binder.bind("kay.cluster.enabled", Boolean.class).orElse(false)) {
            throw new InvalidConfigurationPropertyValueException(NAME, machine, "A cluster has only the numbers up to "
                    + KayProperties.MAX_DOMAIN + ". To go on with the stored ids, set kay.cluster.enabled to false. To"
                    + " join a cluster, remove kay.machine and begin with an empty directory.");
        }
    }

    /** After {@code kay.domain}, which is the same number or not set. */
    static void apply(KayProperties properties, ActorSystemBuilder builder) {
        if (properties.machine() != 0) {
            builder.machine(properties.machine());
        }
    }
}
