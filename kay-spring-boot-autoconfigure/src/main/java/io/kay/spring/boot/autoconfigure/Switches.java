package io.kay.spring.boot.autoconfigure;

import java.util.List;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

import io.kay.api.Internal;

/** Reads the properties that switch features on, as Spring reads a boolean. */
@Internal
public final class Switches extends SpringBootCondition {

    private static final String ON_BY_DEFAULT = "kay.problem-details.enabled";
    private static final String ON = "(?i)true|on|yes|1";
    private static final String OFF = "(?i)false|off|no|0";

    /** Those that decide which beans exist. */
    static final List<String> OF_BEANS =
            List.of("kay.cluster.enabled", "kay.browser.enabled", "kay.tracing.enabled", ON_BY_DEFAULT);

    Switches() {}

    /**
     * {@return whether it is on} A text that is no boolean counts as not set, until {@link SettingsCheck} refuses it.
     *
     * @param environment that of the application
     * @param name the name of the property
     */
    public static boolean isOn(Environment environment, String name) {
        String text = GivenSettings.text(environment, name);
        return isBoolean(text) ? text.matches(ON) : name.equals(ON_BY_DEFAULT);
    }

    static boolean isBoolean(String text) {
        return text.matches(ON) || text.matches(OFF);
    }

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        String name = metadata.getAnnotations().get(ConditionalOnSwitch.class).getString("value");
        boolean on = isOn(context.getEnvironment(), name);
        return new ConditionOutcome(on, name + " is " + (on ? "on" : "off"));
    }
}
