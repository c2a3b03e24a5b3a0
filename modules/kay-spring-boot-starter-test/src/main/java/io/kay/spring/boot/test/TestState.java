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
import io.kay.simulation.SavedState;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.Switches;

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
        boolean own = factory instanceof DefaultListableBeanFactory beans && separate(beans);
        if (factory.getBeanNamesForType(KayAutoConfiguration.class, true, false).length > 0
                && factory.getBeanNamesForType(SystemUnderTest.class, true, false).length == 0) {
            SavedStateProperty.read(environment).ifPresent(state -> beginWith(state, own));
        }
    }

    private void beginWith(SavedState state, boolean own) {
        if (!own || (isOn("kay.cluster.enabled") && !isDatabase())) {
            throw new IllegalStateException(SavedStateProperty.NAME + " needs the empty folder or schema that the test"
                    + " starter gives a context. Set kay.storage, and in the test neither kay.test.own-state=false, a"
                    + " directory, a schema nor voters; or use @KayTest");
        }
        state.copyTo(folder.resolve("state"));
        if (isDatabase()) {
            environment.getPropertySources()
                    .addFirst(new MapPropertySource(SavedStateProperty.NAME,
                            Map.of("kay.store.import-from", folder.resolve("state").toString())));
        }
    }

    private boolean isDatabase() {
        return text("kay.store.type").equalsIgnoreCase("jdbc");
    }

    /** Returns whether the context now has a folder or schema of its own. */
    private boolean separate(DefaultListableBeanFactory beans) {
        if (!environment.getProperty("kay.test.own-state", Boolean.class, true) || !followsProperties(beans)) {
            return false;
        }
        boolean database = isDatabase();
        String place = database ? "kay.store.jdbc.schema" : "kay.snapshot.directory";
        Map<String, Object> values = new HashMap<>();
        if (database) {
            values.put(place, name);
        } else if (!text(place).isEmpty() || isOn("kay.commits.enabled")) {
            values.put(place, folder.resolve("state").toString());
        }
        apply(values);
        if (!text(place).equals(values.getOrDefault(place, ""))) {
            return false; // the test has chosen a place, and the other settings may belong to the state there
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
        return values.containsKey(place);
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
        return Switches.isOn(environment, property);
    }
}
