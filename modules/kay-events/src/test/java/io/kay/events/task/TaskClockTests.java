package io.kay.events.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;

import io.kay.engine.ActorSystemBuilder;
import io.kay.events.KayTask;
import io.kay.events.clock.ClockAhead;
import io.kay.events.route.Routes;
import io.kay.events.runtime.EventsRuntime;

class TaskClockTests {

    private final AtomicInteger calls = new AtomicInteger();

    final class FailingOnce {

        @KayTask(name = "charge", backoff = "${backoff}", maxBackoff = "1h")
        Payer.Charged charge(Payer.Charge task) {
            if (calls.incrementAndGet() == 1) {
                throw new IllegalStateException("once");
            }
            return new Payer.Charged(task.stamp());
        }
    }

    @ParameterizedTest
    @CsvSource({"5m, 11", "1h, 71"})
    void aBackoffThatBeganUnderAClockThatWasAheadEndsAfterTheCorrection(String backoff, int minutes) {
        try (GenericApplicationContext context = new GenericApplicationContext();
                ClockAhead machine = new ClockAhead(builder(context, backoff))) {
            machine.system().send(new Payer.Open(1), new Payer.Pay(false));
            machine.pass(Duration.ofMillis(10));
            assertThat(calls).hasValue(1);

            machine.correct();
            machine.pass(Duration.ofMinutes(minutes));
            assertThat(calls).hasValue(2);
        }
    }

    private ActorSystemBuilder builder(GenericApplicationContext context, String backoff) {
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("as in @KayTest",
                        Map.of("io.kay.spring.boot.test.KayTestContextBootstrapper", true, "backoff", backoff)));
        context.getBeanFactory().registerSingleton("provider", new FailingOnce());
        context.refresh();
        EventsRuntime runtime = new EventsRuntime(context);
        runtime.afterSingletonsInstantiated();
        runtime.onApplicationEvent(new ContextRefreshedEvent(context));
        TaskMethods methods = new TaskMethods(context.getBeanFactory(), context.getEnvironment(), runtime);
        ActorSystemBuilder builder = new ActorSystemBuilder();
        runtime.add(builder, Payer.class, (Payer.Stamps) () -> 1);
        runtime.add(builder, OpenTask.class, methods, runtime);
        runtime.add(builder, WaitingRoom.class, methods, runtime);
        return builder.launcher(it -> it.events(new Routes(builder.actorTypes(), List.of(methods), runtime)));
    }
}
