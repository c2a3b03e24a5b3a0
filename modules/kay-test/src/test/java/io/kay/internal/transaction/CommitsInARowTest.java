package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Actors;
import io.kay.Id;
import io.kay.failure.FailurePolicy;
import io.kay.plain.Calls;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.Simulation;

/** Counts the commits that askers wait for, if all domains commit together and only when nothing else is left to do. */
class CommitsInARowTest {

    private final Simulation simulation = Simulation.inOrder();
    @AutoClose private final CrashingDomains domains = new CrashingDomains(simulation, 2,
            builder -> builder.actorType(Purse.class).failurePolicy(FailurePolicy.UNDO));
    private final List<List<String>> owners = List.of(new ArrayList<>(), new ArrayList<>());

    CommitsInARowTest() throws IOException {
        for (int i = 0; owners.stream().anyMatch(some -> some.size() <= 50); i++) {
            owners.get(Id.domain(purses(0).findOrSpawn(Calls.birth(Purse.class, "p" + i)).join().bits())).add("p" + i);
        }
        domains.all().forEach(CrashingDomains.Domain::stallCommits);
    }

    private Actors<Purse> purses(int domain) {
        return domains.all().get(domain).engine().actors(Purse.class);
    }

    private CompletableFuture<?> give(int domain, int from, List<String> to) {
        return purses(domain).run(owners.get(domain).get(from), purse -> purse.giveEach(to));
    }

    private int commitsUntil(Stream<CompletableFuture<?>> asked) {
        CompletableFuture<Void> all = CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new));
        for (int commits = 0; commits < 1000; commits++) {
            while (simulation.step()) {
                assertThat(all).isNotCompletedExceptionally();
            }
            if (all.isDone()) {
                return commits;
            }
            domains.all().forEach(CrashingDomains.Domain::commitOnce);
        }
        throw new AssertionError("No answer");
    }

    @Test
    void oneCallOrTwoAcrossDomains() {
        assertThat(commitsUntil(Stream.of(give(0, 0, owners.get(1).subList(0, 1))))).isEqualTo(2);
        assertThat(commitsUntil(Stream.of(give(0, 0, owners.get(1).subList(0, 2))))).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "5, 11", "50, 100"})
    void fiftyCallersOfOneInstance(int fromAnotherDomain, int atMost) {
        List<String> busy = List.of(owners.get(0).get(50));

        assertThat(commitsUntil(
                IntStream.range(0, 50).mapToObj(caller -> give(caller < fromAnotherDomain ? 1 : 0, caller, busy))))
                .isBetween(1, atMost);
    }

    @Test
    void fiftyTransactionsOfOneRootAcrossDomains() {
        assertThat(commitsUntil(owners.get(1).stream().limit(50).map(to -> give(0, 0, List.of(to))))).isEqualTo(51);
    }
}
