package io.kay.reference;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A property of kay, as Spring's configuration metadata has it.
 *
 * @param type the name of its class, with type arguments
 */
record Property(String name, String type, String description, Optional<String> defaultValue,
        Optional<Deprecation> deprecation) {

    /** How the names of kay's properties begin. */
    static final Pattern PREFIX = Pattern.compile("kay\\.|management\\.(?:endpoint|health)\\.kay");

    record Deprecation(String replacement, String reason) {}

    /** Those of all modules on the class path. */
    static List<Property> all() throws IOException {
        List<Property> all = new ArrayList<>();
        for (Resource file : new PathMatchingResourcePatternResolver()
                .getResources("classpath*:META-INF/spring-configuration-metadata.json")) {
            JsonMapper.shared()
                    .readTree(file.getContentAsString(StandardCharsets.UTF_8))
                    .path("properties")
                    .valueStream()
                    .filter(property -> PREFIX.matcher(property.get("name").asString()).lookingAt())
                    .forEach(property -> all.add(of(property)));
        }
        return all.stream().distinct().toList();
    }

    private static Property of(JsonNode property) {
        return new Property(property.get("name").asString(), property.get("type").asString(),
                property.path("description").asString(""),
                property.optional("defaultValue").map(JsonNode::asString),
                property.optional("deprecation")
                        .map(found -> new Deprecation(found.get("replacement").asString(),
                                found.get("reason").asString())));
    }

    /** The values of an enum, as one writes them in a property. None for another type. */
    List<String> choices() {
        Class<?> raw = ClassUtils.resolveClassName(type.replaceFirst("<.*", ""), null);
        return !raw.isEnum() ? List.of()
                : Stream.of(raw.getEnumConstants())
                        .map(value -> value.toString().toLowerCase(Locale.ROOT).replace('_', '-'))
                        .toList();
    }

    /** Whether longer names belong to it, as the keys of a map. */
    boolean isMap() {
        return type.startsWith("java.util.Map");
    }
}
