package io.kay.spring.boot.autoconfigure;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Finds the names that look like settings of kay, but that nothing reads. An environment variable counts only if it is
 * near a known name, as other programs may set some with the same prefix.
 */
final class UnknownProperties {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]+)[:}]");
    /** What YAML makes of a line below kay that has an equals sign, or no blank after its colon. */
    private static final Pattern RUN_TOGETHER = Pattern.compile("(?s)([\\w.-]+)\\s*[=:].*");
    /**
     * The block of kay, indented below another one. It is told by the settings without which state is lost, as other
     * names may be somebody else's. The names of loggers and meters end like these too.
     */
    private static final Pattern INDENTED = Pattern.compile("(?!logging\\.level|management\\.(?:metrics|observations))"
            + ".+\\.(kay\\.(?:storage|snapshot\\.directory|cluster\\.enabled))");
    private static final String TEST_GROUP = "kay.test";
    /** Services that share their settings need not all have the same modules. */
    private static final Map<String, String> MODULES = Map.of("kay.events", "kay-events", "kay.bookings",
            "kay-bookings", "kay.import", "kay-import", TEST_GROUP, "kay-spring-boot-starter-test",
            "management.endpoint.kay.import", "kay-import", "management.endpoint.kay.corrections", "kay-import",
            "management.endpoint.kayevents", "kay-events", "management.endpoint.kaybookings", "kay-bookings",
            "management.endpoint.kayruns", "kay-simulations", "management.endpoint.kayui", "kay-spring-boot-inspector");

    private final GivenSettings settings;
    private final SettingsCheck check;
    private final Map<String, String> byLetters = new HashMap<>();
    private final Set<String> reported = new HashSet<>();

    UnknownProperties(GivenSettings settings, SettingsCheck check) {
        this.settings = settings;
        this.check = check;
        names().forEach(name -> byLetters.put(NameLikeness.letters(name), name));
    }

    void find() {
        // Build tools hand their own system properties, such as kay.version, on to the tests.
        sources().filter(
                source -> !settings.inTest() || !is(source, StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME))
                .forEach(source -> source.forEach(name -> check(source, name)));
    }

    private void check(IterableConfigurationPropertySource source, ConfigurationPropertyName name) {
        boolean variable = is(source, StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
        if (!variable && name.toString().equals("kay")) {
            checkGroup(source.getConfigurationProperty(name));
            return;
        }
        boolean kays = DeclaredProperty.isKays(name);
        Optional<String> meant = kays ? Optional.empty() : misplaced(name, variable);
        if (kays ? isKnown(name, variable) : meant.isEmpty()) {
            return;
        }
        ConfigurationProperty property = source.getConfigurationProperty(name);
        String text = name.toString().replaceFirst("^kay\\[(\\w+)]", "kay.$1").replaceFirst("(\\[\\d+])+$", "");
        if (property == null || isHarmless(text, property, variable) || fillsAPlaceholder(name)
                || !reported.add(text)) {
            return;
        }
        String shown = variable ? variable(text) + " (environment variable)" : text + GivenSettings.origin(property);
        Optional<String> missing = groupOfMissingModule(name);
        if (missing.isPresent()) {
            if (!missing.get().equals(TEST_GROUP)) {
                check.advise(shown + " has no effect without the dependency io.kay:" + MODULES.get(missing.get()));
            }
            return;
        }
        String nearest = meant.orElseGet(() -> nearest(name, text));
        String problem = shown + " is not a property of kay. The nearest known name is "
                + (variable ? variable(nearest) : nearest);
        if (!variable && text.equals(nearest)) {
            check.refuse(shown + " is a list, but takes one value. Write that right after `" + text + ": `");
        } else if (!variable || !text.startsWith("kay.") || NameLikeness.isNear(text, nearest)) {
            check.refuse(problem);
        } else {
            check.advise(problem);
        }
    }

    private void checkGroup(@Nullable ConfigurationProperty group) {
        Matcher line = RUN_TOGETHER.matcher(group == null ? "" : String.valueOf(group.getValue()));
        if (group != null && line.matches()) {
            check.refuse("kay" + GivenSettings.origin(group) + " is one text, so nothing below it is read. In YAML,"
                    + " write `" + line.group(1) + ": ` with a colon and a blank before the value");
        }
    }

    private boolean isKnown(ConfigurationPropertyName name, boolean variable) {
        return settings.declared().stream().anyMatch(property -> property.covers(name, variable))
                || JournalProperties.has(name.toString());
    }

    /** The unset property that a name means but for its separators or its parent, as in spring.kay.storage. */
    private Optional<String> misplaced(ConfigurationPropertyName name, boolean variable) {
        Matcher indented = INDENTED.matcher(name.toString());
        String letters = NameLikeness.letters(!variable && indented.matches() ? indented.group(1) : name.toString())
                .replaceFirst("^spring", "")
                .replaceFirst("^managementendpoints", "managementendpoint")
                .replaceFirst("(?<=\\D)\\d+$", "");
        return Optional.ofNullable(byLetters.get(letters)).filter(meant -> settings.setIn(meant).isEmpty());
    }

    private boolean isHarmless(String name, ConfigurationProperty property, boolean variable) {
        String value = String.valueOf(property.getValue());
        if (value.isBlank() && names().anyMatch(known -> known.startsWith(name + "."))) {
            return true; // a group in YAML whose lines are all comments
        }
        return variable && (ServiceLinks.isLink(variable(name), value)
                || (name.startsWith("kay.") && names().noneMatch(known -> NameLikeness.beginsAlike(name, known))));
    }

    private Optional<String> groupOfMissingModule(ConfigurationPropertyName name) {
        return MODULES.keySet()
                .stream()
                .filter(group -> ConfigurationPropertyName.of(group).isAncestorOf(name)
                        && names().noneMatch(known -> known.startsWith(group + ".")))
                .findFirst();
    }

    /** Its own value does not count, or {@code kay.storge: ${KAY_STORGE}} would pass. */
    private boolean fillsAPlaceholder(ConfigurationPropertyName name) {
        String letters = NameLikeness.letters(name.toString());
        return sources()
                .flatMap(source -> source.stream()
                        .filter(other -> !other.equals(name))
                        .flatMap(other -> Stream.ofNullable(source.getConfigurationProperty(other))))
                .flatMap(property -> PLACEHOLDER.matcher(String.valueOf(property.getValue())).results())
                .anyMatch(placeholder -> NameLikeness.letters(placeholder.group(1)).equals(letters));
    }

    private String nearest(ConfigurationPropertyName name, String text) {
        List<String> ofEntry = settings.declared().stream().flatMap(map -> map.namesOfEntry(name).stream()).toList();
        String ending = text.substring(Math.max(0, text.lastIndexOf('.')));
        return (ofEntry.isEmpty() ? names() : ofEntry.stream())
                .min(Comparator.comparing((String known) -> !known.equals(text + ".enabled"))
                        .thenComparing(known -> !NameLikeness.isNear(text, known))
                        .thenComparing(known -> !known.endsWith(ending))
                        .thenComparingInt(known -> NameLikeness.distance(text, known)))
                .orElseThrow();
    }

    private Stream<String> names() {
        return settings.declared().stream().map(DeclaredProperty::name);
    }

    private Stream<IterableConfigurationPropertySource> sources() {
        return StreamSupport.stream(ConfigurationPropertySources.get(settings.environment()).spliterator(), false)
                .filter(IterableConfigurationPropertySource.class::isInstance)
                .map(IterableConfigurationPropertySource.class::cast);
    }

    private static boolean is(IterableConfigurationPropertySource source, String kind) {
        return source.getUnderlyingSource() instanceof PropertySource<?> underlying
                && underlying.getName().contains(kind);
    }

    private static String variable(String name) {
        return name.replace("]", "").replaceAll("[.\\[-]", "_").toUpperCase(Locale.ROOT);
    }
}
