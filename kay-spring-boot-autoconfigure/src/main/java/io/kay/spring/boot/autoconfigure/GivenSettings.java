package io.kay.spring.boot.autoconfigure;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;

/**
 * The settings of a start as texts, so that reading one never fails, however wrong it is.
 *
 * @param declared the properties that exist
 * @param inTest whether a test makes this start
 */
record GivenSettings(Environment environment, List<DeclaredProperty> declared, boolean inTest) {

    static GivenSettings of(Environment environment) {
        return new GivenSettings(environment, DeclaredProperty.all(GivenSettings.class.getClassLoader()),
                StartInTest.isOne(environment));
    }

    /** Empty if it is not set. A placeholder that nothing resolves stays as it is. */
    static String text(Environment environment, String name) {
        return Binder.get(environment).bind(name, String.class).orElseGet(() -> "").strip();
    }

    /** With the spaces around it. */
    String exactText(String name) {
        return Binder.get(environment).bind(name, String.class).orElseGet(() -> "");
    }

    /** Whether it is set, but to no text. */
    boolean isEmpty(String name) {
        return Binder.get(environment).bind(name, String.class).map(String::isBlank).orElseGet(() -> false);
    }

    String text(String name) {
        return text(environment, name);
    }

    boolean isOn(String name) {
        return Switches.isOn(environment, name);
    }

    boolean isJdbc() {
        return text("kay.store.type").equalsIgnoreCase("jdbc");
    }

    /** Whether the application says that it wants no storage. */
    boolean choosesMemory() {
        return text(StorageDefaults.NAME).equalsIgnoreCase("memory");
    }

    List<String> values(DeclaredProperty property) {
        return property.values(Binder.get(environment));
    }

    /** The names that have a value: this one, or those of the group with this name. */
    List<String> setIn(String name) {
        return declared.stream()
                .filter(property -> property.name().equals(name) || property.name().startsWith(name + "."))
                .filter(property -> values(property).stream().anyMatch(value -> !value.isBlank()))
                .map(DeclaredProperty::name)
                .toList();
    }

    /** The name of a property, and where it was set. */
    String placed(String name) {
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            ConfigurationProperty property = source.getConfigurationProperty(ConfigurationPropertyName.of(name));
            if (property != null) {
                return name + origin(property);
            }
        }
        return name;
    }

    static String origin(@Nullable ConfigurationProperty property) {
        return property == null || property.getOrigin() == null ? "" : " (" + property.getOrigin() + ")";
    }
}
