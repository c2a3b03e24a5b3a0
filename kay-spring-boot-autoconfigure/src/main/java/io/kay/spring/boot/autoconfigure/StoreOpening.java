package io.kay.spring.boot.autoconfigure;

import java.nio.file.Path;
import java.util.stream.Stream;
import javax.sql.DataSource;

import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

import io.kay.SnapshotException;
import io.kay.internal.storage.start.StateLocation;
import io.kay.jdbc.JdbcStore;
import io.kay.jdbc.JdbcStoreSettings;

/** Opens the store as the properties say, and imports or exports. */
final class StoreOpening {

    private final KayProperties properties;
    private final KayProperties.Store wanted;
    private final Environment environment;

    StoreOpening(KayProperties properties, Environment environment) {
        this.properties = properties;
        this.wanted = properties.store();
        this.environment = environment;
    }

    JdbcStore open(DataSource source) {
        if ("onRefresh".equalsIgnoreCase(SpringProperties.getProperty("spring.context.exit"))) {
            return JdbcStore.offline(settings());
        }
        JdbcStore store = KayReadProperties.of(environment).lease() ? JdbcStore.open(source, settings())
                : JdbcStore.openWithoutLease(source, settings());
        try {
            if (wanted.exportTo() != null) {
                store.exportTo(wanted.exportTo());
                throw new StateExportedException(wanted.exportTo());
            }
            if (wanted.importFrom() != null) {
                var _ = store.importFrom(wanted.importFrom());
            }
            requireNoStateLeftBehind(store);
            return store;
        } catch (RuntimeException | Error e) {
            store.close();
            throw e;
        }
    }

    JdbcStoreSettings settings() {
        KayProperties.Store.Jdbc jdbc = wanted.jdbc();
        String application = Stream.of(wanted.application(), environment.getProperty("spring.application.name"))
                .filter(StringUtils::hasText)
                .findFirst()
                .orElse(properties.name());
        boolean readsOnly = wanted.exportTo() != null || properties.snapshot().dryRun();
        boolean cluster = Switches.isOn(environment, "kay.cluster.enabled");
        return new JdbcStoreSettings(application, StringUtils.hasText(jdbc.schema()) ? jdbc.schema() : null,
                jdbc.initializeSchema() && !readsOnly, wanted.cache(),
                cluster ? environment.getProperty("kay.cluster.domains", Integer.class, 0) : 0, jdbc.timeout());
    }

    /** Whoever only changes the type would start empty. */
    private void requireNoStateLeftBehind(JdbcStore store) {
        Path directory = properties.snapshot().directory();
        if (directory != null && store.domains().isEmpty()
                && (StateLocation.hasState(directory) || !StateLocation.domainFolders(directory).isEmpty())) {
            throw new SnapshotException("The database has no state, but " + directory.toAbsolutePath() + " has. Set"
                    + " kay.store.import-from to that directory, or remove kay.snapshot.directory to start empty");
        }
    }
}
