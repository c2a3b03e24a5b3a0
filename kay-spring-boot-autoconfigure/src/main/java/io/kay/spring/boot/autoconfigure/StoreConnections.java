package io.kay.spring.boot.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

import io.kay.SnapshotException;

/**
 * Where the store gets its connections. It takes none from a Hikari pool: callers that hold all connections of the
 * application while they wait for a commit would leave none for that commit.
 */
record StoreConnections(DataSource source) {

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

    static StoreConnections of(DataSource source, Duration timeout) {
        if (source instanceof DelegatingDataSource wrapper && addsNothingForTheStore(wrapper)) {
            return of(Objects.requireNonNull(wrapper.getTargetDataSource()), timeout);
        }
        boolean hikari =
                ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", StoreConnections.class.getClassLoader());
        return new StoreConnections(hikari ? HikariLogins.insteadOf(source, timeout) : source);
    }

    /** Other wrappers add something, such as credentials, that their target would lack. */
    private static boolean addsNothingForTheStore(DelegatingDataSource wrapper) {
        return wrapper instanceof TransactionAwareDataSourceProxy || wrapper instanceof LazyConnectionDataSourceProxy
                || wrapper.getClass() == DelegatingDataSource.class;
    }
}
