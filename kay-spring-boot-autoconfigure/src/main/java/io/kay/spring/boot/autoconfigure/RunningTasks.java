package io.kay.spring.boot.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Delays kay's stop for the executors that are set to finish their tasks at shutdown. Unlike the others, these skip their
 * lifecycle phase and wait only when their bean is destroyed, which is after kay has stopped. Spring bounds this wait by
 * {@code spring.lifecycle.timeout-per-shutdown-phase}.
 */
final class RunningTasks implements SmartLifecycle {

    /** Spring Boot's own beans, each with the property that makes it wait. */
    private static final Map<String, String> AWAITED =
            Map.of("applicationTaskExecutor", "spring.task.execution.shutdown.await-termination",
                    "taskScheduler", "spring.task.scheduling.shutdown.await-termination");
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;
    private volatile boolean running;

    RunningTasks(ConfigurableListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public void stop(Runnable stopped) {
        stop();
        // Looked up here, as the thread that closes the context may hold the lock of the singletons.
        List<Object> singletons =
                Stream.of(beans.getSingletonNames()).map(beans::getSingleton).filter(Objects::nonNull).toList();
        List<SimpleAsyncTaskExecutor> virtual = AWAITED.entrySet()
                .stream()
                .filter(bean -> environment.getProperty(bean.getValue(), Boolean.class, false))
                .map(bean -> beans.getSingleton(bean.getKey()))
                .filter(SimpleAsyncTaskExecutor.class::isInstance)
                .map(SimpleAsyncTaskExecutor.class::cast)
                .toList();
        Thread.ofPlatform().name("kay-awaits-tasks").daemon().start(() -> {
            try {
                // An executor of virtual threads does not tell whether it is busy, but closing it waits for its tasks.
                virtual.forEach(SimpleAsyncTaskExecutor::close);
                // Twice in a row, as a pool counts a task neither as queued nor as active while a thread takes it.
                for (int idle = 0; idle < 2; idle = singletons.stream().anyMatch(RunningTasks::isBusy) ? 0 : idle + 1) {
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            } finally {
                stopped.run();
            }
        });
    }

    /** A pool that has stopped in its phase is not running, and neither is one that has been destroyed. */
    private static boolean isBusy(Object bean) {
        return switch (bean) {
            case ThreadPoolTaskExecutor pool -> pool.isRunning() && pool.getActiveCount() + pool.getQueueSize() > 0;
            case ThreadPoolTaskScheduler pool -> pool.isRunning() && pool.getActiveCount() > 0;
            default -> false;
        };
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public boolean isPauseable() {
        return false;
    }

    /** Stops after the executors, and before {@link ActorSystemLifecycle}. */
    @Override
    public int getPhase() {
        return ActorSystemLifecycle.PHASE + 1;
    }
}
