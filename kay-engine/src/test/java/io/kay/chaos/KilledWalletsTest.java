package io.kay.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.engine.Engine;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;

/** Real processes are killed under load, and the next one goes on in the same directory. */
@Slow
@Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Promise(page = "docs/commits.md", value = "A kill neither loses nor doubles what commits have acknowledged")
class KilledWalletsTest {

    private static final int KILLS = Effort.count(5, 5);

    @TempDir private Path directory;
    private final List<Fact> facts = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(Seeds.first());

    private Engine start() {
        return WalletProcess.builder(directory.resolve("state"), _ -> {
        }).start();
    }

    @BeforeEach
    void openWallets() {
        try (Engine system = start()) {
            for (int number = 0; number < WalletProcess.WALLETS; number++) {
                system.findOrSpawn(new Wallet.Open(number)).join();
            }
        }
    }

    @Test
    void nothingIsLostDoubledOrContradicted() throws Exception {
        for (int run = 1; run <= KILLS; run++) {
            runAndKill(run, false);
        }
        List<Wallet.Statement> statements = settle();

        assertThat(Oracle.violations(WalletProcess.WALLETS, statements, facts)).isEmpty();
        assertThat(Oracle.routes(statements)).containsExactlyInAnyOrder(Entry.Route.values());
        assertThat(facts.stream().map(Fact::output).distinct()).contains(Output.SEND, Output.SET_TIMER, Output.READ,
                Output.ANSWER, Output.ANSWER_TO_REQUEST, Output.REFUSAL, Output.OFFLOAD);
    }

    @Test
    void withTheGateOpenAcknowledgementsAreLostAndAnswersContradicted() throws Exception {
        runAndKill(1, true);

        assertThat(Oracle.violations(WalletProcess.WALLETS, settle(), facts))
                .anyMatch(violation -> violation.startsWith("SEND:"))
                .anyMatch(violation -> violation.startsWith("ANSWER:"));
    }

    /** In every fourth run the disk stalls before the kill. Only through an open gate do clients then go on. */
    private void runAndKill(int run, boolean gateOpen) throws Exception {
        Process child =
                Jvm.quick("-ea", "-Xmx256m", "-XX:-UsePerfData", "-Xlog:disable", "-Djava.io.tmpdir=" + directory)
                        .main(WalletProcess.class, directory.resolve("state").toString(), String.valueOf(run),
                                String.valueOf(gateOpen))
                        .redirectError(directory.resolve("errors").toFile())
                        .start();
        try (BufferedReader lines = child.inputReader(StandardCharsets.UTF_8)) {
            readFacts(lines, 100 + random.nextInt(800));
            if (run % 4 == 1) {
                stallDisk(child, lines);
                readFacts(lines, gateOpen ? 2_000 : 0);
            }
            assertThat(child.isAlive()).as(this::errors).isTrue();
            child.toHandle().destroyForcibly(); // unlike that of Process, it leaves the output open
            lines.lines().map(Fact::parse).forEach(facts::add);
        } finally {
            child.destroyForcibly().waitFor();
        }
    }

    private void stallDisk(Process child, BufferedReader lines) throws IOException {
        child.getOutputStream().write(0);
        child.getOutputStream().flush();
        for (String line = next(lines); !line.equals(WalletProcess.STALLED); line = next(lines)) {
            facts.add(Fact.parse(line));
        }
    }

    private void readFacts(BufferedReader lines, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            facts.add(Fact.parse(next(lines)));
        }
    }

    private String next(BufferedReader lines) throws IOException {
        return Objects.requireNonNull(lines.readLine(), this::errors);
    }

    private String errors() {
        return "The process has ended by itself: " + contentOf(directory.resolve("errors").toFile());
    }

    /** The last run is simulated, as only then is it certain when nothing is under way any more. */
    private List<Wallet.Statement> settle() {
        Simulation simulation = Simulation.inOrder();
        ClockProbe.skip(simulation, Duration.between(Instant.parse("2026-01-01T00:00:00Z"), Instant.now()));
        Engine system = simulation.drive(WalletProcess.builder(directory.resolve("state"), facts::add)).start();
        try (ActorTestKit kay = new ActorTestKit(system, simulation, "the last run", "this test")) {
            kay.advance(Duration.ofHours(1));
            return Wallet.statements(system);
        }
    }
}
