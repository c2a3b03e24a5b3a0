package io.kay.spring.boot.autoconfigure;

import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.ClassUtils;

import io.kay.SnapshotException;
import io.kay.api.Internal;
import io.kay.internal.storage.copy.DirectorySource;
import io.kay.internal.storage.copy.StateCopy;
import io.kay.jdbc.DatabaseSource;
import io.kay.jdbc.JdbcStoreSettings;
import io.kay.jdbc.tables.Tables;

/** Auto-configuration for {@code kay.read-only} and {@code kay.tables}. A copy of the state takes the place of the store. */
@AutoConfiguration(before = {KayStoreAutoConfiguration.class, ApplicationAvailabilityAutoConfiguration.class})
@Conditional(StartOnCopy.class)
@EnableConfigurationProperties({KayProperties.class, KayTablesProperties.class})
@Internal
public final class KayCopyAutoConfiguration {

    KayCopyAutoConfiguration() {}

    @Bean
    static SkippedJobs kaySkippedJobs() {
        return new SkippedJobs();
    }

    @Bean
    static SkippedConsumers kaySkippedConsumers() {
        return new SkippedConsumers();
    }

    /** {@link Probes} would take the readiness back only after a moment, in which a load balancer could see it. */
    @Bean
    @Primary
    ApplicationAvailabilityBean kayNeverReady() {
        return new ApplicationAvailabilityBean() {
            @Override
            public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
                super.onApplicationEvent(event.getState() == ReadinessState.ACCEPTING_TRAFFIC
                        ? new AvailabilityChangeEvent<>(this, ReadinessState.REFUSING_TRAFFIC)
                        : event);
            }
        };
    }

    @Bean
    @Primary
    StateCopy kayStateCopy(KayProperties properties, KayTablesProperties tables, Environment environment,
            ConfigurableListableBeanFactory beans,
            ObjectProvider<ActorSystemFactory> factory) {
        if (properties.store().isJdbc() || tables.schema() != null) {
            requireLibraries();
        }
        Supplier<WithDatabase> database = () -> new WithDatabase(properties, environment, beans);
        StateCopy copy = StateCopy.of(properties.store().isJdbc() ? database.get().source() : directory(properties),
                properties.store().cache());
        if (tables.schema() == null) {
            return copy;
        }
        try (copy) {
            throw database.get().writeTables(copy, factory.getObject(), tables.schema(), tables);
        }
    }

    private static StateCopy.Source directory(KayProperties properties) {
        Path directory = properties.snapshot().directory();
        if (directory == null) {
            throw new SnapshotException(
                    "kay.read-only and kay.tables read a stored state, but this application stores none. Set kay.storage");
        }
        return new DirectorySource(directory);
    }

    private static void requireLibraries() {
        if (!Stream.of("io.kay.jdbc.JdbcStore", "org.springframework.jdbc.datasource.DelegatingDataSource")
                .allMatch(name -> ClassUtils.isPresent(name, KayCopyAutoConfiguration.class.getClassLoader()))) {
            throw new SnapshotException(
                    "This start needs PostgreSQL, but a library is missing. Add the dependencies io.kay:kay-jdbc and"
                            + " org.springframework.boot:spring-boot-starter-jdbc");
        }
    }

    /** Apart, as kay-jdbc is optional. */
    private record WithDatabase(KayProperties properties, Environment environment,
            ConfigurableListableBeanFactory beans) {

        StateCopy.Source source() {
            return new DatabaseSource(StoreConnections.of(ofApplication(), settings().timeout()).source(), settings());
        }

        TablesWrittenException writeTables(StateCopy copy, ActorSystemFactory factory, String schema,
                KayTablesProperties tables) {
            Tables.Report report = Tables.write(copy, () -> factory.builder(Path.of("")), target(tables), schema,
                    settings().application());
            return new TablesWrittenException(schema, report.instances(), report.messages(), report.altered());
        }

        private DataSource target(KayTablesProperties tables) {
            if (tables.url() == null) {
                return ofApplication();
            }
            DriverManagerDataSource named = new DriverManagerDataSource(tables.url());
            named.setUsername(tables.username());
            named.setPassword(tables.password());
            return named;
        }

        private DataSource ofApplication() {
            return beans.getBean(StoreConnections.beanName(properties.store().jdbc().dataSource(), beans),
                    DataSource.class);
        }

        private JdbcStoreSettings settings() {
            return new StoreOpening(properties, environment).settings();
        }
    }
}
