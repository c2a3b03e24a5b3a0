package io.kay.spring.boot.test;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.util.TestSocketUtils;
import org.springframework.util.FileSystemUtils;

import io.kay.remote.DomainStore;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;

/**
 * Gives a test context an empty folder or schema in place of the application's, and removes it at the end. It runs when
 * all sources of properties are known, and before any bean has read them. What the test itself sets stays.
 */
final class TestState implements BeanFactoryPostProcessor {

    /** Also the property from which kay-events takes the name of its rows in the application's tables. */
    private static final String KEY = TestState.class.getName();
    private static final Log logger = LogFactory.getLog(TestState.class);

    private final ConfigurableEnvironment environment;
    private final String name = "kay_test_" + UUID.randomUUID().toString().replace("-", "");
    private final Path folder = Path.of(System.getProperty("java.io.tmpdir"), name);

    TestState(ConfigurableEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
        if (!environment.getProperty("kay.test.own-state", Boolean.class, true)
                || !(factory instanceof DefaultListableBeanFactory beans)
                || !followsProperties(beans)) {
            return;
        }
        boolean database = text("kay.store.type").equalsIgnoreCase("jdbc");
        String place = database ? "kay.store.jdbc.schema" : "kay.snapshot.directory";
        Map<String, Object> values = new HashMap<>();
        if (database) {
            values.put(place, name);
        } else if (!text(place).isEmpty() || isOn("kay.commits.enabled") || isOn("kay.journal.enabled")) {
            values.put(place, folder.resolve("state").toString());
        }
        apply(values);
        if (!text(place).equals(values.getOrDefault(place, ""))) {
            return; // the test has chosen a place, and the other settings may belong to the state there
        }
        values.putAll(otherPlaces(database));
        if (values.containsKey(place)) {
            values.put(KEY, name);
            beans.addBeanPostProcessor(new DatabaseCleanUp(beans, name, database));
            logger.info("This test context has " + place + "=" + text(place)
                    + ". To use the application's state instead, set kay.test.own-state=false");
        }
        apply(values);
        beans.registerDisposableBean(KEY, () -> FileSystemUtils.deleteRecursively(folder)); // first in, so last out
    }

    /** A store that the application makes itself has chosen its own place. */
    private static boolean followsProperties(DefaultListableBeanFactory beans) {
        return beans.getBeanNamesForType(KayAutoConfiguration.class, true, false).length > 0
                && (beans.getBeanNamesForType(DomainStore.class, true, false).length == 0
                        || beans.containsBean("kayStoreConnections"));
    }

    private Map<String, Object> otherPlaces(boolean database) {
        Map<String, Object> values = new HashMap<>();
        if (database) {
            values.put("kay.store.jdbc.initialize-schema", "true"); // no migration knows this schema
            Stream.of("kay.snapshot.directory", "kay.store.cache")
                    .filter(property -> !text(property).isEmpty())
                    .forEach(property -> values.put(property, folder.resolve(property).toString()));
            Stream.of("kay.store.import-from", "kay.store.export-to")
                    .filter(property -> !text(property).isEmpty())
                    .forEach(property -> values.put(property, ""));
        }
        if (isOn("kay.cluster.enabled") && database) {
            values.put("kay.cluster.port", Math.min(TestSocketUtils.findAvailableTcpPort(), 65_534));
        } else if (isOn("kay.cluster.enabled")) { // voters find each other by their ports, so those stay
            values.put("kay.cluster.directory", folder.resolve("cluster").toString());
        }
        return values;
    }

    /** A test's own properties come before those of the process, and the application's files after them. */
    private void apply(Map<String, Object> values) {
        MutablePropertySources sources = environment.getPropertySources();
        MapPropertySource source = new MapPropertySource(name, Map.copyOf(values));
        Stream.of("spring.application.json", StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)
                .filter(sources::contains)
                .findFirst()
                .ifPresentOrElse(first -> sources.addBefore(first, source), () -> sources.addFirst(source));
    }

    /** Unlike the environment, a binder does not fail on a placeholder that only production fills. */
    private String text(String property) {
        return Binder.get(environment).bind(property, String.class).orElseGet(() -> "").strip();
    }

    private boolean isOn(String property) {
        return text(property).equalsIgnoreCase("true");
    }
}
