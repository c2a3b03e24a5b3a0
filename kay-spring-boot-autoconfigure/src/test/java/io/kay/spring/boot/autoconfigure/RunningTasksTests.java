package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;

import io.kay.ActorSystem;
import io.kay.city.City;
import io.kay.city.Enter;
import io.kay.city.Where;

/** A task that Spring waits for at shutdown can still use kay. */
class RunningTasksTests {

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    static class Scheduling {}

    @ParameterizedTest
    @CsvSource({"execution, false, false", "execution, true, false", "execution, true, true",
            "scheduling, false, false", "scheduling, true, false", "scheduling, true, true"})
    void aRunningTaskIsAnsweredWhileTheContextCloses(String kind, boolean awaited, boolean virtual) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class,
                        TaskExecutionAutoConfiguration.class, TaskSchedulingAutoConfiguration.class))
                .withUserConfiguration(City.class, Scheduling.class)
                .withPropertyValues("kay.workers=1", "kay.ask.timeout=1m", "spring.threads.virtual.enabled=" + virtual,
                        "spring.task." + kind + ".shutdown.await-termination=" + awaited,
                        awaited ? "spring.task." + kind + ".shutdown.await-termination-period=1m" : "unused=")
                .run(context -> {
                    ActorSystem system = context.getBean(ActorSystem.class);
                    Executor executor = kind.equals("execution")
                            ? context.getBean("applicationTaskExecutor", Executor.class)
                            : task -> {
                                var _ = context.getBean(TaskScheduler.class).schedule(task, Instant.EPOCH);
                            };
                    Thread closing = Thread.ofPlatform().unstarted(context::close);
                    CountDownLatch began = new CountDownLatch(1);
                    CompletableFuture<Object> answer = CompletableFuture.supplyAsync(() -> {
                        began.countDown();
                        await().forever().until(() -> waitsForTasks(closing));
                        return system.ask(system.spawn(Enter.at(5)), new Where()).join();
                    }, executor);
                    began.await();

                    closing.start();
                    closing.join();

                    assertThat(answer.join()).hasToString("5.0");
                });
    }

    /** Whether it waits for the end of a phase or of an executor. kay's own stop is neither. */
    private static boolean waitsForTasks(Thread closing) {
        return closing.getState() == Thread.State.TIMED_WAITING && Stream.of(closing.getStackTrace())
                .noneMatch(frame -> frame.getClassName().startsWith("io.kay.engine"));
    }
}
