package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Effort;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/**
 * Machines that are killed while threads of all of them write into ledgers of all of them. They commit to the disk
 * before they confirm, so each entry whose {@code send} has returned is in its ledger once, whichever machine has failed.
 */
@Slow
class KilledWritersIT {

    private static final int ROUNDS = Effort.count(1, 1);
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    /** A machine that is never killed, so that one can see what it needs after many rounds. */
    private static final String SURVIVOR = System.getProperty("kay.cluster.survivor", "");
    private static final long SEED = Seeds.first();

    @TempDir private Path directory;

    private final Map<String, MemberProcess> machines = new HashMap<>();
    private final Map<String, String> ledgers = new HashMap<>();

    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS) // for many rounds; each wait has a limit of its own
    void whatWasAcknowledgedIsHandledOnceWhoeverIsKilled() throws IOException {
        Random random = new Random(SEED);
        List<String> mortal = MemberProcesses.VOTERS.stream().filter(name -> !name.equals(SURVIVOR)).toList();
        try (MemberProcesses processes = new MemberProcesses(directory)) {
            start(processes, MemberProcesses.VOTERS);
            for (String from : MemberProcesses.VOTERS) {
                for (String to : MemberProcesses.VOTERS) {
                    ledgers.put(from + to, machines.get(to).tell("open"));
                }
            }
            MemberProcesses.VOTERS.forEach(this::write);

            for (int round = 1; round <= ROUNDS; round++) {
                MemberProcesses.VOTERS.forEach(this::awaitEntries);
                List<String> victims = mortal.size() == MemberProcesses.VOTERS.size() && random.nextInt(5) == 0 ? mortal
                        : List.of(mortal.get(random.nextInt(mortal.size())));
                victims.forEach(victim -> machines.get(victim).kill());
                MemberProcesses.VOTERS.stream().filter(name -> !victims.contains(name)).forEach(this::awaitEntries);
                start(processes, victims);
                check("round " + round + ", killed " + victims);
                victims.forEach(this::write);
                MemberProcesses.VOTERS.forEach(name -> System.out.println(
                        name + " needs MiB of heap, threads, descriptors: " + machines.get(name).tell("needs")));
            }

            MemberProcesses.VOTERS.forEach(name -> machines.get(name).tell("end"));
            check("the end");
        }
    }

    private void start(MemberProcesses processes, List<String> names) throws IOException {
        for (String name : names) {
            machines.put(name, processes.startLedgers(name));
        }
        names.forEach(name -> machines.get(name).awaitLine("JOINED"));
    }

    /** Lets a machine write into its ledgers, from where each of them ends. */
    private void write(String from) {
        for (String to : MemberProcesses.VOTERS) {
            machines.get(from).tell("write " + ledgers.get(from + to) + " " + file(from + to));
        }
    }

    private Path file(String ledger) {
        return directory.resolve("acknowledged-" + ledger);
    }

    private long acknowledged(String ledger) {
        try (DataInputStream file = new DataInputStream(Files.newInputStream(file(ledger)))) {
            return file.readLong();
        } catch (IOException e) {
            return 0; // none yet
        }
    }

    /** Waits until a machine has written into the ledgers of all machines, also of those that have failed. */
    private void awaitEntries(String from) {
        Map<String, Long> before = new HashMap<>();
        MemberProcesses.VOTERS.forEach(to -> before.put(from + to, acknowledged(from + to)));
        await().atMost(PATIENCE)
                .until(() -> before.entrySet().stream().allMatch(e -> acknowledged(e.getKey()) > e.getValue() + 50));
    }

    /** Each ledger gets all acknowledged entries. One that was just written may still wait in its inbox. */
    private void check(String when) {
        ledgers.forEach((ledger, id) -> {
            long acknowledged = acknowledged(ledger);
            List<Long> content = await().atMost(PATIENCE).until(() -> read(id), now -> now.getFirst() >= acknowledged);
            System.out.println("At " + when + ": ledger " + ledger + ", acknowledged " + acknowledged
                    + "; last, missed, repeated " + content);
            assertThat(content.subList(1, 3)).as("missed and repeated by %s", ledger).containsExactly(0L, 0L);
        });
    }

    private List<Long> read(String ledger) {
        return Stream.of(machines.get("a").tell("read " + ledger).split(" ")).map(Long::valueOf).toList();
    }
}
