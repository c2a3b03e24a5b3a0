package io.kay.wallets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import io.kay.ActorSystem;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.wallets.first.Wallet;

/** What the console says when an application with commits has renamed a field, and what its properties do. */
@ExtendWith(OutputCaptureExtension.class)
class RenamedFieldTests {

    private static final String DISCARD = "kay.snapshot.discard-fields=Wallet.balance";

    @TempDir private Path directory;

    @ImportAutoConfiguration(KayAutoConfiguration.class)
    static class Bank {}

    private ConfigurableApplicationContext start(String version, String... more) {
        return new SpringApplicationBuilder(Bank.class).web(WebApplicationType.NONE)
                .properties("kay.packages=io.kay.wallets." + version, "kay.snapshot.directory=" + directory,
                        "kay.commits.enabled=true", "kay.ask.timeout=1m")
                .properties(more)
                .run();
    }

    @BeforeEach
    void openWallets() {
        try (var first = start("first")) {
            first.getBean(ActorSystem.class).findOrSpawn(new Wallet.Open(1)).join();
            first.getBean(ActorSystem.class).findOrSpawn(new Wallet.Open(2)).join();
        }
    }

    @Test
    void theFailureAnalysisGivesBothWaysOut(CapturedOutput output) {
        assertThatThrownBy(() -> start("second")).hasStackTraceContaining("Wallet drops balance");

        assertThat(output.getAll()).containsIgnoringNewLines("""
                Description:

                This version would drop stored values and also adds fields, as a rename does. The start is refused, \
                and the stored state is unchanged:
                  Wallet drops balance (2 values) and adds credit

                Action:

                If a field was renamed, annotate its new getter or record component with the old name, as in \
                @Formerly("balance"). If its values may be lost, name it in kay.snapshot.discard-fields (builder: \
                discardFields). For all of them: kay.snapshot.discard-fields=Wallet.balance
                """);
    }

    @Test
    @Slow
    void theNamedFieldIsDroppedWithAWarningAndAnIdleSystemDeletesTheCopyInItsTime(CapturedOutput output) {
        Path copies = directory.resolve("before-upgrade");
        try (var _ = start("second", DISCARD, "kay.snapshot.keep-before-upgrade=1s")) {
            assertThat(output.getAll().lines().filter(line -> line.contains("WARN")))
                    .anyMatch(line -> line.endsWith("Wallet.balance: 2 values dropped"))
                    .anyMatch(line -> line.contains("is kept for 1s (kay.snapshot.keep-before-upgrade) in " + copies))
                    .noneMatch(line -> line.contains("not a property"));
            await().atMost(Duration.ofMinutes(1)).until(() -> !Files.exists(copies));
        }
    }

    @Test
    @Slow
    void aChoiceForAMigrationReachesTheEngine() {
        assertThatThrownBy(() -> start("first", "kay.snapshot.rerun-migrations=Wallet.open:all,Wallet.fill:some"))
                .hasStackTraceContaining("rerunMigrations) contains 'Wallet.fill:some'");
    }

    @Test
    void aTimeWithoutAUnitIsRefused(CapturedOutput output) {
        assertThatThrownBy(() -> start("second", DISCARD, "kay.snapshot.keep-before-upgrade=30"))
                .hasStackTraceContaining("kay.snapshot.keep-before-upgrade");

        assertThat(output).contains("APPLICATION FAILED TO START", "such as 7d, or 0 to keep no copy");
    }
}
