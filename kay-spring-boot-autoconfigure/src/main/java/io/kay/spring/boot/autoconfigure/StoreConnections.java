package io.kay.spring.boot.autoconfigure;

import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

import io.kay.SnapshotException;

/**
 * Where the store gets its connections. Of a Hikari pool it makes a copy: callers that hold all connections of the
 * application while they wait for a commit would otherwise leave none for that commit.
 *
 * @param closing closes the source if it is such a copy
 */
record StoreConnections(DataSource source, Runnable closing) implements AutoCloseable {

    static String beanName(@Nullable String configured, ConfigurableListableBeanFactory beans) {
        List<String> all = List.of(beans.getBeanNamesForType(DataSource.class));
        if (StringUtils.hasText(configured)) {
            if (!beans.containsBean(configured) || !beans.isTypeMatch(configured, DataSource.class)) {
                throw new SnapshotException("kay.store.jdbc.data-source is " + configured + "; use one of " + all);
            }
            return configured;
        }
        try {
            return beans.resolveNamedBean(DataSource.class).getBeanName();
        } catch (NoSuchBeanDefinitionException _) { // as a cause, Spring Boot would report it instead
            throw new SnapshotException(
                    "kay.store.type=jdbc needs one DataSource, but the application has " + all + ". "
                            + (all.isEmpty() ? "Set spring.datasource.url" : "Name one in kay.store.jdbc.data-source"));
        }
    }

    static StoreConnections of(DataSource source) {
        if (source instanceof TransactionAwareDataSourceProxy || source instanceof LazyConnectionDataSourceProxy) {
            return of(Objects.requireNonNull(((DelegatingDataSource) source).getTargetDataSource()));
        }
        // Other delegating sources add something, such as credentials, that a copy would lack.
        StoreConnections copy = !(source instanceof DelegatingDataSource)
                && ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", StoreConnections.class.getClassLoader())
                        ? Hikari.copy(source)
                        : null;
        return copy != null ? copy : new StoreConnections(source, () -> {});
    }

    @Override
    public void close() {
        closing.run();
    }

    private static final class Hikari extends HikariDataSource {

        /** The store's, those of a cluster's membership, and one for an import or export. */
        private static final int CONNECTIONS = 6;
        /** Below the store's own limit, so that a failure names its cause. */
        private static final long CONNECT_MILLIS = 3_000;

        private final HikariDataSource original;

        private Hikari(HikariDataSource original) {
            this.original = original;
            original.copyStateTo(this);
            setPoolName("kay");
            setMinimumIdle(0);
            setMaximumPoolSize(CONNECTIONS);
            setConnectionTimeout(CONNECT_MILLIS);
            setValidationTimeout(CONNECT_MILLIS / 2);
            setInitializationFailTimeout(-1);
            setLeakDetectionThreshold(0);
            setRegisterMbeans(false);
            setAutoCommit(true);
        }

        static @Nullable StoreConnections copy(DataSource source) {
            HikariDataSource original = DataSourceUnwrapper.unwrap(source, HikariDataSource.class);
            if (original == null) {
                return null;
            }
            Hikari copy = new Hikari(original);
            return new StoreConnections(copy, copy::close);
        }

        /** Follows a password that is rotated. */
        @Override
        public Credentials getCredentials() {
            return original.getCredentials();
        }

        @Override
        public String getUsername() {
            return original.getUsername();
        }

        @Override
        public String getPassword() {
            return original.getPassword();
        }
    }
}
