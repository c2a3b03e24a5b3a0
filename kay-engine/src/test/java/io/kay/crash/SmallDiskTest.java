package io.kay.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.commits.CommitException;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.CrashImage;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.SmallDisk;

/** A system whose commits have the disk to themselves, and fill it. */
@Slow
class SmallDiskTest {

    private static final int KIBIBYTES = 3 << 10;

    @TempDir Path root;

    private static Engine start(Path directory) {
        return new ActorSystemBuilder().workers(2)
                .partitions(2)
                .chunkBytes(4096)
                .actorType(Account.class)
                .actorType(Loan.class)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .commits(true)
                .commitTimeout(Duration.ofSeconds(2))
                .start();
    }

    private static String expected(Id<Account> account, List<Long> notes) {
        return account + " 0 =" + notes.stream().map(Object::toString).collect(Collectors.joining(",")) + " =";
    }

    private static String tell(Engine system, Id<Account> account) {
        return system.collect(system.all(Account.class), new Account.Tell(), Collectors.joining("|")).join();
    }

    /** The disk is filled by another file, so that the next commit fails whatever room the log has set aside. */
    @Test
    void aFullDiskRefusesMessagesAndLosesNoneThatWasAcknowledged() throws Exception {
        List<Long> taken = new ArrayList<>();
        try (SmallDisk disk = SmallDisk.mount(Files.createDirectory(root.resolve("disk")), KIBIBYTES);
                Engine system = start(disk.path().resolve("state"))) {
            Id<Account> account = system.spawn(new Account.Open(0, 0));
            Path other = disk.path().resolve("other");
            assertThatThrownBy(() -> Files.write(other, new byte[KIBIBYTES << 10])).isInstanceOf(IOException.class);

            assertThatThrownBy(() -> {
                for (long number = 1;; number++) {
                    system.send(account, new Account.Note(number));
                    taken.add(number);
                }
            }).isInstanceOf(CommitException.class);

            CrashImage.copy(disk.path().resolve("state"), root.resolve("killed"));
            try (Engine next = start(root.resolve("killed"))) {
                assertThat(tell(next, account)).isEqualTo(expected(account, taken));
            }
            Files.delete(other);
            taken.add(taken.size() + 1L); // it was sent, though not acknowledged
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(tell(system, account)).isEqualTo(expected(account, taken)));
        }
    }
}
