package io.kay.spring.boot.autoconfigure;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.apache.commons.logging.LogFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.json.JsonParser;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.util.ClassUtils;

/**
 * A property in Spring's configuration metadata. Checks that go by this list cover a new property without being told.
 *
 * @param type the name of its class, with type arguments
 */
record DeclaredProperty(String name, String type) {

    static final String METADATA = "META-INF/spring-configuration-metadata.json";

    private static final ConfigurationPropertyName KAY = ConfigurationPropertyName.of("kay");
    private static final ConfigurationPropertyName ENDPOINTS = ConfigurationPropertyName.of("management.endpoint");
    private static final List<String> ENDPOINT_IDS =
            List.of("kay", "kaybookings", "kaybrowsers", "kayevents", "kayruns", "kayui");
    private static final String MAP = "java.util.Map<java.lang.String,";

    /** The properties of kay, and those that user code declares with its prefix. None if kay's metadata is missing. */
    static List<DeclaredProperty> all(ClassLoader classLoader) {
        return all(classLoader, JsonParserFactory.getJsonParser());
    }

    static List<DeclaredProperty> all(ClassLoader classLoader, JsonParser parser) {
        List<DeclaredProperty> declared = new ArrayList<>();
        try {
            for (URL file : Collections.list(classLoader.getResources(METADATA))) {
                try (InputStream in = file.openStream()) {
                    String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                    if (text.contains("\"kay.") || text.contains("\"management.endpoint.kay")) {
                        // The parser that Spring uses without a JSON library takes an indented object for a text.
                        collect(parser.parseMap(text.replaceAll("\\R\\s*", "")), declared);
                    }
                }
            }
        } catch (IOException | RuntimeException e) {
            LogFactory.getLog(DeclaredProperty.class).debug("Cannot read the names of kay's properties", e);
            return List.of();
        }
        // A shaded jar keeps only one of the files, which may be that of another module.
        if (declared.stream().noneMatch(property -> property.name().equals(StorageDefaults.NAME))) {
            return List.of();
        }
        for (String id : ENDPOINT_IDS) {
            String endpoint = ENDPOINTS + "." + id;
            if (declared.stream().anyMatch(property -> property.name().equals(endpoint + ".access"))) {
                // Spring Boot reads these for each endpoint, but does not always write metadata for them.
                declared.add(new DeclaredProperty(endpoint + ".enabled", Boolean.class.getName()));
                declared.add(new DeclaredProperty(endpoint + ".cache.time-to-live", Duration.class.getName()));
            }
        }
        return declared.stream().distinct().sorted(Comparator.comparing(DeclaredProperty::name)).toList();
    }

    private static void collect(Map<String, Object> metadata, List<DeclaredProperty> declared) {
        if (metadata.get("properties") instanceof List<?> properties) {
            for (Object property : properties) {
                if (property instanceof Map<?, ?> values && values.get("name") instanceof String name
                        && ConfigurationPropertyName.isValid(name) && isKays(ConfigurationPropertyName.of(name))) {
                    declared.add(new DeclaredProperty(name, String.valueOf(values.get("type"))));
                }
            }
        }
    }

    /** Whether a name is below {@code kay}, or below one of kay's endpoints, whose id may be misspelt. */
    static boolean isKays(ConfigurationPropertyName name) {
        if (!ENDPOINTS.isAncestorOf(name) || ENDPOINTS.isParentOf(name)) {
            return KAY.isAncestorOf(name);
        }
        String id = name.getElement(ENDPOINTS.getNumberOfElements(), Form.UNIFORM);
        return id.startsWith("kay") && ENDPOINT_IDS.stream().anyMatch(known -> NameLikeness.distance(id, known) <= 1);
    }

    /**
     * Whether Spring binds a name to this property.
     *
     * @param variable whether it is that of an environment variable, in which all hyphens may be underscores
     */
    boolean covers(ConfigurationPropertyName given, boolean variable) {
        List<String> ofEntry = namesOfEntry(given);
        return (ofEntry.isEmpty() ? Stream.of(name) : ofEntry.stream())
                .flatMap(known -> variable ? Stream.of(known, known.replace('-', '.')) : Stream.of(known))
                .map(known -> ConfigurationPropertyName.adapt(known, '.'))
                .anyMatch(known -> known.equals(given)
                        || (hasElements() && ofEntry.isEmpty() && known.isAncestorOf(given)));
    }

    /** If this is a map of records and a name is below it, the names that the entry with that key has. */
    List<String> namesOfEntry(ConfigurationPropertyName given) {
        ConfigurationPropertyName map = ConfigurationPropertyName.of(name);
        if (!type.startsWith(MAP + "io.kay.") || !map.isAncestorOf(given)) {
            return List.of();
        }
        Class<?> values = ClassUtils.resolveClassName(type.substring(MAP.length(), type.length() - 1),
                DeclaredProperty.class.getClassLoader());
        String entry = name + "." + given.getElement(map.getNumberOfElements(), Form.ORIGINAL);
        return !values.isRecord() ? List.of()
                : Stream.of(values.getRecordComponents())
                        .map(component -> entry + "." + DataObjectPropertyName.toDashedForm(component.getName()))
                        .toList();
    }

    boolean is(Class<?> other) {
        return type.equals(other.getName());
    }

    /** Whether longer names belong to it, as those of the elements of a list or map. */
    private boolean hasElements() {
        return type.startsWith("java.util.") || type.endsWith("[]");
    }

    /** What is set, as text with resolved placeholders: nothing, one value, or the elements of a list of texts. */
    List<String> values(Binder binder) {
        try {
            return hasElements() ? binder.bind(name, Bindable.listOf(String.class)).orElseGet(List::of)
                    : binder.bind(name, String.class).map(List::of).orElseGet(List::of);
        } catch (RuntimeException _) {
            // No text, such as a map. Whether it is valid is for the binding of the real type to say.
            return List.of();
        }
    }
}
