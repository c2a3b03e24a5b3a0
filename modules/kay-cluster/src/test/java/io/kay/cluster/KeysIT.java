package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;

/** Machines that spawn the same instances by key, while one joins, one leaves and one is killed. */
@Slow
class KeysIT {

    private static final int FIRST = 2000;
    private static final int ALL = 5000;

    @Test
    void aKeyBelongsToOneInstanceOfAllMachines(@TempDir Path directory) throws IOException, InterruptedException {
        try (Bank bank = new Bank(directory)) {
            String first = enter(bank, FIRST, "a", "b", "c");
            assertThat(first).as("customers by domain").matches(".* \\{0=[4-8]\\d\\d, 1=[4-8]\\d\\d, 2=[4-8]\\d\\d}");

            bank.start(List.of("d"));
            String all = enter(bank, ALL, "a", "b", "c", "d");
            assertThat(all).as("customers by domain").contains(", 3=");
            assertThat(enter(bank, FIRST, "d")).isEqualTo(first);

            bank.stop("b");
            assertThat(enter(bank, ALL, "a", "c", "d")).isEqualTo(all);
            bank.tell("c", "snapshot");
            bank.machine("c").kill();
            bank.start(List.of("c"));
            assertThat(enter(bank, ALL, "a", "c", "d")).isEqualTo(all);
            assertThat(bank.tell("a", "customers")).isEqualTo(ALL + " names of " + ALL);
        }
    }

    /** Lets the same customers enter through several machines at once. Returns who they are, as each machine sees it. */
    private static String enter(Bank bank, int customers, String... machines) {
        List<CompletableFuture<String>> seen = List.of(machines)
                .stream()
                .map(machine -> CompletableFuture.supplyAsync(() -> bank.tell(machine, "enter " + customers)))
                .toList();
        List<String> answers = seen.stream().map(CompletableFuture::join).distinct().toList();
        assertThat(answers).hasSize(1);
        return answers.getFirst();
    }
}
