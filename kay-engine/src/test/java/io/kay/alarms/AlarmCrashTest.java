package io.kay.alarms;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Fate;
import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.alarms.Sleeper.Call;
import io.kay.alarms.Sleeper.InRows;
import io.kay.engine.Engine;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** A real process ends after the handler of an alarm, with commits, or exits in it, with snapshots alone. */
@Timeout(120)
@Slow
@Promise(page = "docs/time.md", value = "Alarms survive a restart, and none fires again after a kill")
class AlarmCrashTest {
    @TempDir private Path directory;
    private final List<String> replayed = new CopyOnWriteArrayList<>();

    /** Each message sets an alarm. */
    private static Engine start(Path directory, boolean commits, List<String> calls, Runnable onAlarm) {
        return Sleeper.builder(InRows.class, (call, self, world) -> {
            calls.add(call + " " + world.now());
            if (call == Call.MESSAGE) {
                self.once().after(Duration.ofMillis(5));
            } else if (call == Call.ONCE) {
                onAlarm.run();
            }
            return Fate.LIVE;
        })
                .snapshots(SnapshotSettings.in(directory.resolve("state")))
                .commits(commits)
                .start();
    }

    static final class Child {
        private Child() {}

        /** Arguments: the directory, and how to end. */
        public static void main(String[] args) {
            List<String> calls = new CopyOnWriteArrayList<>();
            Semaphore fired = new Semaphore(0);
            boolean exits = args[1].equals("exit");
            Engine system = start(Path.of(args[0]), !exits, calls, exits ? () -> System.exit(0) : fired::release);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> system.stop(Duration.ofDays(1))));
            Id<InRows> id = system.spawn(new InRows.Born());
            for (int i = 0; i < 5; i++) {
                system.send(id, new Sleeper.Poke());
                fired.acquireUninterruptibly();
            }
            system.ask(id, new Sleeper.Calls()).join();
            Runtime.getRuntime().halt(0);
        }
    }

    /** Returns the number of calls that the state holds after a restart. */
    private long restartAfter(String end) throws Exception {
        Path output = directory.resolve("output");
        Process child = Jvm.quick("-Xmx256m")
                .main(Child.class, directory.toString(), end)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(child.waitFor()).as("%s", Files.readString(output)).isZero();
        } finally {
            child.destroyForcibly();
        }
        return callsAfterRestart(end.equals("halt"));
    }

    private long callsAfterRestart(boolean commits) {
        try (Engine system = start(directory, commits, replayed, () -> {})) {
            return system.collect(system.all(InRows.class), new Sleeper.Calls(), Collectors.summingLong(n -> n)).join();
        }
    }

    @Test
    void noAlarmFiresAgainAfterAKill() throws Exception {
        assertThat(restartAfter("halt")).isEqualTo(11);
        assertThat(replayed).isEmpty();
    }

    @Test
    void aStoredJournalFiresEachAlarmWhereAndWhenItFired() {
        List<String> calls = KilledJournals.unpack("alarms-halt", directory.resolve("state"));

        assertThat(callsAfterRestart(true)).isEqualTo(11);
        assertThat(replayed).isEqualTo(calls);
    }

    @Test
    void aHandlerThatExitsIsUndoneAndNotCalledAgain() throws Exception {
        assertThat(restartAfter("exit")).isEqualTo(2);
        assertThat(replayed).isEmpty();
    }
}
