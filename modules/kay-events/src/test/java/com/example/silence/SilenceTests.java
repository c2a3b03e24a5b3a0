package com.example.silence;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

import com.example.tasks.Apps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

import io.kay.Actor;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;
import io.kay.events.KayListener;
import io.kay.events.KaySchedule;
import io.kay.events.Publishes;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.fixtures.Promise;

/** The start names what would never be called. */
@ExtendWith(OutputCaptureExtension.class)
@Promise(page = "docs/tasks.md", value = "A schedule that would never be called refuses the start")
class SilenceTests {

    record Rung() {}

    @ActorType
    @OnFailure(FailurePolicy.UNDO)
    @Publishes(Rung.class)
    abstract static class Bell implements Actor<Bell> {

        record Hang() implements Spawning<Bell> {}

        @Spawn
        void hang(Hang hang) {}
    }

    static class NoBean {
        @KayListener("forgotten")
        void on(Rung rung) {}
    }

    static class Concealed {
        @KaySchedule(name = "lazy", cron = "@daily")
        void run() {}
    }

    @AutoConfigurationPackage
    static class Application {

        @Bean
        @Lazy
        Object concealed() {
            return new Concealed();
        }
    }

    @EnableTransactionManagement
    static class Proxied {

        @Transactional
        void reconcile() {}

        @KaySchedule(name = "final", cron = "@daily")
        final void run() {}
    }

    @Test
    void aTestIsWarnedOfEachListenerThatHearsNothing(@TempDir Path directory, CapturedOutput log) {
        Apps.on(directory, "com.example.silence")
                .withUserConfiguration(Application.class)
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log).contains("Rung is published, but no listener takes it",
                NoBean.class.getName(), Concealed.class.getName());
    }

    @Test
    void aJobThatItsProxyCannotReachRefusesTheStart(@TempDir Path directory) {
        Apps.on(directory, "com.example.none")
                .withUserConfiguration(Proxied.class)
                .run(context -> assertThat(context).getFailure()
                        .hasMessageContaining("@KaySchedule on Proxied.run is final"));
    }
}
