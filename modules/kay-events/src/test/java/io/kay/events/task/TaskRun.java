package io.kay.events.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.events.EventId;
import io.kay.events.KayTask;
import io.kay.events.route.Routes;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.task.Payer.Note;
import io.kay.events.task.Payer.What;
import io.kay.simulation.CrashingSystem;
import io.kay.simulation.Simulation;

/** One simulated life of payers, real tasks and a provider that fails, through crashes at any step. One thread. */
public final class TaskRun implements AutoCloseable {

    public static final String UNDONE = "tasks that were carried out although their change was undone";
    public static final String KEYS = "the keys of one task";

    /** What the runs must come across, or they would show little. */
    enum Seen {
        CRASH,
        CHARGED_AT_A_RETRY,
        REPEATED_AFTER_ITS_RETURN,
        GIVEN_UP
    }

    private static final int PAYERS = 2;
    private static final int ATTEMPTS = 3;
    private static final int MAX_STEPS = 100_000;

    private final Set<Seen> seen = EnumSet.noneOf(Seen.class);
    private final SplittableRandom random;
    private final Simulation simulation;
    private final CrashingSystem system;
    private final GenericApplicationContext context = new GenericApplicationContext();
    private final EventsRuntime runtime = new EventsRuntime(context);
    /** The key of each call, by the stamp of its task. */
    private final Map<Long, List<EventId>> calls = new HashMap<>();
    private final List<Long> returned = new ArrayList<>();
    private long stamps;
    private boolean crashes = true;
    private boolean justCalled;

    private TaskRun(long seed) {
        random = new SplittableRandom(seed);
        simulation = Simulation.seeded(seed);
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("as in @KayTest",
                        Map.of("io.kay.spring.boot.test.KayTestContextBootstrapper", true)));
        context.getBeanFactory().registerSingleton("provider", new Provider());
        context.refresh();
        runtime.afterSingletonsInstantiated();
        runtime.onApplicationEvent(new ContextRefreshedEvent(context));
        system = new CrashingSystem(simulation,
                directory -> builder().snapshots(SnapshotSettings.in(directory).keep(1).onShutdown(false)));
        system.inject(this::crashesNow, _ -> false);
        simulation.faults().delay(0.1).reorder(0.1);
    }

    /** Throws if the seed shows a fault. */
    static Set<Seen> run(long seed) {
        try (TaskRun run = new TaskRun(seed)) {
            run.act();
            run.check();
            return run.seen;
        }
    }

    private ActorSystemBuilder builder() {
        ActorSystemBuilder builder = new ActorSystemBuilder().workers(2).partitions(1).chunkBytes(4 << 10);
        TaskMethods methods = new TaskMethods(context.getBeanFactory(), context.getEnvironment(), runtime);
        runtime.add(builder, Payer.class, (Payer.Stamps) () -> ++stamps);
        runtime.add(builder, OpenTask.class, methods, runtime);
        runtime.add(builder, WaitingRoom.class, methods, runtime);
        return builder.launcher(it -> it.events(new Routes(builder.actorTypes(), List.of(methods), runtime)));
    }

    /** Mostly just after a call, when a crash is most likely to contradict it. */
    private boolean crashesNow() {
        boolean now = crashes && random.nextInt(justCalled ? 4 : 400) == 0;
        justCalled = false;
        return now;
    }

    final class Provider {

        @KayTask(name = "charge", attempts = ATTEMPTS, backoff = "100ms")
        Payer.Charged charge(Payer.Charge task, EventId id) {
            justCalled = true;
            calls.computeIfAbsent(task.stamp(), _ -> new ArrayList<>()).add(id);
            if (returned.contains(task.stamp())) {
                seen.add(Seen.REPEATED_AFTER_ITS_RETURN);
            }
            if (random.nextInt(3) == 0) {
                throw new IllegalStateException("as the seed says");
            }
            returned.add(task.stamp());
            return new Payer.Charged(task.stamp());
        }
    }

    private void act() {
        for (int i = 0; i < 12; i++) {
            var _ = system.engine().ask(new Payer.Open(random.nextInt(PAYERS)), new Payer.Pay(random.nextInt(6) == 0));
            if (random.nextInt(4) == 0) {
                pass(Duration.ofMillis(random.nextInt(300)));
            } else {
                var _ = run(random.nextInt(25));
            }
        }
        crashes = false;
        pass(Duration.ofSeconds(10));
    }

    /** Returns whether the system has come to rest. */
    private boolean run(int steps) {
        return IntStream.range(0, steps).anyMatch(_ -> !simulation.step());
    }

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            assertThat(run(MAX_STEPS)).as("the system comes to rest").isTrue();
        } while (simulation.moveToTimer(end));
    }

    private void check() {
        Map<Long, List<What>> notes = IntStream.range(0, PAYERS)
                .boxed()
                .flatMap(payer -> system.engine().ask(new Payer.Open(payer), new Payer.Read()).join().stream())
                .collect(Collectors.groupingBy(Note::stamp, Collectors.mapping(Note::what, Collectors.toList())));
        assertThat(calls.keySet()).filteredOn(stamp -> !notes.containsKey(stamp)).as(UNDONE).isEmpty();
        notes.forEach(this::check);
        assertThat(calls.values().stream().map(List::getFirst)).doesNotHaveDuplicates();
        assertThat(system.engine().actors(OpenTask.class).count()).as("tasks that are left").isZero();
        if (system.crashes() > 0) {
            seen.add(Seen.CRASH);
        }
    }

    private void check(long stamp, List<What> heard) {
        List<EventId> keys = calls.getOrDefault(stamp, List.of());
        assertThat(heard).as("a task, and exactly one result or failure")
                .isIn(List.of(What.PUBLISHED, What.CHARGED), List.of(What.PUBLISHED, What.FAILED));
        assertThat(Set.copyOf(keys)).as(KEYS).hasSizeLessThan(2);
        assertThat(keys).as("its calls").hasSizeLessThanOrEqualTo(ATTEMPTS);
        if (heard.contains(What.FAILED)) {
            seen.add(Seen.GIVEN_UP);
        } else {
            assertThat(returned).contains(stamp);
            if (keys.size() > 1) {
                seen.add(Seen.CHARGED_AT_A_RETRY);
            }
        }
    }

    @Override
    public void close() {
        try (context) {
            system.close();
        }
    }
}
