package io.kay.internal.runs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.internal.engine.DomainParts;
import io.kay.internal.runs.Protocol.Envelope;
import io.kay.internal.runs.Protocol.Failed;
import io.kay.internal.runs.Protocol.Outcome;
import io.kay.internal.runs.Protocol.Reply;
import io.kay.internal.space.SharedSpace;
import io.kay.internal.tick.Tickers;
import io.kay.runs.Run;

/**
 * The runs of one system in this process. In a cluster, it answers the other machines, also for runs that are over. Any
 * thread; this object guards the lists.
 */
public final class SystemRuns {

    private static final int PIECE_BYTES = 8 << 20;
    /** A value leads to its key only through open runs. Guarded by itself. */
    private static final Map<DomainParts, SystemRuns> ALL = new WeakHashMap<>();

    private final Pieces pieces = new Pieces(PIECE_BYTES);
    private final List<OpenRun> open = new ArrayList<>();
    /** The runs that this machine has had with the others, by their ordinals. */
    private final List<Past> past = new ArrayList<>();

    private record Past(String identity, Outcome outcome) {}

    private SystemRuns() {}

    public static SystemRuns of(ActorSystem system) {
        DomainParts parts = DomainParts.of(system);
        synchronized (ALL) {
            return ALL.computeIfAbsent(parts, _ -> new SystemRuns());
        }
    }

    public synchronized List<Run> open() {
        return List.copyOf(open);
    }

    /** As {@link io.kay.runs.RunBuilder#start}. */
    public Run start(ActorSystem system, Model model) {
        DomainParts parts = DomainParts.of(system);
        Machines machines = new Machines(parts, pieces, model.local());
        if (OpenRun.isInHandler(system)) {
            throw new IllegalStateException("A handler cannot start the run " + model.name() + "; start it outside");
        } else if (parts.host().ingress().time().isVirtual()) {
            throw new IllegalStateException("The run " + model.name() + " has a thread of its own, which the test kit"
                    + " cannot drive; test it with @SpringBootTest or an ActorSystemBuilder, or take the steps yourself");
        }
        OpenRun run = add(system, model, machines, Tickers.of(system));
        if (!machines.isAlone()) {
            parts.calls()
                    .serve(Protocol.SERVICE,
                            call -> CompletableFuture.completedFuture(pieces.receive(call, this::answer)));
        }
        run.start();
        return run;
    }

    private synchronized OpenRun add(ActorSystem system, Model model, Machines machines, Tickers tickers) {
        open.forEach(other -> requireApart(model, machines, other.seat()));
        claimSpaces(model);
        Feed feed = new Feed();
        Controls controls = new Controls(model.name(), feed);
        Seat seat = new Seat(system, model, past.size(), model.name() + " " + model.identity(), machines, controls,
                new Member(system, machines, controls, model.spaces()));
        OpenRun run = new OpenRun(seat, feed, tickers, this);
        open.add(run);
        return run;
    }

    private static void requireApart(Model model, Machines machines, Seat other) {
        String collision = null;
        if (model.name().equals(other.model().name())) {
            collision = "has the same name";
        } else if ((model.owns() || other.model().owns())
                && !Collections.disjoint(model.types(), other.model().types())) {
            collision = "has instances of the same type";
        } else if (!machines.isAlone() && !other.machines().isAlone()) {
            collision = "spans the cluster, which takes one at a time";
        }
        if (collision != null) {
            throw new IllegalStateException("The run " + model.name() + " cannot start, as the open run "
                    + other.model().name() + " " + collision + "; close that one first");
        }
    }

    private static void claimSpaces(Model model) {
        List<SharedSpace> claimed = new ArrayList<>();
        try {
            for (SharedSpace space : model.spaces()) {
                space.claim(model.name());
                claimed.add(space);
            }
        } catch (RuntimeException e) {
            claimed.forEach(SharedSpace::release);
            throw e;
        }
    }

    synchronized void remove(OpenRun run) {
        Seat seat = run.seat();
        open.remove(run);
        Outcome outcome = seat.controls().outcome();
        if (outcome == null && !seat.controls().wish().leaving().stops()) {
            outcome = seat.failed("was closed early on machine " + seat.machines().name() + "; see its log");
        }
        if (outcome != null && !seat.machines().isAlone()) {
            past.add(new Past(seat.identity(), outcome));
        }
        seat.model().spaces().forEach(SharedSpace::release);
    }

    private byte[] answer(byte[] request) {
        Reply reply;
        try {
            reply = answer(Wire.read(request, Envelope.class));
        } catch (IllegalStateException | IllegalArgumentException e) {
            reply = new Failed(String.valueOf(e.getMessage()));
        }
        return Wire.write(reply);
    }

    private Reply answer(Envelope envelope) {
        OpenRun run;
        synchronized (this) {
            if (envelope.ordinal() < past.size()) {
                Past over = past.get(envelope.ordinal());
                return over.identity().equals(envelope.model()) ? over.outcome() : differs(envelope, over.identity());
            }
            run = spanning(envelope.ordinal());
        }
        if (run == null) {
            return new Protocol.Absent();
        } else if (!run.seat().identity().equals(envelope.model())) {
            Outcome refusal = differs(envelope, run.seat().identity());
            run.seat().adopt(refusal);
            return refusal;
        }
        Outcome outcome = run.seat().controls().outcome();
        return outcome != null ? outcome : run.answer(envelope.attempt(), envelope.request());
    }

    private @Nullable OpenRun spanning(int ordinal) {
        return open.stream()
                .filter(run -> !run.seat().machines().isAlone() && run.seat().ordinal() == ordinal)
                .findFirst()
                .orElse(null);
    }

    private static Outcome differs(Envelope envelope, String here) {
        return new Outcome(0, List.of(), "One machine runs " + envelope.model() + ", and another " + here
                + ". Start all with the same program and settings");
    }
}
