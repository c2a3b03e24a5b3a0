package io.kay.spring.boot.autoconfigure;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Finds unknown properties with kay's prefix, which are most likely misspelt. An environment variable counts only if it
 * resembles a property, as other programs may set some with the same prefix.
 */
final class UnknownProperties {

    private static final int ALIKE = 4;
    /** What Kubernetes sets for a service, which may well be named kay-cluster. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("_SERVICE_(HOST|PORT)|_PORT_\\d+_(TCP|UDP|SCTP)|_PORT=(tcp|udp|sctp)://");

    private final Iterable<ConfigurationPropertySource> sources;
    private final List<DeclaredProperty> declared;
    private final SortedMap<String, String> warnings = new TreeMap<>();

    private UnknownProperties(Environment environment, List<DeclaredProperty> declared) {
        this.sources = ConfigurationPropertySources.get(environment);
        this.declared = declared;
    }

    /** A warning for each. */
    static List<String> find(Environment environment, List<DeclaredProperty> declared) {
        return declared.isEmpty() ? List.of() : new UnknownProperties(environment, declared).find();
    }

    private List<String> find() {
        for (ConfigurationPropertySource source : sources) {
            if (source instanceof IterableConfigurationPropertySource iterable) {
                for (ConfigurationPropertyName name : iterable.filter(DeclaredProperty::isKays)) {
                    if (isEnvironment(source)) {
                        checkVariable(name, source.getConfigurationProperty(name));
                    } else if (declared.stream().noneMatch(one -> covers(one, one.name(), name))) {
                        report(name.toString(), nearest(name.toString()),
                                origin(source.getConfigurationProperty(name)));
                    }
                }
            }
        }
        return List.copyOf(warnings.values());
    }

    private void checkVariable(ConfigurationPropertyName name, @Nullable ConfigurationProperty property) {
        String variable = variable(name.toString());
        // Spring takes a variable in which all hyphens are left out, or all are underscores.
        boolean known = declared.stream()
                .anyMatch(one -> covers(one, one.name(), name) || covers(one, one.name().replace('-', '.'), name));
        if (!known && property != null && beginsLikeAProperty(variable)
                && !SERVICE_LINK.matcher(variable + "=" + property.getValue()).find()
                && !fillsAPlaceholder(sources, variable)) {
            report(variable, nearest(name.toString()).map(UnknownProperties::variable), " (environment variable)");
        }
    }

    private void report(String name, Optional<String> meant, String origin) {
        warnings.putIfAbsent(name, name + " is not a property of kay and has no effect"
                + meant.map(one -> "; did you mean " + one + "?").orElse("; remove it") + origin);
    }

    private static boolean covers(DeclaredProperty property, String spelling, ConfigurationPropertyName name) {
        ConfigurationPropertyName known = ConfigurationPropertyName.of(spelling);
        return known.equals(name) || (property.hasElements() && known.isAncestorOf(name));
    }

    private static String variable(String name) {
        return name.replace("]", "").replaceAll("[.\\[-]", "_").toUpperCase(Locale.ROOT);
    }

    private boolean beginsLikeAProperty(String variable) {
        String word = secondWord(variable);
        return declared.stream()
                .flatMap(one -> Stream.of(one.name(), one.name().replace("-", "")))
                .anyMatch(one -> distance(word, secondWord(variable(one))) <= word.length() / 3);
    }

    private static String secondWord(String variable) {
        return variable.split("_", -1)[1];
    }

    static boolean fillsAPlaceholder(Iterable<ConfigurationPropertySource> sources, String variable) {
        Pattern placeholder = Pattern.compile("\\$\\{" + Pattern.quote(variable) + "[:}]");
        for (ConfigurationPropertySource source : sources) {
            if (source.getUnderlyingSource() instanceof EnumerablePropertySource<?> values) {
                for (String name : values.getPropertyNames()) {
                    if (values.getProperty(name) instanceof CharSequence text && placeholder.matcher(text).find()) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static boolean isEnvironment(ConfigurationPropertySource source) {
        return source.getUnderlyingSource() instanceof PropertySource<?> underlying
                && underlying.getName().contains(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
    }

    private static String origin(@Nullable ConfigurationProperty property) {
        return property == null || property.getOrigin() == null ? "" : " (" + property.getOrigin() + ")";
    }

    /** The property that a name abbreviates, extends or misspells. */
    private Optional<String> nearest(String name) {
        return declared.stream()
                .map(DeclaredProperty::name)
                .filter(one -> one.startsWith(name) || name.startsWith(one) || distance(name, one) < ALIKE)
                .min(Comparator.comparingInt(one -> one.equals(name + ".enabled") ? 0 : distance(name, one)));
    }

    /** The Levenshtein distance between two texts. */
    static int distance(String one, String other) {
        int[] row = new int[other.length() + 1];
        for (int j = 0; j < row.length; j++) {
            row[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j < row.length; j++) {
                int replaced = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[other.length()];
    }
}
