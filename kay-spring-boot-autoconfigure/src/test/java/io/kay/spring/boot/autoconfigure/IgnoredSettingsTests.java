package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;

import io.kay.SnapshotSettings;
import io.kay.city.Car;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.remote.DomainStore;

/** A setting that cannot take effect refuses the start. SetUpsIT shows it after real AOT processing. */
@Promise(page = "docs/reference/spring.md#wrong-settings",
        value = "A setting that cannot take effect refuses the start")
class IgnoredSettingsTests {

    @TempDir Path folder;

    private ApplicationContextRunner runner(String... properties) {
        return new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withPropertyValues("kay.commits.enabled=true", "kay.snapshot.directory=" + folder.resolve("data"))
                .withPropertyValues(properties);
    }

    private void assertRefused(ApplicationContextRunner runner, String... parts) {
        runner.run(context -> {
            assertThat(context).hasFailed();
            assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
                    .hasMessageContainingAll(parts);
        });
        assertThat(folder).isEmptyDirectory();
    }

    private static String named(String setting) {
        return setting.replace("=", " is [") + "]";
    }

    @ParameterizedTest
    @CsvSource({"kay.store.type=jdbc, KayStore", "kay.cluster.enabled=true, KayCluster",
            "kay.browser.enabled=true, KayBrowser", "kay.tracing.enabled=true, KayTracing"})
    void aSettingNeedsItsAutoConfiguration(String setting, String configuration) {
        assertRefused(runner(setting), named(setting), configuration + "AutoConfiguration is not applied");
    }

    @Test
    void aClusterDoesNotTakeADirectoryInPlaceOfTheDatabase() {
        assertRefused(runner("kay.store.type=jdbc", "kay.cluster.enabled=true")
                .withConfiguration(AutoConfigurations.of(KayClusterAutoConfiguration.class)),
                "KayStoreAutoConfiguration");
    }

    @Test
    void aSpaceAtTheEndOfTheLineIsShown() {
        assertRefused(runner().withConfiguration(AutoConfigurations.of(KayStoreAutoConfiguration.class))
                .withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addFirst(new MapPropertySource("file", Map.of("kay.store.type", "jdbc ")))),
                "kay.store.type is [jdbc ]", "exact text");
    }

    @Test
    void lazyBeansDoNotHideAMissingModule() {
        assertRefused(runner("kay.cluster.enabled=true")
                .withConfiguration(AutoConfigurations.of(KayClusterAutoConfiguration.class))
                .withClassLoader(new FilteredClassLoader("io.kay.cluster"))
                .withBean(LazyInitializationBeanFactoryPostProcessor.class), "kay-cluster is not on the class path");
    }

    @ParameterizedTest
    @CsvSource({"kay.store.type, directory, jdbc", "kay.store.type, jdbc, directory",
            "kay.cluster.enabled, true, false",
            "kay.browser.enabled, true, false", "kay.tracing.enabled, false, true",
            "kay.problem-details.enabled, true, false", "kay.packages, io.kay.city, io.kay.depot"})
    void aSettingThatHasChosenBeansCannotChangeAfterwards(String name, String before, String after) {
        assertRefused(runner(name + "=" + before).withInitializer(context -> context
                .addBeanFactoryPostProcessor(_ -> TestPropertyValues.of(name + "=" + after).applyTo(context))),
                name + " is [" + after + "], but it was [" + before + "]");
    }

    private static ApplicationContextRunner withOwnSystem(ApplicationContextRunner runner,
            UnaryOperator<ActorSystemBuilder> settings) {
        return runner.withBean(Engine.class,
                () -> settings.apply(new ActorSystemBuilder().actorType(Car.class)).build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"kay.commits.enabled=true", "kay.store.type=jdbc", "kay.cluster.enabled=true",
            "kay.snapshot.dry-run=true kay.commits.enabled=false",
            "kay.snapshot.directory=data kay.commits.enabled=false",
            "kay.failures.policy=panic kay.commits.enabled=false kay.snapshot.directory="})
    void aSystemOfTheApplicationMustDoWhatTheSettingsSay(String settings) {
        String[] all = settings.split(" ");

        assertRefused(withOwnSystem(runner(all), builder -> builder), named(all[0]), "own ActorSystem bean");
    }

    @Test
    void aJournalIsRefusedWhoeverBuildsTheSystem() {
        ApplicationContextRunner journal = inMemory("kay.journal.enabled=true");

        assertRefused(journal, "kay writes no journal");
        assertRefused(withOwnSystem(journal, builder -> builder), "kay writes no journal");
    }

    @Test
    void aSystemOfTheApplicationThatPanicsIsRefusedIfTheSettingsSayUndo() {
        assertRefused(withOwnSystem(inMemory("kay.failures.policy=undo"),
                builder -> builder.failurePolicy(FailurePolicy.PANIC)), "kay.failures.policy is [undo]");
    }

    private ApplicationContextRunner inMemory(String property) {
        return runner(property, "kay.commits.enabled=false", "kay.snapshot.directory=");
    }

    @Test
    void aSystemOfTheApplicationThatDoesSoStarts() {
        withOwnSystem(inMemory("kay.failures.policy=panic"),
                builder -> builder.failurePolicy(FailurePolicy.PANIC).failurePolicy("Car", FailurePolicy.UNDO))
                .run(context -> assertThat(context).hasNotFailed());
        withOwnSystem(runner("kay.failures.policy=undo"), builder -> builder
                .snapshots(SnapshotSettings.in(folder.resolve("a")))
                .commits(true)
                .failurePolicy(FailurePolicy.UNDO))
                .run(context -> assertThat(context).hasNotFailed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"kay.store.type=directory", "kay.store.import-from=old", "kay.store.export-to=backup"})
    void aStoreOfTheApplicationIsNotClaimedAgainstTheSettings(String setting) {
        Object untouchable = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {DomainStore.class},
                (_, method, _) -> {
                    if (method.getName().equals("hashCode")) {
                        return 0; // Spring's support for JPA looks each bean up in a map
                    }
                    throw new AssertionError(method);
                });

        assertRefused(
                runner("kay.store.type=jdbc", setting).withBean(DomainStore.class, () -> (DomainStore) untouchable)
                        .withConfiguration(AutoConfigurations.of(KayStoreAutoConfiguration.class)),
                named(setting),
                "own DomainStore bean");
    }
}
