package com.example.unheard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import com.example.tasks.Apps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.context.event.EventListener;

import io.kay.ActorSystem;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.events.KayListener;
import io.kay.events.Publishes;
import io.kay.events.autoconfigure.KayListenerAutoConfiguration;
import io.kay.events.route.Routes;
import io.kay.events.route.Unheard;
import io.kay.events.runtime.EventsRuntime;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** A listener that would never be called refuses the start. */
@Slow
@ExtendWith(OutputCaptureExtension.class)
@Promise(page = "docs/events.md#limits", value = "A listener that would never be called refuses the start")
class UnheardTests {

    @TempDir private Path directory;

    public record Rung() {}

    @ActorType
    @OnFailure(FailurePolicy.UNDO)
    @Publishes(Rung.class)
    public static class Bell {

        private World world;
        @Key private String name;

        public void ring() {
            world.publish(new Rung());
        }
    }

    static class BySpring {

        final CompletableFuture<Rung> heard = new CompletableFuture<>();

        @EventListener
        void on(Rung rung) {
            heard.complete(rung);
        }
    }

    record Bridge(ApplicationEventPublisher events) {
        @KayListener("bridge")
        void on(Rung rung) {
            events.publishEvent(rung);
        }
    }

    @AutoConfigurationPackage
    static class Application {}

    private ApplicationContextRunner with(Class<?>... beans) {
        return Apps.on(directory, "com.example.unheard")
                .withConfiguration(AutoConfigurations.of(KayListenerAutoConfiguration.class))
                .withUserConfiguration(beans);
    }

    @Test
    void springsListenerForAnActorsEventIsRefused() {
        with(BySpring.class).run(context -> assertThat(context).getFailure()
                .hasMessageContaining("BySpring.on has Spring's annotation for listeners, so it gets no Rung"));
    }

    @Test
    void aListenerOfKayMayHandTheEventToSpring() {
        with(BySpring.class, Bridge.class).run(context -> {
            context.getBean(ActorSystem.class).actors(Bell.class).of("door").ring();

            assertThat(context.getBean(BySpring.class).heard).succeedsWithin(Duration.ofMinutes(2));
        });
    }

    @Test
    void aListenerWithoutABeanIsRefusedOutsideTestsUnlessAProfileLeavesItOut(CapturedOutput log) {
        with(Application.class, OfProduction.class).run(context -> assertThat(context).hasNotFailed());
        assertThat(log).contains("No bean has the class " + Bridge.class.getName(),
                "Rung is published, but no listener takes it");

        // No frame of JUnit is on another thread.
        CompletableFuture.runAsync(() -> {
            try (var context = new AnnotationConfigApplicationContext()) {
                context.register(Application.class, OfProduction.class);
                context.refresh();
                Routes none = new Routes(List.of(), List.of(), new EventsRuntime(context));

                assertThatThrownBy(() -> new Unheard(context).check(none))
                        .hasMessageContaining("No bean has the class " + Bridge.class.getName())
                        .hasMessageNotContaining("Mailer");
            }
        }, Thread.ofPlatform()::start).join();
    }

    static class Mailer {
        @KayListener("mail")
        void on(Rung rung) {}
    }

    static class OfProduction {
        @Bean
        @Profile("production")
        Mailer mailer() {
            return new Mailer();
        }
    }
}
