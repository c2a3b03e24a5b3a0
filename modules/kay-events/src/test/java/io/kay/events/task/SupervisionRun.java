package io.kay.events.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;

import io.kay.Actors;
import io.kay.Id;
import io.kay.Message;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.events.KayTask;
import io.kay.events.relay.Supervising.Content;
import io.kay.events.relay.Supervising.Part;
import io.kay.events.route.Routes;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.supervision.Progress;
import io.kay.events.task.Reporter.Origin;
import io.kay.events.task.Scribe.Note;
import io.kay.events.task.Scribe.What;
import io.kay.plain.Calls;
import io.kay.simulation.CrashingSystem;
import io.kay.simulation.Simulation;

/**
 * One simulated life of supervised tasks that report, fail halfway and are cancelled, through crashes at any step. Attempts that
 * have failed go on sending parts, as one does on a pod that has lost its task. One thread.
 */
public final class SupervisionRun implements AutoCloseable {

    public static final String AFTER_THE_END = "what was heard of a task after its end";
    public static final String OVERTAKEN = "the attempts of a task's parts";

    /** What the runs must come across, or they would show little. */
    enum Seen {
        CRASH, CANCELLED_HALFWAY, CANCELLED_AFTER_ITS_RETURN, BEGUN_AGAIN, GIVEN_UP
    }

    /** An attempt that has not returned, and so may still run elsewhere. */
    private record Stray(String task, int attempt, Origin origin) {}

    private static final int TASKS = 8;
    private static final int PARTS = 3;
    /** The index of a stray attempt's part. */
    private static final int STRAY = -1;
    private static final int MAX_STEPS = 100_000;

    private final Set<Seen> seen = EnumSet.noneOf(Seen.class);
    private final SplittableRandom random;
    private final Simulation simulation;
    private final CrashingSystem system;
    private final GenericApplicationContext context = new GenericApplicationContext();
    private final EventsRuntime runtime = new EventsRuntime(context);
    private final List<Stray> strays = new ArrayList<>();
    private final List<String> returned = new ArrayList<>();
    private int attempts;
    private boolean crashes = true;

    private SupervisionRun(long seed) {
        random = new SplittableRandom(seed);
        simulation = Simulation.seeded(seed);
        system = new CrashingSystem(simulation,
                directory -> builder().snapshots(SnapshotSettings.in(directory).keep(1).onShutdown(false)));
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("as in @KayTest",
                        Map.of("io.kay.spring.boot.test.KayTestContextBootstrapper", true)));
        context.getBeanFactory().registerSingleton("speaker", new Speaker());
        context.refresh();
        runtime.afterSingletonsInstantiated();
        runtime.onApplicationEvent(new ContextRefreshedEvent(context));
        context.registerBean(Engine.class, system::engine, bean -> bean.setScope(BeanDefinition.SCOPE_PROTOTYPE));
        system.inject(() -> crashes && random.nextInt(300) == 0, _ -> false);
        simulation.faults().delay(0.1).reorder(0.1);
    }

    /** Throws if the seed shows a fault. */
    static Set<Seen> run(long seed) {
        try (SupervisionRun run = new SupervisionRun(seed)) {
            run.act();
            run.check();
            return run.seen;
        }
    }

    private ActorSystemBuilder builder() {
        ActorSystemBuilder builder = new ActorSystemBuilder().workers(2).partitions(1).chunkBytes(4 << 10);
        TaskMethods methods = new TaskMethods(context.getBeanFactory(), context.getEnvironment(), runtime);
        runtime.add(builder, Scribe.class);
        runtime.add(builder, OpenTask.class, methods, runtime);
        runtime.add(builder, WaitingRoom.class, methods, runtime);
        return builder.launcher(it -> it.events(new Routes(builder.actorTypes(), List.of(methods), runtime)));
    }

    private Actors<Scribe> scribes() {
        return system.engine().actors(Scribe.class);
    }

    final class Speaker {

        @KayTask(name = "dictate", attempts = 3, backoff = "100ms")
        Message<Scribe> dictate(Scribe.Dictate dictate, Progress<Scribe> progress) {
            String task = dictate.reference();
            int attempt = ++attempts;
            strays.add(new Stray(task, attempt, ((Reporter<?>) progress).origin()));
            for (int i = 0; i < PARTS; i++) {
                Note part = new Note(task, What.PART, attempt, i);
                progress.send(scribe -> scribe.note(part));
                disturb(task, attempt);
                if (random.nextInt(4) == 0) {
                    throw new IllegalStateException("as the seed says");
                }
            }
            strays.removeIf(stray -> stray.attempt() == attempt);
            returned.add(task);
            return Calls.message(Scribe.class, scribe -> scribe.note(new Note(task, What.FINISHED, attempt, 0)));
        }
    }

    /** May cancel a task, and may let one of its other attempts send a part. */
    private void disturb(String task, int running) {
        if (random.nextInt(6) == 0) {
            boolean refused = random.nextInt(3) == 0;
            var _ = scribes().ask(0, scribe -> scribe.cancel(task, refused));
        }
        for (Stray stray : strays) {
            if (stray.task().equals(task) && stray.attempt() != running && random.nextInt(3) == 0) {
                Note note = new Note(task, What.PART, stray.attempt(), STRAY);
                Content content = Content.of(Calls.message(Scribe.class, scribe -> scribe.note(note)), runtime.json());
                Origin origin = stray.origin();
                var _ = system.engine()
                        .ask(origin.supervisor(), new Part(new Id<>(origin.task().bits()), origin.call(), content));
            }
        }
    }

    private void act() {
        for (int i = 0; i < TASKS; i++) {
            String task = "task " + i;
            var _ = scribes().ask(0, scribe -> scribe.start(task));
            var _ = run(random.nextInt(25));
            disturb("task " + random.nextInt(i + 1), 0);
            if (random.nextInt(3) == 0) {
                pass(Duration.ofMillis(random.nextInt(300)));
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
        scribes().of(0).notes().stream().collect(Collectors.groupingBy(Note::task)).forEach(this::check);
        assertThat(scribes().of(0).open()).as("tasks that are listed as open").isEmpty();
        assertThat(system.engine().actors(OpenTask.class).count()).as("tasks that are left").isZero();
        if (system.crashes() > 0) {
            seen.add(Seen.CRASH);
        }
    }

    private void check(String task, List<Note> notes) {
        List<Note> parts = notes.stream().skip(1).takeWhile(note -> note.what() == What.PART).toList();
        assertThat(notes.getFirst().what()).isEqualTo(What.STARTED);
        assertThat(notes).as("a task has an end").hasSizeGreaterThan(1 + parts.size());
        assertThat(notes.subList(parts.size() + 2, notes.size())).as(AFTER_THE_END).isEmpty();
        assertThat(parts.stream().map(Note::attempt).toList()).as(OVERTAKEN).isSorted();
        Map<Integer, List<Integer>> indexes = parts.stream()
                .filter(part -> part.index() != STRAY)
                .collect(Collectors.groupingBy(Note::attempt, Collectors.mapping(Note::index, Collectors.toList())));
        indexes.values()
                .forEach(each -> assertThat(each).as("the parts of an attempt")
                        .isEqualTo(IntStream.range(0, each.size()).boxed().toList()));
        Note end = notes.getLast();
        if (end.what() == What.FINISHED) {
            assertThat(indexes.get(end.attempt())).as("the parts before a result").hasSize(PARTS);
        } else if (end.what() == What.FAILED) {
            seen.add(Seen.GIVEN_UP);
        } else if (!parts.isEmpty()) {
            seen.add(returned.contains(task) ? Seen.CANCELLED_AFTER_ITS_RETURN : Seen.CANCELLED_HALFWAY);
        }
        if (indexes.size() > 1) {
            seen.add(Seen.BEGUN_AGAIN);
        }
    }

    @Override
    public void close() {
        try (context) {
            system.close();
        }
    }
}
