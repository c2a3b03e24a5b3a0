package io.kay.events.task;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

import io.kay.events.autoconfigure.KayEventsAutoConfiguration;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.OnCommits;
import io.kay.events.runtime.Operated;
import io.kay.spring.boot.autoconfigure.ActorSystemBuilderCustomizer;

/** Carries out tasks by the methods with {@link io.kay.events.KayTask}. */
@AutoConfiguration(after = KayEventsAutoConfiguration.class)
public final class KayTasksAutoConfiguration {

    KayTasksAutoConfiguration() {}

    @Bean
    TaskMethods kayTaskMethods(ConfigurableListableBeanFactory beans, Environment environment, EventsRuntime runtime) {
        return new TaskMethods(beans, environment, runtime);
    }

    @Bean
    @Order(0)
    ActorSystemBuilderCustomizer kayTaskTypes(TaskMethods methods, EventsRuntime runtime) {
        return builder -> {
            runtime.add(builder, OpenTask.class, methods, runtime);
            runtime.add(builder, WaitingRoom.class, methods, runtime);
        };
    }

    @Bean
    @Conditional(OnCommits.class)
    ActorSystemBuilderCustomizer kayTaskDryRun(TaskMethods methods, EventsRuntime runtime) {
        return builder -> builder.launcher().dryRunCheck(new WaitingTasks(methods.names(), runtime.json()));
    }

    @Bean
    @Conditional(OnCommits.class)
    Operated kayOpenTasks(TaskMethods methods, EventsRuntime runtime) {
        return new OpenTasks(methods, runtime);
    }
}
