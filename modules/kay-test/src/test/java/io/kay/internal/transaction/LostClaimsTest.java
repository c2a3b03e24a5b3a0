package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Id;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.plain.Calls;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.Simulation;
import io.kay.transaction.Unique;

/** The last of three domains is given up at a bad moment, with the claims that live there. */
@Slow
class LostClaimsTest {

    private static final int LOST = 2;
    private static final List<String> BADGES = IntStream.range(0, 40).mapToObj(number -> "badge " + number).toList();

    @ActorType
    public static class Keeper {

        private World world;
        @Key private int number;
        @Unique private @Nullable String badge;
        private int visits;

        public void wear(String badge) { this.badge = badge; }

        public void visit(int other) { world.of(Keeper.class, other).receive(); }

        public void receive() { visits++; }

        public void hire(int other, String badge) { world.of(Keeper.class, other).wear(badge); }
    }

    private final Simulation simulation = Simulation.seeded(1);
    @AutoClose private final CrashingDomains domains = new CrashingDomains(simulation, 3,
            builder -> builder.actorType(Keeper.class).partitions(1).failurePolicy(FailurePolicy.UNDO));
    private int unusedKey;

    LostClaimsTest() throws IOException {}

    private Engine system(int domain) {
        return domains.all().get(domain).engine();
    }

    private Actors<Keeper> keepers(int domain) {
        return system(domain).actors(Keeper.class);
    }

    private int keeperIn(int domain) {
        int key;
        do {
            key = unusedKey++;
        } while (Id.domain(system(0).findOrSpawn(Calls.birth(Keeper.class, key)).join().bits()) != domain);
        return key;
    }

    private void pass(Duration duration) {
        long end = simulation.time() + duration.toNanos();
        while (simulation.step() || simulation.moveToTimer(end)) {
            assertThat(simulation.steps()).isLessThan(5_000_000);
        }
    }

    private void tellOfTheLoss(int domain) {
        system(domain).endpoint().shareKeys(List.of(List.of(0, 1)), List.of(LOST));
        system(domain).endpoint().remove(LOST);
    }

    private List<CompletableFuture<Void>> wear(int domain, List<Integer> keys) {
        return IntStream.range(0, keys.size()).mapToObj(i -> {
            String badge = BADGES.get(i);
            return keepers(domain).run(keys.get(i), keeper -> keeper.wear(badge));
        }).toList();
    }

    private List<Integer> keepersIn(int domain) {
        return BADGES.stream().map(_ -> keeperIn(domain)).toList();
    }

    private static void assertTaken(List<CompletableFuture<Void>> thefts) {
        assertThat(thefts).allMatch(CompletableFuture::isCompletedExceptionally)
                .allSatisfy(theft -> assertThat(theft.exceptionNow()).hasMessageContaining("is taken"));
    }

    /** The first domain forwards the calls of the second to the lost one, until it opens their claims itself. */
    @Test
    void aDomainThatHearsOfTheLossLateTakesNoValueTwice() {
        List<List<Integer>> grown = List.of(List.of(0), List.of(1), List.of(LOST));
        domains.all().forEach(domain -> domain.engine().endpoint().shareKeys(grown));
        List<Integer> thieves = keepersIn(1);
        List<CompletableFuture<Void>> first = wear(1, keepersIn(1));
        pass(Duration.ofSeconds(1));
        first.forEach(CompletableFuture::join);

        domains.all().get(LOST).crash();
        system(0).endpoint().shareKeys(grown.subList(0, LOST), List.of(LOST));
        List<CompletableFuture<Void>> thefts = wear(1, thieves);
        pass(Duration.ofMillis(200));
        system(1).endpoint().shareKeys(grown.subList(0, LOST), List.of(LOST));
        pass(Duration.ofSeconds(3));

        assertTaken(thefts);
    }

    /** The second domain decides the births, and is away before the first has heard of that. */
    @Test
    void anOwnerWhoseBirthIsInstalledAfterTheLossClaimsItsValueAgain() {
        List<Integer> employers = keepersIn(1);
        List<Integer> thieves = keepersIn(0);
        keepers(1).of(employers.getFirst()).wear("puts the rule in force");
        CrashingDomains.Domain deciding = domains.all().get(1);
        deciding.stallCommits();
        for (int i = 0; i < BADGES.size(); i++) {
            int hired = unusedKey + i;
            String badge = BADGES.get(i);
            var _ = keepers(1).run(employers.get(i), keeper -> keeper.hire(hired, badge));
        }
        pass(Duration.ofMillis(200));
        simulation.network().cut(0, 1);
        deciding.commitOnce();
        deciding.crash();
        domains.all().get(LOST).crash();
        tellOfTheLoss(0);
        pass(Duration.ofSeconds(1));

        simulation.network().heal();
        deciding.resume(1);
        tellOfTheLoss(0);
        tellOfTheLoss(1);
        pass(Duration.ofSeconds(30));
        List<Integer> born = IntStream.range(0, BADGES.size())
                .filter(i -> keepers(0).find(unusedKey + i).join().isPresent())
                .boxed()
                .toList();
        List<CompletableFuture<Void>> thefts = wear(0, thieves);
        pass(Duration.ofSeconds(3));

        assertThat(born).isNotEmpty();
        assertTaken(born.stream().map(thefts::get).toList());
    }

    @Test
    void anOwnerThatTheLostDomainHasLockedClaimsItsValueAgain() {
        List<Integer> owners = keepersIn(0);
        List<Integer> thieves = keepersIn(1);
        int visitor = keeperIn(LOST);
        int host = owners.getFirst();
        List<CompletableFuture<Void>> first = wear(0, owners);
        pass(Duration.ofSeconds(1));
        first.forEach(CompletableFuture::join);
        domains.all().get(LOST).stallCommits();
        var _ = keepers(LOST).run(visitor, keeper -> keeper.visit(host));
        pass(Duration.ofMillis(100));
        assertThat(system(0).domainTransactions().getFirst().locked()).isOne();

        domains.all().get(LOST).crash();
        tellOfTheLoss(0);
        tellOfTheLoss(1);
        List<CompletableFuture<Void>> thefts = wear(1, thieves);
        pass(Duration.ofSeconds(3));

        assertTaken(thefts);
    }
}
