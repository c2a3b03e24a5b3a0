package io.kay.random;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.KayException;
import io.kay.SnapshotSettings;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.ReplicaCheck;
import io.kay.inspect.Inspector;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.storage.file.FastDisk;
import io.kay.link.DomainIdentity;
import io.kay.random.ExternalSender.Awaited;
import io.kay.simulation.SimulatedNetwork;
import io.kay.simulation.Simulation;

/** One run of several machines on one thread: random programs on all of them, disturbances between them, then checks. */
final class ClusterRun {

    private static final long MOST_STEPS = 300_000;

    private final ClusterPlan plan;
    private final Path directory;
    private final Connector connector;
    private final RunContext context;
    private final Simulation simulation;
    private final SeededRandom random;
    private final List<Domain> domains = new ArrayList<>();

    /** One domain, with an external thread. It may stop and resume. */
    private final class Domain implements AutoCloseable {

        private final int number;
        private final List<PartitionBehaviour> partitions = new ArrayList<>();
        /** How many partitions the present system has so far. */
        private int built;
        private Engine engine;
        private final ExternalSender outside;
        private final RandomActions actions;
        private final KnownIds knownIds = new KnownIds(32);
        private boolean stopped;
        /** The pages it asked for last, null before the first. */
        private ExternalSender.@Nullable Leafing leafing;

        Domain(int number) {
            this.number = number;
            engine = start();
            outside = new ExternalSender(context, engine,
                    new SeededRandom(SeededRandom.mix(plan.program().seed()) + number));
            actions = new RandomActions(outside, knownIds);
        }

        private Engine start() {
            built = 0;
            RunPlan program = plan.program();
            ActorSystemBuilder builder = simulation.drive(new ActorSystemBuilder())
                    .name("seed-" + program.seed() + "-" + number)
                    .domain(new DomainIdentity(number, 1, SeededRandom.mix(context.tick()) >>> 1, Map.of()))
                    .workers(program.workers())
                    .partitions(program.partitions())
                    .turnMessages(program.turnMessages())
                    .blockBytes(program.blockBytes())
                    .chunkBytes(4 << 10)
                    .inboxLimit(program.inboxLimit())
                    .inboxWait(program.impatient() ? Duration.ZERO : Duration.ofSeconds(RunContext.PATIENCE_SECONDS))
                    .askTimeout(Duration.ofHours(1))
                    .deadLetters(context::dead)
                    .actorType(ActorTypeDefinitions.of(Cell.class), behaviour(ActorKind.CELL))
                    .actorType(ActorTypeDefinitions.of(Clerk.class), behaviour(ActorKind.CLERK));
            if (plan.stopEvery() > 0) {
                builder.snapshots(SnapshotSettings.in(directory.resolve("domain-" + number)));
                FastDisk.use(builder);
            }
            return ReplicaCheck.start(builder, plan.program().seed());
        }

        private Dependencies behaviour(ActorKind actorKind) {
            return new Dependencies() {

                @Override
                public <T> T get(int index, Class<T> parameter) {
                    if (built == partitions.size()) {
                        partitions.add(new PartitionBehaviour(context, actorKind));
                    }
                    return parameter.cast(partitions.get(built++));
                }
            };
        }

        List<EventLog> journals() {
            return Stream.concat(Stream.of(outside.journal), partitions.stream().map(PartitionBehaviour::journal))
                    .toList();
        }

        /** Stops with what it has not handled, or handles some of that first. */
        void stop() {
            stopped = true;
            context.stopped();
            engine.stop(Duration.ofNanos(random.once(2) ? 0 : random.roll(20_000_000)));
        }

        /** Continues on any machine. */
        void resume() {
            stopped = false;
            engine = start();
            outside.use(engine);
            connector.resume(simulation.network(), random.roll(domains.size()), engine);
        }

        void act() {
            if (knownIds.latest().token() == 0) {
                knownIds.meet(outside.spawn(ModelId.NOBODY, 0));
            }
            if (leafing != null && leafing.isReady()) {
                leafing.turn();
            } else if ((leafing == null || leafing.isOver()) && plan.pageEvery() > 0
                    && outside.random.once(plan.pageEvery())) {
                leafing = outside.new Leafing();
            } else {
                actions.follow(outside.random.roll(4));
            }
            boolean allRun = domains.stream().noneMatch(domain -> domain.stopped);
            if (allRun && outside.random.once(10)) { // else the answer may never come
                outside.awaitLast();
            }
        }

        /** Has all pages that are left. */
        void finish() {
            while (leafing != null && !leafing.isOver()) {
                leafing.turn();
            }
        }

        @Override
        public void close() {
            engine.close();
        }
    }

    /** How a domain reaches the others, by default as in production. */
    interface Connector {

        /** It begins, on a machine of its own. */
        default void connect(SimulatedNetwork network, Engine engine) {
            network.join(engine.endpoint(), engine.streams());
        }

        /** It resumes. */
        default void resume(SimulatedNetwork network, int machine, Engine engine) {
            network.resume(machine, engine.endpoint(), engine.streams());
        }
    }

    /**
     * A run.
     *
     * @param directory where domains save their state; nothing of it is needed afterwards
     */
    ClusterRun(ClusterPlan plan, Path directory, Connector connector) {
        this.plan = plan;
        this.directory = directory;
        this.connector = connector;
        this.context = new RunContext(plan.program(), true);
        this.random = new SeededRandom(plan.program().seed() + 1);
        this.simulation = Simulation.seeded(plan.program().seed());
        simulation.faults().delay(plan.delay()).reorder(plan.reorder());
        simulation.network().faults().disconnect(plan.disconnect()).cut(plan.cut()).freeze(plan.freeze());
    }

    /** What went wrong, nothing if all promises were kept. */
    List<String> run() {
        try {
            for (int i = 0; i < ClusterPlan.MACHINES; i++) {
                domains.add(new Domain(i));
            }
            context.begun();
            domains.forEach(domain -> connector.connect(simulation.network(), domain.engine));
            play();
        } catch (RuntimeException e) {
            context.violation("The run failed", e);
        } finally {
            domains.forEach(Domain::close);
        }
        return List.copyOf(context.violations());
    }

    private void play() {
        for (int i = 0; i < plan.program().steps() * domains.size(); i++) {
            next(domains.get(random.roll(domains.size())));
            for (int step = random.roll(plan.pace()); step > 0 && simulation.step(); step--) {
                // others act meanwhile
            }
        }
        domains.stream().filter(domain -> domain.stopped).forEach(Domain::resume);
        domains.forEach(Domain::finish);
        while (simulation.step()) {
            if (simulation.steps() > MOST_STEPS) {
                throw new IllegalStateException("It is never quiet");
            }
        }
        if (!simulation.network().isDrained()) {
            context.violation("Links: not all messages are confirmed");
        }
        check();
    }

    private void next(Domain domain) {
        if (domain.stopped) {
            domain.resume();
        } else if (plan.stopEvery() > 0 && random.once(plan.stopEvery())) {
            domain.stop();
        } else {
            domain.act();
        }
    }

    private void check() {
        EventLogs logs = new EventLogs(context);
        domains.forEach(domain -> domain.outside.awaited().forEach(question -> outcome(logs, question)));
        new DeliveryCheck(context, logs).check(true);
        new FifoCheck(context, logs).check();
        new BroadcastCheck(context, logs).check(true);
        new AnswerCheck(context, logs).check(true);
        new ReachCheck(context, logs).check(domains.stream().map(Domain::journals).toList());
        new SurvivorCheck(context, logs)
                .check(domains.stream().map(domain -> domain.engine.inspector()).toArray(Inspector[]::new));
    }

    private static void outcome(EventLogs logs, Awaited question) {
        if (question.answers().isDone()) {
            try {
                logs.outcome(question.number(), question.answers().join(), null);
            } catch (CompletionException | KayException e) {
                logs.outcome(question.number(), null, e instanceof KayException ? e : e.getCause());
            }
        }
    }
}
