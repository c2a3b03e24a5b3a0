package io.kay.town;

import java.nio.file.Path;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

/** The instances live on a machine that has joined later, so their keys lead to the other one first. */
@Slow
@Timeout(300)
class DiagnosisOnTwoMachinesTests extends DiagnosisCases {

    @BeforeAll
    void start(@TempDir Path data) {
        int seed = FreePorts.two();
        asked = start(data, "west", seed, seed);
        home = start(data, "east", FreePorts.two(), seed);
    }

    private static Town start(Path data, String machine, int port, int seed) {
        return StuckShop.start(data.resolve("snapshots"), "kay.cluster.enabled=true", "kay.cluster.machine=" + machine,
                "kay.cluster.voters=west", "kay.cluster.host=127.0.0.1", "kay.cluster.port=" + port,
                "kay.cluster.join-timeout=3m", "kay.cluster.discovery.seeds=127.0.0.1:" + (seed + 1),
                "kay.cluster.directory=" + data.resolve(machine), "kay.cluster.failover=true",
                "kay.cluster.detection=60s");
    }

    @AfterAll
    void stop() {
        home.close();
        asked.close();
    }
}
