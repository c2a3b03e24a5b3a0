package com.example.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import com.example.tasks.Order.Charge;
import com.example.tasksunheard.Deaf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.scheduling.annotation.Async;

import io.kay.ActorSystem;
import io.kay.events.KaySchedule;
import io.kay.events.KayTask;
import io.kay.events.runtime.SetupException;
import io.kay.fixtures.Slow;

/** The starts that tasks and schedules refuse. */
class TaskSetupTests {

    @TempDir Path directory;

    private ApplicationContextRunner app() {
        return Apps.on(directory, "com.example.tasks");
    }

    private static void refuses(ApplicationContextRunner app, String problem) {
        app.run(context -> assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
                .isInstanceOf(SetupException.class)
                .hasMessageContaining(problem));
    }

    static class Nothing {}

    static class TwoMethods extends Provider {
        @KayTask(name = "other")
        void other(Charge task) {}
    }

    static class OneName extends Provider {
        @KayTask(name = "charge")
        void other(Deaf.Ring task) {}
    }

    static class ForeignResult {
        @KayTask(name = "a")
        Deaf.Shout run(Charge task) {
            return new Deaf.Shout();
        }
    }

    static class FutureResult {
        @KayTask(name = "a")
        CompletableFuture<Order.Charged> run(Charge task) {
            return new CompletableFuture<>();
        }
    }

    static class NoTask {
        @KayTask(name = "a")
        void run(String task) {}
    }

    static class Asynchronous {
        @Async
        @KayTask(name = "a")
        void run(Charge task) {}
    }

    static class Shrinking {
        @KayTask(name = "a", multiplier = 0.5)
        void run(Charge task) {}
    }

    static class Static {
        @KayTask(name = "a")
        static void run(Charge task) {}
    }

    static class Report {
        @KaySchedule(name = "report", cron = "${cron:@daily}", zone = "${zone:UTC}")
        void report() {}
    }

    static class TwoReports extends Report {
        @KaySchedule(name = "report", cron = "@daily")
        void other() {}
    }

    static class TwoTimes {
        @KaySchedule(name = "a", cron = "@daily")
        void run(Instant due, Instant other) {}
    }

    static class Returning {
        @KaySchedule(name = "a", cron = "@daily")
        int run() {
            return 0;
        }
    }

    static Stream<Arguments> wrongBeans() {
        return Stream.of(Arguments.of(Nothing.class, "No bean carries out the task com.example.tasks.Order$Charge"),
                Arguments.of(TwoMethods.class, "Both TwoMethods.charge and TwoMethods.other carry out"),
                Arguments.of(OneName.class, "Two tasks have the name \"charge\""),
                Arguments.of(ForeignResult.class, "does not handle Shout, which ForeignResult.run returns"),
                Arguments.of(FutureResult.class, "returns CompletableFuture"),
                Arguments.of(NoTask.class, "has the parameters [String]"),
                Arguments.of(Asynchronous.class, "is also @Async"),
                Arguments.of(Shrinking.class, "has multiplier = 0.5"),
                Arguments.of(Static.class, "is private or static"),
                Arguments.of(TwoReports.class, "Two schedules have the name \"report\""),
                Arguments.of(TwoTimes.class, "has the parameters [Instant, Instant]"),
                Arguments.of(Returning.class, "returns int"));
    }

    @ParameterizedTest
    @MethodSource("wrongBeans")
    @Slow
    void aWrongBeanIsRefused(Class<?> bean, String problem) {
        refuses(app().withBean(bean), problem);
    }

    static class Hiding {
        @Bean
        Object report(ActorSystem madeBefore) {
            return new Report();
        }
    }

    @Test
    void aScheduleThatTheDeclaredTypeOfItsBeanHidesIsRefused() {
        refuses(app().withBean(Provider.class).withUserConfiguration(Hiding.class),
                "@KaySchedule on Report.report would never be called");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            attempts=0          | @KayTask on Provider.charge has attempts = 0
            concurrency=many    | has concurrency = many
            backoff=soon        | has backoff = "soon"
            backoff=1h          | which is more than maxBackoff = "5s"
            timeout=0s          | has timeout = "0s"
            timeout=${unset}    | which cannot be resolved
            cron=0 3 * * *      | @KaySchedule on Report.report has cron = "0 3 * * *", which cannot be read
            cron=0 0 25 * * *   | which cannot be read
            cron=               | which cannot be read
            cron=0 0 0 30 2 *   | which matches no date
            zone=Europe/Bonn    | has zone = "Europe/Bonn", which is no time zone
            """)
    void aWrongAttributeIsRefused(String property, String problem) {
        refuses(app().withBean(Provider.class).withBean(Report.class).withPropertyValues(property), problem);
    }

    static class Bell {
        @KayTask(name = "ring")
        void ring(Deaf.Ring task) {}
    }

    @Test
    void aPublisherThatWouldNotHearOfAFailureIsRefused() {
        refuses(Apps.on(directory, "com.example.tasksunheard").withBean(Bell.class),
                "Deaf publishes the task Ring, but would not learn that it has failed");
    }

    @Test
    void onlyAnApplicationThatUsesThemNeedsCommits() {
        ApplicationContextRunner app = Apps.withoutCommits("com.example.schedules").withBean(Report.class);
        refuses(app, "The schedule \"report\" (Report.report) needs commits");
        app.withPropertyValues("cron=-")
                .run(context -> assertThat(context.getBean(ActorSystem.class).types()).isEmpty());
    }
}
