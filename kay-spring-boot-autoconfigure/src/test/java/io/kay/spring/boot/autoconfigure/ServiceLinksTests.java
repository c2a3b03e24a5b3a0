package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.support.EnvironmentPostProcessorApplicationListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import io.kay.spring.boot.actuate.repair.WriteRoles;
import io.kay.spring.boot.autoconfigure.actuate.endpoint.KayEndpointProperties;

/** The variables that Kubernetes sets for a Service change no setting, whatever the Service is called. */
class ServiceLinksTests {

    private static final List<Class<?>> PROPERTIES = List.of(KayProperties.class, KayBrowserProperties.class,
            KayClusterProperties.class, KayCommitProperties.class, KayFailureProperties.class, KayReadProperties.class,
            KaySubscriptionProperties.class, KayTablesProperties.class, KayUpgradeProperties.class,
            KayEndpointProperties.class, WriteRoles.class);
    private static final Map<String, Object> SETTINGS = Map.of("kay.storage", "memory", "kay.cluster.enabled", "false",
            "kay.cluster.port", "7500", "kay.cluster.voters", "a,b,c", "kay.packages", "com.example",
            "kay.failures.types.car.keep-order", "true");

    private final SpringApplication application = new SpringApplication();

    @Test
    void servicesThatAreNamedAsAnyPropertyOrGroupChangeNothing() {
        Map<String, Object> variables = new HashMap<>();
        for (DeclaredProperty property : DeclaredProperty.all(getClass().getClassLoader())) {
            for (String name = property.name(); !name.isEmpty(); name = name.replaceFirst("[.-]?[^.-]+$", "")) {
                if (name.contains("kay")) {
                    variables.putAll(linksOf(name.replace('.', '-')));
                    variables.putAll(linksOf(name.replace("-", "").replace('.', '-')));
                }
            }
        }
        assertThat(variables).containsKeys("KAY_CLUSTER_PORT", "KAY_CLUSTER_VOTERS_SERVICE_HOST",
                "KAY_FAILURES_TYPES_PORT");

        assertThat(bound(prepared(variables, SETTINGS))).usingRecursiveComparison()
                .isEqualTo(bound(prepared(Map.of(), SETTINGS)));
    }

    @Test
    void thePodsOwnVariableCounts() {
        Map<String, Object> variables = linksOf("kay-cluster");
        variables.put("KAY_CLUSTER_PORT", "7600");

        assertThat(prepared(variables, SETTINGS).getProperty("kay.cluster.port")).isEqualTo("7600");
    }

    @Test
    void aPlaceholderForThePodsVariableTakesItsDefaultAndOneForTheServiceFindsIt() {
        ConfigurableEnvironment environment = prepared(linksOf("kay-cluster"), Map.of("kay.cluster.port",
                "${KAY_CLUSTER_PORT:7500}", "kay.cluster.discovery.seeds", "${KAY_CLUSTER_SERVICE_HOST}:7501"));

        assertThat(environment.getProperty("kay.cluster.port")).isEqualTo("7500");
        assertThat(environment.getProperty("kay.cluster.discovery.seeds")).isEqualTo("127.0.0.1:7501");
    }

    @Test
    void aPrefixOfTheApplicationsVariablesIsAllowedFor() {
        application.setEnvironmentPrefix("shop");
        Map<String, Object> variables = linksOf("shop-kay-cluster");
        variables.put("SHOP_KAY_CLUSTER_NAME", "north");

        KayClusterProperties cluster =
                Binder.get(prepared(variables, SETTINGS)).bindOrCreate("kay.cluster", KayClusterProperties.class);

        assertThat(cluster.port()).isEqualTo(7500);
        assertThat(cluster.name()).isEqualTo("north");
    }

    private static Map<String, Object> linksOf(String service) {
        String name = service.replace('-', '_').toUpperCase(Locale.ROOT);
        return new HashMap<>(Map.of(name + "_SERVICE_HOST", "127.0.0.1", name + "_SERVICE_PORT", "80",
                name + "_SERVICE_PORT_WEB_UI", "80", name + "_PORT", "tcp://127.0.0.1:80", name + "_PORT_80_TCP",
                "tcp://127.0.0.1:80", name + "_PORT_80_TCP_PROTO", "tcp", name + "_PORT_80_TCP_PORT", "80",
                name + "_PORT_80_TCP_ADDR", "127.0.0.1"));
    }

    /** Runs the processors that a start would find, in their order. */
    private ConfigurableEnvironment prepared(Map<String, Object> variables, Map<String, Object> settings) {
        ConfigurableEnvironment environment = new StandardEnvironment();
        String source = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(source, new SystemEnvironmentPropertySource(source, variables));
        environment.getPropertySources().addLast(new MapPropertySource("application.yml", settings));
        ConfigurationPropertySources.attach(environment);
        new EnvironmentPostProcessorApplicationListener().onApplicationEvent(new ApplicationEnvironmentPreparedEvent(
                new DefaultBootstrapContext(), application, new String[0], environment));
        return environment;
    }

    private static List<Object> bound(ConfigurableEnvironment environment) {
        Binder binder = Binder.get(environment);
        return PROPERTIES.stream()
                .<Object>map(type -> binder.bindOrCreate(
                        AnnotatedElementUtils.getMergedAnnotation(type, ConfigurationProperties.class).prefix(), type))
                .toList();
    }
}
