package io.kay.traced;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.kay.ActorSystem;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;

/** What the log line of a panic advises. */
@ExtendWith(OutputCaptureExtension.class)
class PanicLineTests {

    @Test
    void itNamesThePolicy(CapturedOutput output) {
        new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withPropertyValues("kay.packages=io.kay.traced", "kay.workers=1", "kay.failures.policy=panic")
                .run(context -> {
                    ActorSystem system = context.getBean(ActorSystem.class);
                    system.send(system.spawn(new Relay.Start()), new Relay.Break());

                    await().until(() -> output.toString().contains("until this is resolved"));
                    assertThat(output).contains("kay.failures.policy=undo");
                });
    }

    @Test
    void itDoesNotNameThePolicyToATypeThatHasIt(CapturedOutput output) {
        new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withPropertyValues("kay.packages=io.kay.traced", "kay.workers=1",
                        "kay.failures.types.Relay.policy=undo", "kay.failures.types.Relay.keep-order=true")
                .run(context -> {
                    ActorSystem system = context.getBean(ActorSystem.class);
                    system.send(system.spawn(new Relay.Start()), new Relay.Break());

                    await().until(() -> output.toString().contains("until this is resolved"));
                    assertThat(output.toString()).doesNotContain("kay.failures.policy=undo");
                });
    }
}
