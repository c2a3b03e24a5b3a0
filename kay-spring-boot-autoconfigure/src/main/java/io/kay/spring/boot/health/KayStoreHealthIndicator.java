package io.kay.spring.boot.health;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

import io.kay.api.Internal;
import io.kay.jdbc.JdbcStore;

/**
 * The health of the database that keeps the state. It is down while the store's last statement has failed, also in an
 * idle system. A check never waits for the database.
 */
@Internal
public final class KayStoreHealthIndicator extends AbstractHealthIndicator {

    private final JdbcStore store;

    /**
     * Creates an indicator.
     *
     * @param store keeps the state
     */
    public KayStoreHealthIndicator(JdbcStore store) {
        super("kay store health check failed");
        this.store = store;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        builder.up();
        store.failure()
                .ifPresent(failure -> builder.down()
                        .withDetail("reason", failure.getMessage() + ". kay goes on by itself when it is back"));
    }
}
