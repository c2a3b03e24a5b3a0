package io.kay.spring.boot.autoconfigure.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;

import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

import io.kay.SnapshotException;

class PersistenceFailureAnalyzerTests {

    @Test
    void onlyASingleProcessIsAdvisedToStartOnANewSchema() {
        assertThat(actionOnPostgres(false)).contains("kay.store.jdbc.schema");
        assertThat(actionOnPostgres(true)).contains("each new pod").doesNotContain("schema");
    }

    private static String actionOnPostgres(boolean pod) {
        MockEnvironment environment = new MockEnvironment().withProperty("kay.store.type", "jdbc")
                .withProperty("kay.cluster.enabled", String.valueOf(pod));
        return String.valueOf(Objects
                .requireNonNull(new PersistenceFailureAnalyzer(environment).analyze(new SnapshotException("Refused")))
                .getAction());
    }
}
