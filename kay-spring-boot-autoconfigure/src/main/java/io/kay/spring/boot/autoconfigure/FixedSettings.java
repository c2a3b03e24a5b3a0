package io.kay.spring.boot.autoconfigure;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * The settings that decide which beans exist, with their values at the time of that decision. With Spring's AOT
 * processing that is the time of the build, whose generated code keeps the argument of this bean's definition.
 */
record FixedSettings(Map<String, String> values) {

    static BeanDefinition definition(Environment environment) {
        RootBeanDefinition definition = new RootBeanDefinition(FixedSettings.class);
        definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
        definition.getConstructorArgumentValues().addIndexedArgumentValue(0, read(environment));
        return definition;
    }

    private static Map<String, String> read(Environment environment) {
        Map<String, String> values = new TreeMap<>();
        values.put("kay.store.type", environment.getProperty("kay.store.type", "directory").toLowerCase(Locale.ROOT));
        Switches.OF_BEANS.forEach(name -> values.put(name, String.valueOf(Switches.isOn(environment, name))));
        if (ClassUtils.isPresent("io.kay.events.KayListener", FixedSettings.class.getClassLoader())) {
            String commits = "kay.commits.enabled"; // only beans of kay-events depend on it
            values.put(commits, String.valueOf(Switches.isOn(environment, commits)));
        }
        values.put("kay.packages", String.join(",",
                Binder.get(environment).bind("kay.packages", Bindable.listOf(String.class)).orElseGet(List::of)));
        return values;
    }

    void requireUnchanged(Environment environment) {
        read(environment).forEach((name, now) -> {
            String fixed = values.getOrDefault(name, now);
            if (!now.equals(fixed)) {
                throw new FailureAnalyzedException(
                        name + " is [" + now + "], but it was [" + fixed + "] when Spring chose the beans, so it cannot"
                                + " take effect.",
                        "With AOT processing, build with " + name + "=" + now + ", or start without spring.aot.enabled."
                                + " Otherwise set it in application.yml, the environment or the properties of a test,"
                                + " not by a bean.");
            }
        });
    }
}
