package io.kay.spring.boot.autoconfigure;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.time.Duration;
import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import com.zaxxer.hikari.util.DriverDataSource;
import com.zaxxer.hikari.util.PropertyElf;
import com.zaxxer.hikari.util.UtilityElf;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.JndiDataSourceLookup;

import io.kay.jdbc.JdbcStore;
import io.kay.jdbc.driver.DriverLogins;

/**
 * Logs in as a Hikari pool would, but past it. The store keeps its connections, so a pool has nothing to give it, and
 * Hikari makes all connections on one thread, which a single login without an answer stops for good. Any thread.
 */
final class HikariLogins extends AbstractDataSource {

    private static final Logger LOG = LoggerFactory.getLogger(JdbcStore.class);

    private final HikariDataSource pool;
    private final DriverLogins driver;
    /** Null if the pool has a URL instead. */
    private final @Nullable DataSource target;

    private HikariLogins(HikariDataSource pool, Duration timeout) {
        this.pool = pool;
        this.driver = new DriverLogins(timeout);
        this.target = target(pool);
    }

    /** The source itself if it is no Hikari pool, or one in a wrapper that must not be passed by. */
    static DataSource insteadOf(DataSource source, Duration timeout) {
        HikariDataSource pool = DataSourceUnwrapper.unwrap(source, HikariDataSource.class);
        if (pool == null) {
            return source;
        }
        if (!(source instanceof DelegatingDataSource)) {
            return new HikariLogins(pool, timeout);
        }
        if (pool.getJdbcUrl() != null && !pool.getJdbcUrl().contains("loginTimeout=")
                && !pool.getDataSourceProperties().containsKey("loginTimeout")) {
            LOG.warn("kay borrows its connections from a Hikari pool behind {}, and one login without an answer would"
                    + " stop that pool for good. Add loginTimeout=10 to its URL, or name another bean in"
                    + " kay.store.jdbc.data-source", source.getClass().getName());
        }
        return source;
    }

    /** In the order in which Hikari looks. */
    private static @Nullable DataSource target(HikariDataSource pool) {
        if (pool.getDataSource() != null) {
            return pool.getDataSource();
        }
        if (pool.getDataSourceClassName() != null) {
            DataSource made = UtilityElf.createInstance(pool.getDataSourceClassName(), DataSource.class);
            PropertyElf.setTargetFromProperties(made, pool.getDataSourceProperties());
            return made;
        }
        if (pool.getJdbcUrl() == null && pool.getDataSourceJNDI() == null) {
            throw new IllegalArgumentException("The Hikari pool of the store has no URL. Set its jdbc-url");
        }
        return pool.getJdbcUrl() != null ? null : new JndiDataSourceLookup().getDataSource(pool.getDataSourceJNDI());
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = logIn(credentials());
        try {
            if (pool.getSchema() != null) {
                connection.setSchema(pool.getSchema());
            }
            if (pool.getConnectionInitSql() != null) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute(pool.getConnectionInitSql());
                }
            }
            return connection;
        } catch (SQLException | RuntimeException e) {
            try (connection) {
                throw e;
            }
        }
    }

    /** Asked at each login, as passwords are rotated. */
    private Credentials credentials() {
        if (pool.getCredentialsProvider() != null) {
            return pool.getCredentialsProvider().getCredentials();
        }
        return Boolean.getBoolean("com.zaxxer.hikari.legacy.supportUserPassDataSourceOverride")
                ? Credentials.of(pool.getUsername(), pool.getPassword())
                : pool.getCredentials();
    }

    private Connection logIn(Credentials credentials) throws SQLException {
        if (target != null) {
            return credentials.getUsername() == null ? driver.open(target) : logIn(target, credentials);
        }
        return driver.open(pool.getJdbcUrl(), url -> logIn(
                new DriverDataSource(url, pool.getDriverClassName(), pool.getDataSourceProperties(), null, null),
                credentials));
    }

    private static Connection logIn(DataSource source, Credentials credentials) throws SQLException {
        return source.getConnection(credentials.getUsername(), credentials.getPassword());
    }

    @Override
    public Connection getConnection(String username, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException("The store logs in with the credentials of the pool");
    }
}
