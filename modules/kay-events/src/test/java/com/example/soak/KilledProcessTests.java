package com.example.soak;

import static io.kay.fixtures.Pod.EVENTUALLY;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import org.h2.tools.Server;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** One process with its state in a directory. The application's database is served by this test, so it outlives each kill. */
@Slow
@Promise(page = "docs/events.md", value = "Events and tasks take effect once across a restart")
class KilledProcessTests {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private final SingleConnectionDataSource database =
            new SingleConnectionDataSource("jdbc:h2:mem:killed", "sa", "", true);
    @AutoClose("stop") private Server server;
    @AutoClose private Witness witness;
    @AutoClose private Trade trade;
    @AutoClose private final Pods pods = new Pods(this::start);

    @Test
    void eventsTasksAndTransactionsTakeEffectOnce() throws Exception {
        server = Server.createTcpServer("-tcpPort", Integer.toString(FreePorts.two())).start();
        witness = new Witness();
        trade = new Trade(pods, new JdbcTemplate(database), witness);
        pods.add(1);
        trade.start();
        trade.awaitProgress();

        for (Step step : List.of(Step.WRITTEN, Step.COMMITTED)) {
            List<Witness.Call> cut = List.of(witness.hold(step, _ -> true), witness.hold(Step.MAILED, _ -> true),
                    witness.hold(Step.CHARGED, _ -> true));
            pods.kill(pods.serving().getFirst());
            witness.release();
            pods.add(1);
            cut.stream()
                    .filter(call -> call.step().comesAgain())
                    .forEach(
                            call -> EVENTUALLY.alias("the repetition of " + call).until(() -> witness.cameAgain(call)));
            trade.awaitProgress();
        }

        trade.finish();
        trade.assertEachTookEffectOnce();
    }

    private Pod start(String name) throws IOException {
        return SoakApplication.start(folder, name, "database",
                List.of("--soak.witness=" + witness.url(), "--kay.snapshot.directory=" + folder.resolve("state"),
                        "--spring.datasource.url=jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/mem:killed",
                        "--spring.datasource.username=sa"));
    }
}
