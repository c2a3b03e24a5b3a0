package com.example.overload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import org.h2.tools.Server;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import io.kay.fixtures.Effort;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** The database refuses one event of one box in a hundred. This test serves it, so it outlives each kill. */
@Slow
@Promise(page = "docs/events.md", value = "A bad event holds up only its instance")
class BadEventTests {

    private static final int BAD = 7;
    private static final int ROUNDS = 5;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private final SingleConnectionDataSource database =
            new SingleConnectionDataSource("jdbc:h2:mem:notes", "sa", "", true);
    @AutoClose("stop") private Server server;
    private final JdbcTemplate jdbc = new JdbcTemplate(database);

    @Test
    void theOthersGoOnAndAfterTheFixEachEventIsThereOnceAndInOrder() throws Exception {
        server = Server.createTcpServer("-tcpPort", Integer.toString(FreePorts.two())).start();
        jdbc.execute("create table note (n bigint generated always as identity, box integer, version integer,"
                + " constraint bug check (box <> " + BAD + " or version <> 3))");
        int versions = 0;
        try (Pods pods = new Pods(name -> new Pod(folder, name, Warehouse.class,
                List.of("--kay.snapshot.directory=" + folder.resolve("state"),
                        "--spring.datasource.url=jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/mem:notes",
                        "--spring.datasource.username=sa")))) {
            pods.add(1);
            for (int kills = Effort.count(2, 2); kills > 0; kills--) {
                versions += noteAndKill(pods);
                awaitRows(99 * versions + 2);
                assertThat(versionsOf(BAD)).containsExactly(1, 2);
            }

            jdbc.execute("alter table note drop constraint bug");
            pods.get(Boolean.class, "retry");
            versions += noteAndKill(pods);
            awaitRows(100 * versions);
        }
        for (int box = 0; box < 100; box++) {
            assertThat(versionsOf(box)).isEqualTo(IntStream.rangeClosed(1, versions).boxed().toList());
        }
    }

    private static int noteAndKill(Pods pods) throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            pods.call(Boolean.class, "note", Pod.PATIENCE);
        }
        pods.kill(pods.serving().getFirst());
        pods.add(1);
        return ROUNDS;
    }

    private void awaitRows(int rows) {
        Pod.EVENTUALLY.until(() -> jdbc.queryForObject("select count(*) from note", Integer.class),
                found -> found >= rows);
    }

    private List<Integer> versionsOf(int box) {
        return jdbc.queryForList("select version from note where box = ? order by n", Integer.class, box);
    }
}
