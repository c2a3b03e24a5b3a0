package io.kay.internal.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import io.kay.ActorSystemStoppedException;
import io.kay.Actors;
import io.kay.DomainLostException;
import io.kay.commits.CommitException;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.guard.UserCode;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.CrashingDomains.Domain;
import io.kay.simulation.LossyCalls;
import io.kay.simulation.Simulation;

/**
 * One seeded run of steps on up to three domains with commits, beside endless other traffic, and through crashes, moves
 * and lost calls. No handler of a step may run after its end, no newborn may get its broadcast, and no crash may undo it.
 * Without faults, each step must end, and tell how many of its handlers have thrown.
 */
final class SeededSteps implements Cell.Witness, AutoCloseable {

    private static final int EVENTS = 16;
    private static final int MOST_PAUSES = 600;

    /** The kinds of work and of trouble that the run has come across. */
    private final Set<String> seen = new TreeSet<>();
    private final SplittableRandom random;
    private final Simulation simulation;
    private final CrashingDomains domains;
    private final LossyCalls calls;
    private final boolean calm;

    private final List<CompletableFuture<Void>> steps = new ArrayList<>();
    /** The steps that were not cut short, and those of them without a failed handler. */
    private final Set<Integer> ended = new HashSet<>();
    private final Set<Integer> succeeded = new HashSet<>();
    private final Map<Integer, Integer> thrownByStep = new HashMap<>();
    private final Set<Integer> reachedNewborns = new HashSet<>();
    private final List<String> violations = new ArrayList<>();
    private boolean chatting;

    private SeededSteps(long seed) throws IOException {
        random = new SplittableRandom(seed);
        simulation = Simulation.seeded(seed);
        calm = seed % 2 == 0;
        chatting = seed % 4 < 2;
        domains = new CrashingDomains(simulation, 1 + (int) Math.floorMod(seed, 3L),
                builder -> new OneBean(this).addTo(builder, Cell.class, Cell.Spore.class)
                        .failurePolicy(FailurePolicy.UNDO));
        calls = new LossyCalls(simulation);
        domains.all().forEach(domain -> calls.connect(domain.engine()));
        if (seed % 4 == 3) { // then a step repeats a call that is lost
            calls.nameMachines();
        }
        calls.holdBack(chatting ? 0 : 0.3);
        simulation.faults().delay(0.1).reorder(0.1);
    }

    static Set<String> run(long seed) throws IOException {
        try (SeededSteps run = new SeededSteps(seed)) {
            run.begin();
            for (int i = 0; i < EVENTS; i++) {
                run.act();
            }
            run.settle();
            run.audit();
            return run.seen;
        }
    }

    @Override
    public void handles(int step, String what) {
        seen.add(what);
        if (ended.contains(step)) {
            violations.add("A " + what + " of step " + step + " is handled after its end");
        }
    }

    @Override
    public boolean letsFail(int step, long seed) {
        boolean fails = step % 4 == 3 && seed % 3 == 0;
        if (fails) {
            thrownByStep.merge(step, 1, Integer::sum);
        }
        return fails;
    }

    @Override
    public void reachesNewborn(int step) {
        reachedNewborns.add(step);
    }

    @Override
    public boolean keepsChatting() {
        return chatting;
    }

    /** The first step comes from the domain that has sent the births, and must not overtake them. */
    private void begin() {
        Engine first = domains.all().getFirst().engine();
        if (domains.all().size() > 1) {
            simulation.network().cut(0, 1);
        }
        first.together(() -> {
            for (int number = 0; number < Cell.FOUNDERS; number++) {
                first.actors(Cell.class).send(number, Cell::ticks);
            }
            first.actors(Cell.class).send(0, Cell::chat);
            step(first);
        });
        var _ = advance(300);
        simulation.network().heal();
        awaitSteps();
        calls.lose(calm ? 0 : 0.005);
    }

    private void act() {
        int number = random.nextInt(domains.all().size());
        Domain domain = domains.all().get(number);
        int choice = random.nextInt(calm ? 15 : 0, 100);
        if (!domain.isUp()) {
            resume(number);
        } else if (choice < 10) {
            crash(number);
        } else if (choice < 15) {
            seen.add("move");
            boolean before = chatting;
            chatting = false; // a stop handles all messages first
            domain.stop();
            chatting = before;
            disconnect(number);
        } else if (choice < 20) {
            var _ = domain.engine().snapshot();
        } else if (choice < 50) {
            resumeAll();
            awaitSteps();
            if (!calm && random.nextBoolean()) {
                crash(number); // just after a success
            }
        } else {
            resumeAll();
            step(domain.engine());
        }
        advance(random.nextInt(300));
    }

    private void step(Engine system) {
        int step = steps.size();
        long seed = random.nextLong();
        CompletableFuture<Void> future = system.actors(Cell.class).step(cell -> cell.tick(step, seed));
        steps.add(future);
        UserCode.whenDone(future, (_, failure) -> {
            int thrown = thrownByStep.getOrDefault(step, 0);
            if (failure == null && thrown == 0) {
                ended.add(step);
                succeeded.add(step);
            } else if (failure instanceof HandlerFailedException
                    && failure.getMessage().contains(" with " + thrown + " failure")) {
                ended.add(step);
                seen.add("failed handler");
            } else if (!calm && (failure instanceof DomainLostException || failure instanceof CommitException
                    || failure instanceof ActorSystemStoppedException)) {
                seen.add("failure");
            } else {
                violations.add("Step " + step + ", in which " + thrown + " handlers have thrown, ends with " + failure);
            }
        });
    }

    private void crash(int number) {
        seen.add("crash");
        disconnect(number);
        domains.all().get(number).crash();
    }

    private void disconnect(int number) {
        calls.disconnect(number);
        calls.failOwed(number);
    }

    private void resume(int number) {
        Domain domain = domains.all().get(number);
        domain.resume(random.nextInt(domains.all().size()));
        calls.connect(domain.engine());
    }

    private void resumeAll() {
        for (int number = 0; number < domains.all().size(); number++) {
            if (!domains.all().get(number).isUp()) {
                resume(number);
            }
        }
    }

    /** Returns whether nothing was left to do, or a step has ended. */
    private boolean advance(int moves) {
        int before = ended.size();
        for (int i = 0; i < moves && ended.size() == before; i++) {
            if (!simulation.step()) {
                return true;
            }
        }
        assertThat(violations).isEmpty();
        return false;
    }

    /** The other traffic never rests, so the clock moves while there is still work. */
    private void awaitSteps() {
        for (int pauses = 0; !steps.stream().allMatch(CompletableFuture::isDone); pauses++) {
            assertThat(pauses).as("pauses until all steps have ended").isLessThan(MOST_PAUSES);
            boolean rests = advance(400);
            if (!steps.stream().allMatch(CompletableFuture::isDone)) {
                var _ = simulation.moveToTimer(simulation.time() + Duration.ofMillis(rests ? 200 : 20).toNanos());
            }
        }
    }

    private void settle() {
        calls.lose(0);
        calls.deliverLate();
        resumeAll();
        awaitSteps();
        chatting = false;
        long end = simulation.time() + Duration.ofSeconds(20).toNanos();
        do {
            while (!advance(Integer.MAX_VALUE)) {
                assertThat(violations).isEmpty();
            }
        } while (simulation.moveToTimer(end));
    }

    private void audit() {
        assertThat(violations).isEmpty();
        assertThat(reachedNewborns).as("steps that have reached their newborns").doesNotContainAnyElementsOf(ended);
        long expected = succeeded.stream().mapToLong(step -> 1L << step).sum();
        Actors<Cell> cells = domains.all().getFirst().engine().actors(Cell.class);
        for (int number = 0; number < Cell.FOUNDERS; number++) {
            assertThat(cells.of(number).ticks() & expected).as("the steps that cell %d has got once", number)
                    .isEqualTo(expected);
        }
    }

    @Override
    public void close() throws IOException {
        chatting = false;
        domains.close();
    }
}
