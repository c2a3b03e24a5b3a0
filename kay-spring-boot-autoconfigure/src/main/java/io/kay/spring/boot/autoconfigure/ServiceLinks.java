package io.kay.spring.boot.autoconfigure;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.support.SystemEnvironmentPropertySourceEnvironmentPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Kubernetes gives each pod variables for all Services of its namespace, such as {@code KAY_CLUSTER_PORT=tcp://…} for
 * one named kay-cluster. This hides those that Spring would bind to a property of kay, even before the application's
 * own value. The others stay, as placeholders may name them.
 */
final class ServiceLinks implements EnvironmentPostProcessor, Ordered {

    private static final String SOURCE = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    private static final Pattern NAME =
            Pattern.compile(".+_(SERVICE_(HOST|PORT(_\\w+)?)|PORT_\\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)");
    /** It is known also in a shaded jar, which has lost the list of properties. */
    private static final ConfigurationPropertyName CLUSTER_PORT = ConfigurationPropertyName.of("kay.cluster.port");

    /** Whether Kubernetes has set a variable. One that ends with the port alone may also be the pod's own. */
    static boolean isLink(String variable, String value) {
        return NAME.matcher(variable).matches() || (variable.endsWith("_PORT") && value.matches("(tcp|udp|sctp)://.*"));
    }

    /** Spring Boot's own processor comes next, and gives the remaining variables their origins and their prefix. */
    @Override
    public int getOrder() {
        return SystemEnvironmentPropertySourceEnvironmentPostProcessor.DEFAULT_ORDER - 1;
    }

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (!(environment.getPropertySources().get(SOURCE) instanceof MapPropertySource source)) {
            return;
        }
        Map<String, Object> variables = new LinkedHashMap<>(source.getSource());
        List<String> links = variables.keySet()
                .stream()
                .filter(variable -> variable.contains("KAY")
                        && isLink(variable, String.valueOf(variables.get(variable))))
                .toList();
        if (links.isEmpty()) {
            return;
        }
        List<DeclaredProperty> declared = DeclaredProperty.all(ServiceLinks.class.getClassLoader());
        links.stream().filter(link -> isBound(property(link, application), declared)).forEach(variables::remove);
        if (variables.size() < source.getSource().size()) {
            environment.getPropertySources().replace(SOURCE, new SystemEnvironmentPropertySource(SOURCE, variables));
        }
    }

    private static ConfigurationPropertyName property(String variable, SpringApplication application) {
        return ConfigurationPropertyName.adapt(application.getEnvironmentPrefix() == null ? variable
                : variable.replaceFirst("^.+?_(?=KAY_|MANAGEMENT_)", ""), '_');
    }

    private static boolean isBound(ConfigurationPropertyName name, List<DeclaredProperty> declared) {
        return name.equals(CLUSTER_PORT) || declared.stream()
                .anyMatch(property -> property.covers(name, true) || !property.namesOfEntry(name).isEmpty());
    }
}
