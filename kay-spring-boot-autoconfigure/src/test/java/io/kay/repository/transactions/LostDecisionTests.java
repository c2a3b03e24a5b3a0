package io.kay.repository.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.Simulation;
import io.kay.transaction.Transactions;

/** Queries while a participant lacks the decision of a transaction. */
@Promise(page = "docs/reference/isolation.md", value = "A query that could miss an answered transaction waits or fails")
class LostDecisionTests {

    private final Simulation simulation = Simulation.inOrder();

    @ActorType
    static class Lamp {
        private World world;
        @Key private long number;
        private boolean lit;

        public void turn(boolean on) {
            lit = on;
        }

        public Fate remove() {
            return Fate.DIE;
        }

        public void light(long old, long unborn) {
            world.of(Lamp.class, old).turn(true);
            world.of(Lamp.class, unborn).turn(true);
        }
    }

    @Test
    void onlyQueriesThatCouldMissAnAnsweredTransactionWaitOrFail() throws IOException {
        try (var domains = twoDomains()) {
            CrashingDomains.Domain coordinator = domains.all().getFirst();
            CrashingDomains.Domain participant = domains.all().getLast();
            Actors<Lamp> lamps = coordinator.engine().actors(Lamp.class);
            List<Long> near = keysOf(coordinator);
            List<Long> far = keysOf(participant);
            lamps.of(near.getFirst()).turn(false);
            lamps.of(far.get(0)).turn(false);
            lamps.of(far.get(2)).turn(true);
            advance(1);
            coordinator.stallCommits();
            CompletableFuture<?> answer = lamps.run(near.getFirst(), lamp -> lamp.light(far.get(0), far.get(1)));
            advance(0);
            participant.crash();
            coordinator.commitOnce();
            advance(0);
            assertThat(answer).isCompleted();
            coordinator.crash();
            participant.resume(1);

            Actors<Lamp> resumed = participant.engine().actors(Lamp.class);
            Query<Lamp> lit = Query.from(resumed).in(Id.HERE).where(Condition.of("lit", Operator.IN, true));
            var scan = lit.count();
            var changed = lit.withKeys(far.subList(0, 1)).count();
            var born = resumed.find(far.get(1));
            var other = lit.withKeys(far.subList(2, 3)).count();
            var idOfOther = resumed.find(far.get(2));
            var impatient = lit.within(Duration.ofSeconds(2)).count();
            advance(3);

            assertThat(List.<Future<?>>of(scan, changed, born)).noneMatch(Future::isDone);
            assertThat(other).isCompletedWithValue(1L);
            assertThat(idOfOther.resultNow()).isPresent();
            assertThat(impatient.exceptionNow()).isInstanceOf(InspectionException.class)
                    .hasMessageContaining("has not told the decision");

            coordinator.resume(0);
            advance(3);

            assertThat(scan).isCompletedWithValue(3L);
            assertThat(changed).isCompletedWithValue(1L);
            assertThat(born.resultNow()).isPresent();
        }
    }

    /** The simulation fails a wait that nothing can end, which leaves the transaction where it is. */
    @Test
    void aGuardThatIsOnlyReadLastsUntilTheDecisionAlsoThroughACrash() throws IOException {
        try (var domains = twoDomains()) {
            CrashingDomains.Domain coordinator = domains.all().getFirst();
            CrashingDomains.Domain participant = domains.all().getLast();
            long near = keysOf(coordinator).getFirst();
            long guard = keysOf(participant).getFirst();
            Actors<Lamp> lamps = coordinator.engine().actors(Lamp.class);
            lamps.of(guard).turn(false);
            advance(1);

            assertThatThrownBy(() -> Transactions.of(coordinator.engine()).run(() -> {
                lamps.of(near).turn(true);
                assertThat(countGuarded(coordinator, guard)).isZero();
                coordinator.stallCommits();
            })).hasMessageContaining("Still waiting for a transaction");
            CompletableFuture<?> next = participant.engine().actors(Lamp.class).run(guard, lamp -> lamp.turn(false));
            advance(1);
            assertThat(next).isNotDone();

            participant.crash();
            participant.resume(1);
            Supplier<Long> rival =
                    () -> Transactions.of(participant.engine()).get(() -> countGuarded(participant, guard));
            assertThatThrownBy(rival::get).hasMessageContaining("Still waiting for a transaction");

            coordinator.crash();
            coordinator.resume(0);
            advance(3);
            assertThat(rival.get()).isOne();
        }
    }

    private static long countGuarded(CrashingDomains.Domain domain, long guard) {
        Query<Lamp> all = Query.from(domain.engine().actors(Lamp.class));
        assertThat(all.withKeys(List.of(guard)).count().join()).isOne();
        return all.in(Id.HERE).mayBeStale(Duration.ofSeconds(1)).count().join();
    }

    private CrashingDomains twoDomains() throws IOException {
        return new CrashingDomains(simulation, 2,
                builder -> builder.actorType(Lamp.class).partitions(1).failurePolicy(FailurePolicy.UNDO));
    }

    /** Keys without instances that belong to a domain. */
    private static List<Long> keysOf(CrashingDomains.Domain domain) {
        Actors<Lamp> lamps = domain.engine().actors(Lamp.class);
        List<Long> all = IntStream.range(0, 16).asLongStream().boxed().toList();
        all.forEach(key -> lamps.of(key).turn(false));
        List<Long> own = all.stream()
                .filter(key -> Query.from(lamps).in(Id.HERE).withKeys(List.of(key)).count().join() == 1)
                .toList();
        all.forEach(key -> assertThat(lamps.of(key).remove()).isEqualTo(Fate.DIE));
        return own;
    }

    private void advance(int seconds) {
        long until = simulation.time() + Duration.ofSeconds(seconds).toNanos();
        while (simulation.step() || (seconds > 0 && simulation.moveToTimer(until))) {
            // The condition does the work.
        }
    }
}
