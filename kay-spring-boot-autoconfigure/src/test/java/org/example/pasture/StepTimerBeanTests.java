package org.example.pasture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.sim.StepTimer;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;

/** A timer of steps as a bean, which exists before kay has started and until it has stopped. */
@Slow
@Timeout(300)
@Promise(page = "docs/steps.md", value = "A stop lets the tick of a timer of steps end, also if the timer is a bean")
class StepTimerBeanTests {

    @ActorType
    public static class Sheep {

        @Key private int number;
        private boolean alive;
        private int walks;
        private int meals;

        public void bear() {
            alive = true;
        }

        public void walk() {
            walks++;
        }

        public void eat() {
            meals++;
        }

        public String counts() {
            return walks + " walks, " + meals + " meals";
        }
    }

    @Configuration
    @AutoConfigurationPackage
    static class Pasture {}

    @Configuration
    static class Ticking {

        /** It returns when the first step waits, so that this comes before the start. */
        @Bean
        StepTimer timer(Actors<Sheep> sheep) {
            sheep.send(1, Sheep::bear);
            CompletableFuture<Thread> thread = new CompletableFuture<>();
            StepTimer timer = StepTimer.every(Duration.ZERO, () -> {
                thread.complete(Thread.currentThread());
                return sheep.step(Sheep::walk);
            }, () -> sheep.step(Sheep::eat));
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> timer.ended().isDone() || thread.join().getState() == Thread.State.WAITING);
            return timer;
        }
    }

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
            .withUserConfiguration(Pasture.class)
            .withPropertyValues("kay.workers=1", "kay.ask.timeout=2m");

    @Test
    void itTicksFromTheStartAndTheStopSavesWholeTicks(@TempDir Path folder) {
        ApplicationContextRunner storing = runner.withPropertyValues("kay.snapshot.directory=" + folder);
        CompletableFuture<StepTimer> stopped = new CompletableFuture<>();
        storing.withUserConfiguration(Ticking.class).run(context -> {
            StepTimer timer = context.getBean(StepTimer.class);
            await().atMost(Duration.ofMinutes(2)).until(() -> timer.ticks() > 2 || timer.ended().isDone());
            stopped.complete(timer);
        });

        long ticks = stopped.join().ticks();
        assertThat(stopped.join().ended()).isCompleted();
        storing.run(context -> assertThat(context.getBean(ActorSystem.class).actors(Sheep.class).of(1).counts())
                .isEqualTo(ticks + " walks, " + ticks + " meals"));
    }

    @Test
    void aStartThatFailsDoesNotWaitForIt() {
        runner.withUserConfiguration(Ticking.class, Failing.class)
                .run(context -> assertThat(context).getFailure().hasRootCauseMessage("Planned"));
    }

    @Configuration
    static class Failing {

        @Bean
        Object failing(StepTimer timer) {
            throw new IllegalStateException("Planned");
        }
    }
}
