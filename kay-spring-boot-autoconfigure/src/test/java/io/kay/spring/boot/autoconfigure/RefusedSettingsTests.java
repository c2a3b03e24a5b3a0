package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Whole starts with wrong settings. {@link SettingsCheckTests} has the single rules. */
@ExtendWith(OutputCaptureExtension.class)
@Slow
@Promise(page = "docs/reference/spring.md#wrong-settings",
        value = "A setting that is unknown or cannot take effect refuses the start")
class RefusedSettingsTests {

    @TempDir private Path folder;

    private final ApplicationContextRunner runner =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class));

    @ImportAutoConfiguration(KayAutoConfiguration.class)
    static class Application {

        @Bean
        DataSource dataSource() {
            return new SimpleDriverDataSource();
        }
    }

    private static void startAndStop(String... arguments) {
        new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE).run(arguments).close();
    }

    @Test
    void oneAnalysisListsAllMistakesAndNothingIsStored(CapturedOutput log) {
        assertThatThrownBy(() -> startAndStop("--kay.storage=file:" + folder.resolve("data"), "--kay.wrokers=2",
                "--kay.cluster.domains=4", "--management.endpoint.kay.roles=ADMIN")).hasMessageContaining("wrokers");

        assertThat(log.getOut().substring(log.getOut().indexOf("APPLICATION FAILED TO START"))).contains(
                "- kay.wrokers (\"kay.wrokers\" from property source \"commandLineArgs\") is not a property of kay."
                        + " The nearest known name is kay.workers.",
                "- kay.cluster.domains (", "- management.endpoint.kay.roles (", "Correct each of them");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aValueOutOfRangeIsListedWithTheMistakeThatCausedIt(CapturedOutput log) {
        assertThatThrownBy(() -> startAndStop("--kay.storge=file:data", "--kay.commits.enabled=true"))
                .hasStackTraceContaining("commits.enabled");

        assertThat(log).contains("Property: kay.commits.enabled", "- kay.storge (");
    }

    @Test
    void withKayJdbcAndADatabaseOnlyATestMayLeaveTheStorageOpen() {
        startAndStop();
        // No frame of JUnit is on another thread.
        CompletableFuture.runAsync(() -> startAndStop("--kay.storage=memory"), Thread.ofPlatform()::start).join();

        assertThatThrownBy(
                CompletableFuture.runAsync(RefusedSettingsTests::startAndStop, Thread.ofPlatform()::start)::join)
                .hasMessageContaining("kay.storage is not set, so nothing is stored");
    }

    @Test
    void settingsOfSnapshotsNeedAStoreWhichACustomizerMayGive() {
        ApplicationContextRunner configured = runner.withPropertyValues("kay.snapshot.keep-before-upgrade=1d");

        configured.run(context -> assertThat(context).getFailure().hasMessageContaining("while nothing is stored"));
        configured
                .withBean(ActorSystemBuilderCustomizer.class,
                        () -> builder -> builder.snapshots(SnapshotSettings.in(folder)))
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void aSystemOfTheApplicationDoesNotHideAnUnknownProperty() {
        runner.withPropertyValues("kay.storge=jdbc")
                .withBean(Engine.class, () -> new ActorSystemBuilder().build())
                .run(context -> assertThat(context).getFailure().hasMessageContaining("kay.storge"));
    }

    @Test
    void conditionsReadASwitchAsSpringReadsABoolean() {
        ApplicationContextRunner all = runner.withConfiguration(AutoConfigurations.of(KayTracingAutoConfiguration.class,
                KayClusterAutoConfiguration.class));

        all.withPropertyValues("kay.tracing.enabled=on", "kay.cluster.enabled=0")
                .run(context -> assertThat(context).hasSingleBean(KayTracingAutoConfiguration.class)
                        .doesNotHaveBean(KayClusterAutoConfiguration.class));
        // Only a cluster has this objection.
        all.withPropertyValues("kay.cluster.enabled=yes", "kay.cluster.domains=2")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("no database keeps the domains"));
    }
}
