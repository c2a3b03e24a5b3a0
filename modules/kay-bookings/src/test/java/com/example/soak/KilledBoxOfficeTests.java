package com.example.soak;

import static io.kay.bookings.Booking.State.DECLINED;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.OneAtATime;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Slow;

/** One process with its state in a directory. It is killed inside a {@code confirm}. */
@Slow
@ExtendWith(OneAtATime.class)
class KilledBoxOfficeTests {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;
    @AutoClose private final Pods pods = new Pods(
            name -> new Pod(folder, name, BoxOffice.class,
                    List.of("--kay.snapshot.directory=" + folder.resolve("state"))));
    @AutoClose private final Clients clients = new Clients(pods);

    @Test
    void bookingsStayWholeAndTheIndexComplete() throws Exception {
        Sales sales = new Sales(clients);
        Registry registry = new Registry(clients);
        pods.add(1);
        registry.start();
        sales.start();
        sales.awaitProgress(10);

        pods.get(Boolean.class, "catch/" + Step.CONFIRM);
        pods.kill(pods.serving().getFirst());
        pods.add(1);
        sales.awaitProgress(10);

        clients.finish();
        registry.assertTheIndexHasAllResidents();
        Audit audit = sales.audit();
        audit.assertAllOrNone();
        assertThat(List.of(audit.takenOver(_ -> true), audit.count(DECLINED, _ -> true), clients.repeated()))
                .as("Bookings that the kill has cut, declined ones, and repeated requests")
                .doesNotContain(0L);
    }
}
