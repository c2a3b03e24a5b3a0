package com.example.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.util.TestPropertyValues;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.spring.boot.autoconfigure.ActorSystemBuilderCustomizer;

/** Tasks in an application that takes part in building its system. */
@Promise(page = "docs/reference/spring.md#wrong-settings",
        value = "A setting that cannot take effect with the application's own beans refuses the start")
class OwnBeansTests {

    @TempDir Path folder;

    @Test
    void aTypeThatTheLastCustomizerAddsHasItsTasksDone() {
        ActorSystemBuilderCustomizer last = builder -> builder.actorType(Order.class);

        Apps.on(folder, "com.example.none")
                .withBean(Provider.class)
                .withInitializer(context -> context.getBeanFactory().registerSingleton("library", last))
                .run(context -> {
                    Apps.pay(context, "a");
                    await().untilAsserted(() -> assertThat(Apps.heard(context)).containsExactly("charged a"));
                });
    }

    @Test
    void aSystemThatCouldRunNoTaskIsRefused() {
        Apps.on(folder, "com.example.tasks")
                .withBean(Provider.class)
                .withBean(Engine.class,
                        () -> new ActorSystemBuilder().snapshots(SnapshotSettings.in(folder)).commits(true).build())
                .run(context -> assertThat(context).getFailure()
                        .hasMessageContainingAll("charge", "own ActorSystem bean"));
    }

    @Test
    void commitsCannotBeSwitchedOnAfterTheBeansWereChosen() {
        Apps.on(folder, "com.example.none")
                .withPropertyValues("kay.commits.enabled=false")
                .withInitializer(context -> context
                        .addBeanFactoryPostProcessor(
                                _ -> TestPropertyValues.of("kay.commits.enabled=true").applyTo(context)))
                .run(context -> assertThat(context).getFailure()
                        .hasStackTraceContaining("kay.commits.enabled is [true], but it was [false]"));
    }
}
