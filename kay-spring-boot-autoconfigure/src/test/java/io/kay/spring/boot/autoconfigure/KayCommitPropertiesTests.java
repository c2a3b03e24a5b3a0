package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.mock.env.MockEnvironment;

import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;

class KayCommitPropertiesTests {

    @TempDir private Path directory;

    private ApplicationContextRunner runner(String... properties) {
        return new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withPropertyValues("kay.snapshot.directory=" + directory, "kay.commits.enabled=true")
                .withPropertyValues(properties);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kay.commits.sync=always    | loses nothing that was acknowledged
            kay.commits.sync=interval  | in about the last 100 ms, at most 200 ms
            kay.commits.interval=2s    | in about the last 2 s, at most 4 s
            kay.commits.enabled=false  | loses all that happened since the last snapshot
            """)
    void theStartSaysWhatACrashCosts(String property, String cost) {
        runner("kay.commits.sync=interval").withPropertyValues(property)
                .run(context -> assertThat(context.getBean(Engine.class).crashCost()).contains(cost));
    }

    @ParameterizedTest
    @CsvSource({"interval,0,1ms to 1h", "interval,61m,1ms to 1h", "timeout,0,more than 0", "timeout,366d,up to 365d"})
    void aValueOutOfRangeIsRefused(String property, String value, String range) {
        runner("kay.commits." + property + "=" + value).run(context -> assertThat(context).getFailure()
                .rootCause()
                .hasMessageContainingAll("kay.commits." + property, "'" + value + "'", range));
    }

    @Test
    void podsRefuseAnInterval() {
        MockEnvironment pod = new MockEnvironment().withProperty("kay.commits.enabled", "true")
                .withProperty("kay.commits.sync", "interval")
                .withProperty("kay.cluster.enabled", "true")
                .withProperty("kay.cluster.domains", "8");

        assertThatThrownBy(() -> KayCommitProperties.apply(pod, new ActorSystemBuilder()))
                .hasMessageContainingAll("kay.commits.sync", "must be always while kay.cluster.domains is set");
    }
}
