package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.Id;
import io.kay.KayException;
import io.kay.NoSuchInstanceException;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.message.TraceContext;
import io.kay.parking.ParkedMessage;
import io.kay.route.ContextPropagator;
import io.kay.simulation.Call.Ending;
import io.kay.simulation.Call.Way;
import io.kay.simulation.CrashingCluster.Domain;
import io.kay.simulation.Performer.Cue;
import io.kay.simulation.Performer.Ledger;
import io.kay.simulation.Performer.Named;
import io.kay.simulation.Performer.Nameless;
import io.kay.simulation.Performer.OldLedger;
import io.kay.simulation.SkippingModel.Due;

/**
 * One seeded program under the policy undo. While it runs, an operator watches instances, retries and drops, and domains
 * crash, move and are upgraded. Then all is retried until it succeeds, and the {@link SkippingModel} checks the end.
 */
final class FailureRun {

    private static final int EVENTS = 40;
    private static final Duration TIMEOUT = Duration.ofSeconds(100);

    /** What a seed does besides its program. */
    record Plan(boolean stored, boolean commits, boolean restarts, boolean upgrades, boolean keepsOrder, boolean traced,
            int domains) {

        static Plan of(long seed) {
            int kind = Math.floorMod(seed, 5);
            return new Plan(kind > 0, kind > 0 && Math.floorMod(seed, 11) < 9, kind > 1, kind > 3,
                    Math.floorMod(seed, 3) == 2, Math.floorMod(seed, 7) > 4,
                    1 + Math.floorMod(seed, 2));
        }
    }

    private record Asked(Call call, CompletableFuture<?> outcome) {}

    /** Gives each call a trace context of its own, so that its messages need blocks of their own. */
    private static final class Spans implements ContextPropagator {

        private TraceContext current = new TraceContext("outside", null);
        private int spans;

        @Override
        public TraceContext capture() {
            return current;
        }

        @Override
        public Scope handle(TraceContext context, String actorType, Class<?> message) {
            return restore(new TraceContext("span " + ++spans, null));
        }

        @Override
        public Scope restore(TraceContext context) {
            TraceContext before = current;
            current = context;
            return _ -> current = before;
        }
    }

    private final Plan plan;
    private final SplittableRandom random;
    private final Call.Program program;
    private final Script script;
    private final SkippingModel model;
    private final CrashingCluster cluster;
    private final Map<Call, Due> roots = new LinkedHashMap<>();
    private final List<Asked> asked = new ArrayList<>();
    private final List<Domain> crashed = new ArrayList<>();

    private FailureRun(long seed, Path directory) throws IOException {
        plan = Plan.of(seed);
        random = new SplittableRandom(seed);
        program = new Call.Program(random.split());
        script = new Script(program.calls);
        script.upgraded = !plan.upgrades;
        model = new SkippingModel(script, plan.restarts || plan.keepsOrder);
        cluster = new CrashingCluster(seed, directory, plan.domains, this::application);
    }

    /** Throws an {@link AssertionError} if the seed shows a fault. */
    static void run(long seed, Path directory) throws IOException {
        PrintStream log = System.err;
        // Handlers throw on purpose. Their loggers must stay on, as other tests read their lines.
        System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        try {
            FailureRun run = new FailureRun(seed, directory);
            ScopedValue.where(Script.CURRENT, run.script).call(() -> {
                try (CrashingCluster _ = run.cluster) {
                    run.run();
                }
                return run;
            });
        } finally {
            System.setErr(log);
        }
    }

    private ActorSystemBuilder application(ActorSystemBuilder builder) {
        if (!plan.stored) {
            builder.snapshots(null);
        }
        if (plan.traced) {
            builder.contextPropagator(new Spans());
        }
        return builder.commits(plan.commits)
                .actorType(Performer.class)
                .actorType(Named.class)
                .actorType(Nameless.class)
                .actorType(script.upgraded ? Ledger.class : OldLedger.class)
                .failurePolicy(FailurePolicy.UNDO)
                .keepOrder("Performer", plan.keepsOrder)
                .inboxLimit(1 << 20)
                .askTimeout(TIMEOUT);
    }

    private void run() throws IOException {
        for (long name = 0; name < Call.PERFORMERS; name++) {
            script.performers.add(cluster.answer(cluster.engine(0).findOrSpawn(new Performer.Enter(name))));
        }
        if (plan.restarts) {
            cluster.simulation.network().faults().disconnect(0.01);
        }
        int upgrade = EVENTS / 2 + random.nextInt(EVENTS / 2);
        for (int event = 0; event < EVENTS; event++) {
            if (event == upgrade && plan.upgrades) {
                upgrade();
            }
            act(cluster.domains().get(random.nextInt(cluster.domains().size())));
            steps(random.nextInt(60));
            cluster.simulation
                    .moveToTimer(cluster.simulation.time() + (random.nextInt(8) == 0 ? 1_000_000_000 : 10_000_000));
            assertThat(script.violations).isEmpty();
        }
        resumeAll();
        cluster.simulation.network().faults().disconnect(0);
        cluster.rest();
        settle();
        audit();
    }

    private void steps(int count) {
        long end = cluster.simulation.steps() + count;
        cluster.runUntil(() -> cluster.simulation.steps() >= end);
    }

    private void act(Domain domain) throws IOException {
        int choice = random.nextInt(100);
        if (!domain.isUp()) {
            resume(domain, random.nextInt(cluster.domains().size()));
        } else if (choice < 18 && plan.restarts) {
            if (choice < 14) { // most crashes meet the effects of a call on their way
                begin(domain.engine(), program.next());
                steps(random.nextInt(30));
            }
            end(domain);
        } else if (choice >= 18 && choice < 21 && plan.stored) {
            var _ = domain.engine().snapshot();
        } else if (choice == 21 && plan.restarts && cluster.domains().size() < 3) {
            cluster.join();
        } else if (choice >= 22 && choice < 28) {
            Id<Performer> watched = script.performers.get(random.nextInt(Call.PERFORMERS));
            var _ = domain.engine().inspector().watch(watched, Duration.ofMinutes(1), 1000, () -> {});
        } else if (choice >= 28 && choice < 35) {
            int half = random.nextInt(2);
            var _ = domain.engine().parked().retry(message -> call(message).number % 2 == half);
            var _ = domain.engine().resume(_ -> true, ResumeAction.RETRY_MESSAGE);
        } else if (choice >= 35 && choice < 40) {
            drop(domain.engine(), random.nextInt(3));
        } else {
            begin(domain.engine(), program.next());
        }
    }

    /** A crash, or a stop as for a move. Only commits keep messages through a crash. */
    private void end(Domain domain) {
        if (random.nextInt(4) == 0 || !plan.commits) {
            domain.stop();
        } else {
            domain.crash(random.nextInt(3) / 2.0);
            crashed.add(domain);
        }
    }

    /** As in a cluster, the questions that have left for a crashed domain fail once the links know its next run. */
    private void resume(Domain domain, int machine) throws IOException {
        domain.resume(machine);
        if (crashed.remove(domain)) {
            cluster.domains()
                    .stream()
                    .filter(other -> other.isUp() && !other.equals(domain))
                    .forEach(other -> other.engine().endpoint().interrupted(domain.engine().domain()));
        }
    }

    private void upgrade() throws IOException {
        cluster.domains().stream().filter(Domain::isUp).forEach(this::end);
        script.upgraded = true;
        resumeAll();
    }

    private void resumeAll() throws IOException {
        for (Domain domain : cluster.domains()) {
            if (!domain.isUp()) {
                resume(domain, 0);
            }
        }
    }

    private void begin(Engine system, Call call) {
        roots.put(call, call.asked ? Due.PERHAPS : Due.YES);
        int number = call.number;
        Performer.Do message = new Performer.Do(number, Script.OUTSIDE);
        switch (call.way) {
            case SEND -> system.send(Script.key(call), message);
            case SEND_BY_ID -> system.send(script.performers.get(call.recipient), message);
            case BROADCAST -> system.send(system.all(Performer.class), message);
            case ENTRY -> {
                if (script.upgraded) {
                    system.send(new Ledger.Open(call.recipient), new Ledger.Booking(Script.OUTSIDE, number));
                } else {
                    system.send(new OldLedger.Open(call.recipient), new OldLedger.Entry(number, Script.OUTSIDE));
                }
            }
            case BIRTH_WITH_MESSAGE -> system.send(new Named.Come(number, number, Script.OUTSIDE),
                    new Named.Greet(call.parts.getFirst().number, Script.OUTSIDE));
            default -> {
                var _ = ask(system, call);
            }
        }
    }

    private CompletableFuture<?> ask(Engine system, Call call) {
        int number = call.number;
        Performer.Ask question = new Performer.Ask(number, Script.OUTSIDE);
        Named.Come named = new Named.Come(number, number, Script.OUTSIDE);
        CompletableFuture<?> outcome = switch (call.way) {
            case ASK -> system.ask(Script.key(call), question);
            case ASK_BY_ID -> system.ask(script.performers.get(call.recipient), question);
            case COLLECT -> system.collect(system.all(Performer.class), question, Collectors.counting());
            case FIND_OR_SPAWN -> system.findOrSpawn(named);
            case TRY_SPAWN -> system.trySpawn(new Nameless.Come(number, Script.OUTSIDE));
            case BIRTH_WITH_QUESTION ->
                system.ask(named, new Named.Query(call.parts.getFirst().number, Script.OUTSIDE));
            case REQUEST -> system.ask(Script.key(call), new Performer.Request("r" + number, number, Script.OUTSIDE));
            case ANSWERED_LATER ->
                call.hasRequestId() ? system.ask(Script.key(call), new Performer.AskLater("r" + number, number))
                        : system.ask(Script.key(call), new Performer.Wait(number));
            default -> throw new IllegalArgumentException(call + " is no question");
        };
        asked.add(new Asked(call, outcome));
        return outcome;
    }

    /** The call that a parked message has failed in. */
    private Call call(ParkedMessage parked) {
        Object message = parked.birth().or(parked::message).orElseThrow();
        return call(message, parked.recipient().orElse(Id.none()));
    }

    private Call call(Object message, Id<?> recipient) {
        return script.of(((Cue) message).call(), script.performers.indexOf(recipient));
    }

    /** A message that is listed may be retried before its drop, so only the number tells that all were dropped. */
    private void drop(Engine system, int third) {
        List<Call> selected = new ArrayList<>();
        var _ = system.parked().drop(message -> {
            Call call = call(message);
            boolean drops = call.number % 3 == third;
            if (drops) {
                selected.add(call);
                model.perhapsDropped.add(call);
                message.birth().ifPresent(_ -> model.perhapsDropped.addAll(call.parts));
            }
            return drops;
        })
                .thenAccept(count -> model.dropped.addAll(
                        count == selected.size() ? selected.stream().map(this::remainder).toList() : List.of()));
    }

    /** If a retry succeeds with a birth but not with its message, that message is parked again under the same id. */
    private Call remainder(Call parked) {
        boolean born = parked.way == Way.BIRTH_WITH_MESSAGE
                && script.attempts.stream().anyMatch(attempt -> attempt.call().equals(parked) && !attempt.fails());
        return born ? parked.parts.getFirst() : parked;
    }

    /** A message to the id of a birth that was refused or dropped. No retry helps it. */
    private static boolean isToUnborn(ParkedMessage parked) {
        return parked.message().orElse(null) instanceof Nameless.Greet
                && parked.causeClass().equals(NoSuchInstanceException.class.getName());
    }

    /** Retries until only the calls are left that always fail. Skips those that hold an instance. */
    private void settle() {
        Engine system = cluster.engine(0);
        for (int round = 0, quiet = 0; quiet < 2; round++) {
            assertThat(round).as("rounds of retries").isLessThan(500);
            int before = script.attempts.size();
            cluster.runUntil(() -> false);
            long retried =
                    resolvePanics() + cluster.answer(
                            system.parked().retry(message -> !call(message).alwaysFails() && !isToUnborn(message)));
            if (retried == 0) {
                retried = repeatRequests(system);
            }
            if (retried == 0) {
                pass(quiet == 0 ? Duration.ofSeconds(25) : TIMEOUT.plusSeconds(1));
            }
            boolean news = script.attempts.stream().skip(before).anyMatch(attempt -> !attempt.call().alwaysFails());
            quiet = retried > 0 || news || cluster.domains().stream().anyMatch(domain -> domain.engine().isPanicked())
                    ? 0
                    : quiet + 1;
            assertThat(script.violations).isEmpty();
        }
    }

    private long resolvePanics() {
        long resolved = 0;
        for (Domain domain : cluster.domains()) {
            for (Panic panic : domain.engine().panics()) {
                assertThat(panic.scope()).as("%s", panic).isEqualTo(PanicScope.INSTANCE);
                assertThat(panic.message()).as("%s", panic).isInstanceOf(Cue.class);
                Call call = call(panic.message(), panic.id());
                assertThat(call.way == Way.SPAWN || (plan.keepsOrder && panic.type().equals("Performer")))
                        .as("%s", panic)
                        .isTrue();
                long count = cluster.answer(domain.engine()
                        .resume(open -> open.number() == panic.number(),
                                call.alwaysFails() ? ResumeAction.SKIP_MESSAGE : ResumeAction.RETRY_MESSAGE));
                if (count > 0 && call.alwaysFails()) {
                    model.left.add(call);
                }
                resolved++;
            }
        }
        return resolved;
    }

    /** Repeats the requests that have no answer, as a client would. Returns how many of them ran a handler. */
    private long repeatRequests(Engine system) {
        int before = script.attempts.size();
        List<Call> open = requests().filter(call -> !call.alwaysFails())
                .filter(call -> asked.stream()
                        .noneMatch(ask -> ask.call.equals(call) && ask.outcome.state() == Future.State.SUCCESS))
                .toList();
        for (Call call : open) {
            var _ = ask(system, call);
        }
        cluster.runUntil(() -> false);
        return script.attempts.size() - before;
    }

    private Stream<Call> requests() {
        return roots.keySet().stream().filter(Call::hasRequestId);
    }

    private void pass(Duration time) {
        long end = cluster.simulation.time() + time.toNanos();
        do {
            cluster.runUntil(() -> false);
        } while (cluster.simulation.moveToTimer(end));
    }

    private void audit() {
        Engine system = cluster.engine(0);
        requests().toList().forEach(call -> checkRepetition(call, ask(system, call)));
        cluster.answer(system.parked().list(10_000))
                .forEach(message -> (isToUnborn(message) ? model.toUnborn : model.left).add(call(message)));
        List<List<Long>> states = Stream
                .of(read(Performer.class, new Performer.Read()), read(Named.class, new Named.Read()),
                        read(Nameless.class, new Nameless.Read()), read(Ledger.class, new Ledger.Read()))
                .flatMap(List::stream)
                .toList();
        assertThat(states.stream().filter(List::isEmpty).count()).as("instances without a call that succeeded")
                .isLessThanOrEqualTo(2 * Call.PERFORMERS);
        model.read(states);
        asked.forEach(this::checkOutcome);
        roots.forEach(model::check);
        model.checkOrder(program.calls, states, plan.keepsOrder);
        assertThat(script.violations).isEmpty();
    }

    private <A> List<List<Long>> read(Class<A> type, Question<A, List<Long>> question) {
        Engine system = cluster.engine(0);
        return cluster.answer(system.collect(system.all(type), question, Collectors.toList()));
    }

    /** No failure is remembered, and the answer of a retry replaces a doubt. */
    private void checkRepetition(Call call, CompletableFuture<?> outcome) {
        cluster.runUntil(outcome::isDone);
        assertThat(outcome).as("the repetition of %s", call).isDone();
        Call relay = call.parts.isEmpty() ? call : call.parts.getFirst();
        if (!call.alwaysFails() && !relay.alwaysFails() && !model.perhapsDropped.contains(relay)) {
            assertThat(outcome.state() == Future.State.SUCCESS || isRefused(call, outcome.exceptionNow()))
                    .as("the repetition of %s is answered: %s", call, outcome)
                    .isTrue();
        }
    }

    private void checkOutcome(Asked ask) {
        Call call = ask.call;
        if (ask.outcome.state() == Future.State.SUCCESS) {
            assertThat(SkippingModel.isAnswered(call)).as("%s has an answer", call).isTrue();
            if (ask.outcome.resultNow() instanceof List<?> answer) {
                assertThat(model.isKept(Integer.parseInt((String) answer.getFirst())))
                        .as("the state has the attempt that answered %s", call)
                        .isTrue();
            }
            roots.put(call, Due.YES);
            return;
        }
        if (!plan.restarts) {
            assertThat(ask.outcome).as("%s", call).isDone();
        }
        Throwable failure = ask.outcome.isDone() ? ask.outcome.exceptionNow() : new IllegalStateException("crashed");
        if (failure instanceof RefusedException) {
            assertThat(isRefused(call, failure)).as("%s is refused by a handler: %s", call, failure).isTrue();
        } else if (!plan.restarts && !plan.keepsOrder) {
            assertThat(failure).as("%s", call).isInstanceOf(HandlerFailedException.class);
            assertThat(call.failures > 0 || call.parts.stream().anyMatch(part -> part.failures > 0))
                    .as("%s fails", call)
                    .isTrue();
        }
        if (failure instanceof KayException known && !known.mayTakeEffect() && call.parts.isEmpty()
                && call.way != Way.REQUEST) {
            roots.put(call, Due.NO);
        }
    }

    /** Whether a refusal is one that the program has for a call. */
    private static boolean isRefused(Call call, Throwable failure) {
        return failure instanceof RefusedException && String.valueOf(failure.getMessage()).contains("on purpose")
                && Stream.concat(Stream.of(call), call.parts.stream())
                        .anyMatch(
                                part -> part.way == Way.RELAY ? Script.refusesHandle(part.number) && !part.alwaysFails()
                                        : part.alwaysFails() && part.ending == Ending.REFUSES);
    }
}
