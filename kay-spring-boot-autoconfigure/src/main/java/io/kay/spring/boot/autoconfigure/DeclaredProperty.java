package io.kay.spring.boot.autoconfigure;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

import org.apache.commons.logging.LogFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.json.JsonParser;
import org.springframework.boot.json.JsonParserFactory;

/**
 * A property in Spring's configuration metadata. Checks that go by this list cover a new property without being told.
 *
 * @param type the name of its class, with type arguments
 */
record DeclaredProperty(String name, String type) {

    private static final List<ConfigurationPropertyName> PREFIXES =
            List.of(ConfigurationPropertyName.of("kay"), ConfigurationPropertyName.of("management.endpoint.kay"));
    private static final String METADATA = "META-INF/spring-configuration-metadata.json";

    /** The properties of kay, and those that user code declares with its prefix. None if the metadata is unreadable. */
    static List<DeclaredProperty> all(ClassLoader classLoader) {
        return all(classLoader, JsonParserFactory.getJsonParser());
    }

    static List<DeclaredProperty> all(ClassLoader classLoader, JsonParser parser) {
        List<DeclaredProperty> declared = new ArrayList<>();
        try {
            for (URL file : Collections.list(classLoader.getResources(METADATA))) {
                try (InputStream in = file.openStream()) {
                    String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                    if (text.contains("\"kay.")) {
                        // The parser that Spring uses without a JSON library takes an indented object for a text.
                        collect(parser.parseMap(text.replaceAll("\\R\\s*", "")), declared);
                    }
                }
            }
        } catch (IOException | RuntimeException e) {
            LogFactory.getLog(DeclaredProperty.class).debug("Cannot read the names of kay's properties", e);
            return List.of();
        }
        if (!declared.isEmpty()) {
            // Spring Boot reads this predecessor of access, but writes no metadata for it.
            declared.add(new DeclaredProperty("management.endpoint.kay.enabled", Boolean.class.getName()));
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

    static boolean isKays(ConfigurationPropertyName name) {
        return PREFIXES.stream().anyMatch(prefix -> prefix.isAncestorOf(name));
    }

    boolean is(Class<?> other) {
        return type.equals(other.getName());
    }

    /** Whether longer names belong to it, as those of the elements of a list or map. */
    boolean hasElements() {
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
