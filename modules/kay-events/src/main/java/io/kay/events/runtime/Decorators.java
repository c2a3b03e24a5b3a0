package io.kay.events.runtime;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.core.task.TaskDecorator;
import org.springframework.util.ReflectionUtils;

/** Applies the application's {@link TaskDecorator} beans to each call of a listener, task or schedule. Any thread. */
final class Decorators {

    private final List<TaskDecorator> decorators;
    private final AtomicBoolean warned = new AtomicBoolean();

    Decorators(List<TaskDecorator> decorators) {
        this.decorators = decorators;
    }

    /**
     * If a decorator throws before the call, the attempt fails: without it, the call would lack its tenant or user. What
     * one throws afterwards is only logged, as the call has taken effect.
     */
    <T extends @Nullable Object> T call(Callable<T> call) throws Exception {
        if (decorators.isEmpty()) {
            return call.call();
        }
        FutureTask<T> task = new FutureTask<>(call);
        Runnable decorated = task;
        for (TaskDecorator decorator : decorators) {
            decorated = decorator.decorate(decorated);
        }
        try {
            decorated.run();
        } catch (RuntimeException e) {
            if (task.cancel(false)) {
                throw e;
            }
            warn(e);
        }
        if (task.cancel(false)) {
            throw new IllegalStateException(
                    "A TaskDecorator has returned before the listener, task or schedule had run."
                            + " Let it run its Runnable on the same thread");
        }
        try {
            return task.get();
        } catch (ExecutionException e) {
            ReflectionUtils.rethrowException(Objects.requireNonNull(e.getCause()));
            throw e;
        }
    }

    private void warn(RuntimeException failure) {
        if (!warned.getAndSet(true)) {
            LogFactory.getLog(Decorators.class)
                    .warn("A TaskDecorator has thrown after a listener, task or schedule had run. This is logged once",
                            failure);
        }
    }
}
