package com.example.decorated;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.task.TaskDecorator;

import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;
import io.kay.events.KayListener;
import io.kay.events.Publishes;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.fixtures.Promise;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

@KayTest
@Import(DecoratorTests.Jobs.class)
@Promise(page = "docs/authorization.md", value = "A decorator applies to listeners")
class DecoratorTests {

    private static final ScopedValue<String> USER = ScopedValue.newInstance();

    public record Rung() {}

    @SpringBootApplication
    static class Application {}

    @ActorType
    @OnFailure(FailurePolicy.UNDO)
    @Publishes(Rung.class)
    public static class Bell {

        private World world;

        @Spawn
        public void ring() {
            world.publish(new Rung());
        }
    }

    static class Jobs {

        final List<String> users = new CopyOnWriteArrayList<>();
        final AtomicInteger failures = new AtomicInteger(2);

        @KayListener("door")
        void on(Rung rung) {
            users.add(USER.orElse("nobody"));
        }

        @Bean
        TaskDecorator asSystem() {
            return job -> () -> {
                ScopedValue.where(USER, "system").run(job);
                throw new IllegalStateException("Nothing to clean up");
            };
        }

        @Bean
        TaskDecorator ofTenants() {
            return job -> switch (failures.getAndDecrement()) {
                case 2 -> throw new IllegalStateException("No tenant is known");
                case 1 -> () -> {
                    throw new IllegalStateException("The tenant cannot be bound");
                };
                default -> job;
            };
        }
    }

    @Test
    void aListenerRunsOnceAndOnlyWithinAllDecorators(@Autowired ActorTestKit kit, @Autowired Jobs jobs) {
        kit.allowFailures();
        kit.actors(Bell.class).create(Bell::ring);
        kit.run();
        assertThat(jobs.users).isEmpty();
        kit.advance(Duration.ofMinutes(1));

        assertThat(jobs.users).containsExactly("system");
        assertThat(jobs.failures).hasValue(-1);
    }
}
