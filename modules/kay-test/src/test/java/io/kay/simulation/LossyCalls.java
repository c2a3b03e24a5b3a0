package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.kay.engine.Engine;
import io.kay.internal.guard.UserCode;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.link.stream.Domains;
import io.kay.internal.link.stream.Location;
import io.kay.internal.link.stream.Topology;

/** Carries the calls between domains in steps of the simulation, and loses some or lets them arrive after their timeout. */
public final class LossyCalls implements StepSource {

    private static final long MAX_STEPS = 400_000;

    private final DecisionSource decisions;
    private final Map<Integer, Domains> running = new HashMap<>();
    private final List<Runnable> underWay = new ArrayList<>();
    private final List<Runnable> late = new ArrayList<>();
    /** The responses that a domain has yet to give, with its number. */
    private final Map<CompletableFuture<byte[]>, Integer> owed = new LinkedHashMap<>();
    private final List<Runnable> heldBack = new ArrayList<>();
    /** The running domains that share a process. */
    private final Map<Integer, DomainCalls> pod = new HashMap<>();
    private final List<Runnable> slowQueries = new ArrayList<>();
    private BooleanSupplier handlersWait = () -> false;
    private int podSize;
    private double queryDelays;
    private double losses;
    private double delays;
    private double lostResponses;
    private boolean namesMachines;
    private long looks;

    public LossyCalls(Simulation simulation) {
        decisions = simulation.schedule().decisions();
        simulation.schedule().add(this);
    }

    public void lose(double probability) {
        losses = probability;
    }

    /** Lets some calls fail although their service has run. */
    public void loseResponses(double probability) {
        lostResponses = probability;
    }

    /** Lets each connected domain have a machine, so that a caller can tell a lost call from a lost domain. */
    public void nameMachines() {
        namesMachines = true;
    }

    /** Lets some calls arrive only when nothing else is left to do. */
    public void holdBack(double probability) {
        delays = probability;
    }

    /** Lets some calls of queries wait for {@link #deliverQueries}, while the notes of transactions overtake them. */
    public void delayQueries(double probability) {
        queryDelays = probability;
    }

    /** Handlers wait for a few calls of a query. While they do, its calls come when nothing else is left to do. */
    public void hurryQueriesIn(CrashingDomains domains) {
        handlersWait = () -> domains.all()
                .stream()
                .filter(CrashingDomains.Domain::isUp)
                .flatMap(domain -> domain.partitions().all().stream())
                .anyMatch(partition -> partition.turn().transactions().isHeldByViews());
    }

    /** Returns whether any have waited. */
    public boolean deliverQueries() {
        boolean any = underWay.addAll(slowQueries);
        slowQueries.clear();
        return any;
    }

    /**
     * Lets the first domains share a process, where queries read their rows without calls. Before they are connected.
     */
    public void shareProcess(int domains) {
        podSize = domains;
    }

    public void deliverLate() {
        underWay.addAll(late);
        late.clear();
    }

    public void connect(Engine engine) {
        Domains machine = new Domains("here");
        machine.update(new Topology(1, List.of(), Map.of(engine.domain(), new Location("here", 0, 0))));
        machine.add(engine.streams());
        running.put(engine.domain(), machine);
        if (engine.domain() < podSize) {
            pod.put(engine.domain(), engine.endpoint().calls());
        }
        engine.endpoint().calls().connect(new Link(engine.domain(), machine));
    }

    private final class Link implements DomainCalls.Carrier, DomainCalls.Locator {

        private final int from;
        private final Domains machine;

        Link(int from, Domains machine) {
            this.from = from;
            this.machine = machine;
        }

        @Override
        public CompletableFuture<byte[]> call(int to, String service, byte[] request, Duration timeout) {
            CompletableFuture<byte[]> response = new CompletableFuture<>();
            if (running.containsValue(machine)) {
                queueFor(service).add(() -> carry(to, service, request, response));
            }
            return response;
        }

        @Override
        public DomainCalls.Locator domains() {
            return this;
        }

        @Override
        public String machineOf(int domain) {
            if (pod.containsKey(domain)) {
                return "pod";
            }
            return namesMachines && running.containsKey(domain) ? "machine " + domain : "";
        }

        @Override
        public @Nullable DomainCalls callsHere(int domain) {
            return from < podSize && running.containsValue(machine) ? pod.get(domain) : null;
        }
    }

    /** What the domain has sent may still arrive. */
    public void disconnect(int domain) {
        running.remove(domain);
        pod.remove(domain);
    }

    /** Fails the calls that a lost domain has not answered, as a broken link or a timeout would. */
    public void failOwed(int domain) {
        for (CompletableFuture<byte[]> response : List.copyOf(owed.keySet())) {
            if (owed.remove(response, domain)) {
                underWay.add(() -> response.completeExceptionally(DomainCallException.notRunning(domain)));
            }
        }
    }

    private List<Runnable> queueFor(String service) {
        if (queryDelays > 0 && service.startsWith("query") && decisions.happens(queryDelays)) {
            return slowQueries;
        }
        return delays > 0 && decisions.happens(delays) ? heldBack : underWay;
    }

    private void carry(int to, String service, byte[] request, CompletableFuture<byte[]> response) {
        Domains machine = running.get(to);
        if (machine == null || decisions.happens(losses)) {
            if (decisions.happens(0.5)) {
                late.add(() -> carry(to, service, request, new CompletableFuture<>()));
            }
            response.completeExceptionally(DomainCallException.notRunning(to));
        } else {
            owed.put(response, to);
            UserCode.whenDone(machine.answer(to, service, request), (bytes, failure) -> {
                assertThat(failure).isNull();
                owed.remove(response);
                if (lostResponses > 0 && decisions.happens(lostResponses)) {
                    response.completeExceptionally(
                            new DomainCallException(DomainCallException.Reason.FAILED, "The link broke"));
                } else {
                    response.complete(bytes);
                }
            });
        }
    }

    @Override
    public void addPossible(List<Runnable> steps) {
        if (++looks > MAX_STEPS) { // also while a test waits for a future
            throw new AssertionError("The domains come to no rest");
        }
        offer(underWay, steps);
    }

    private static void offer(List<Runnable> calls, List<Runnable> steps) {
        for (Runnable call : calls) {
            steps.add(() -> {
                calls.remove(call);
                call.run();
            });
        }
    }

    @Override
    public void addHeldBack(List<Runnable> steps) {
        offer(heldBack, steps);
        if (!slowQueries.isEmpty() && handlersWait.getAsBoolean()) {
            offer(slowQueries, steps);
        }
    }
}
