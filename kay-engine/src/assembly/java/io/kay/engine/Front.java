package io.kay.engine;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.Id;
import io.kay.KayException;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.NamedTimer;
import io.kay.Panic;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.Spawning;
import io.kay.api.Internal;
import io.kay.commits.CommitException;
import io.kay.internal.door.Policy;
import io.kay.internal.door.outside.Asks;
import io.kay.internal.guard.StoredName;
import io.kay.internal.lifecycle.LifeCycle.Phase;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.timer.FrontTimers;
import io.kay.internal.timer.TimerSetter;
import io.kay.internal.timer.Timers;

/**
 * The system of an application whose cluster has a fixed number of domains. It has pages and open questions, but no
 * instance, key or timer, so it needs no storage and stays while domains come and go. What concerns one domain in
 * another system concerns those of its machine. Any thread.
 *
 * <p>Applications see it as an {@link io.kay.ActorSystem}.
 */
@SuppressWarnings("doclint:missing")
@Internal
public final class Front extends Engine {

    private static final Logger LOG = LoggerFactory.getLogger(Engine.class);

    /** Between the numbers of the first panics of two domains. */
    private static final long PANICS_APART = 1_000_000;

    private final List<Engine> local = new CopyOnWriteArrayList<>();
    private final List<Timers> localTimers = new CopyOnWriteArrayList<>();
    private final FrontTimers timers;

    /** Spreads births. It guards no other data. */
    private final AtomicInteger births = new AtomicInteger();

    /** Volatile: set when the machine has joined, read by any thread. */
    private volatile @Nullable Snapshot restored;

    Front(Assembly parts) {
        super(parts);
        timers = new FrontTimers(parts.timers, localTimers);
        parts.registry.fronts().expect();
        parts.transactions().domain.useAsFront();
        parts.ingress.gate().alsoAdmit(() -> caller() != null);
        streams().expectGaps();
        guests().ifPresent(
                pages -> pages.succeed(Objects.requireNonNull(parts.settings.place().identity()).incarnation()));
    }

    // For the cluster, one thread at a time

    /** A domain belongs to this machine from now on. Call it before that gets a message. */
    public void add(Engine domain) {
        domain.parts().registry.fronts().expect();
        domain.parts().panics.numberAfter(domain.domain() * PANICS_APART);
        local.add(domain);
        localTimers.add(domain.parts().timers);
        parts().registry.fronts().local(local.stream().map(Engine::domain).toList());
    }

    /** A domain of this machine has stopped. */
    public void remove(Engine domain) {
        local.remove(domain);
        localTimers.remove(domain.parts().timers);
        parts().registry.fronts().local(local.stream().map(Engine::domain).toList());
    }

    /** Settles what {@link #restored} says: only a machine that has all domains can know that they are empty. */
    public void joined(int domains) {
        List<Snapshot> found = local.stream().flatMap(domain -> domain.restored().stream()).toList();
        restored = found.isEmpty() && local.size() == domains ? null : sum(found);
    }

    /** Names what tells, without waiting, why this machine does not reach the store. Calls that time out say that. */
    public void explainDelaysBy(Supplier<Optional<SnapshotException>> failure) {
        parts().commits.explainDelaysBy(failure);
    }

    /**
     * The store has been away for too long: new calls are refused, and open questions fail, of which a collect has no
     * timeout. Call it again while that lasts, as a question may have been entering.
     */
    public void refuse(SnapshotException outage) {
        parts().commits.refuse(outage);
        KayException unknown = KayException.inDoubt(new CommitException("No answer, as commits cannot be written: "
                + outage.getMessage() + ". The call may take effect or not; repeat it only with a request id", outage));
        domains().forEach(domain -> parts().expiry.failDomain(domain, unknown));
    }

    /** The store answers. */
    public void admitAgain() {
        if (parts().commits.isRefusing()) {
            parts().commits.admitAgain();
        }
    }

    private List<Integer> domains() {
        return endpoint().others().stream().filter(other -> !parts().registry.fronts().contains(other)).toList();
    }

    /** A domain of this machine that ends in any other way is replaced. */
    @Override
    public Optional<String> whyEnded() {
        return super.whyEnded()
                .or(() -> local.stream().flatMap(one -> new Vitals(one.parts()).deadWorkers().stream()).findFirst());
    }

    // Sending

    /** The domain whose worker calls. That must not wait for a commit, which would wait for it. */
    private @Nullable Engine caller() {
        for (Engine domain : local) {
            if (domain.parts().workers.isCurrent()) {
                return domain;
            }
        }
        return null;
    }

    @Override
    <A> void sendNow(Id<A> to, Message<? super A> message) {
        Assembly sender = Objects.requireNonNullElse(caller(), this).parts();
        sender.ingress.submit(Policy.USER, sender.ingress.encode(Envelope.MESSAGE, to.bits(),
                sender.registry.finder().find(message.getClass()), limits.checked(message)));
    }

    @Override
    <A> void sendNow(KeyAddress<A> to, Message<? super A> message) {
        Engine caller = caller();
        if (caller == null) {
            super.sendNow(to, message);
        } else {
            caller.sendNow(to, message);
        }
    }

    @Override
    <A> void sendNow(KeyedSpawning<A> birth, Message<? super A> message) {
        Engine caller = caller();
        if (caller == null) {
            super.sendNow(birth, message);
        } else {
            caller.sendNow(birth, message);
        }
    }

    /**
     * A stream holds each answer until a commit. So a question that may be stale goes straight to its domain, unless that
     * is on another machine or about to move.
     */
    @Override
    <T> T route(Object to, Object question, Function<Asks, T> asking) {
        if (parts().asks.staleness(question.getClass()).isZero() || !parts().lifeCycle.accepting()) {
            return super.route(to, question, asking);
        }
        int home = Id.domain(switch (to) {
            case Id<?> id -> id.bits();
            case KeyAddress<?> key -> parts().registry.recipient(key).to();
            default -> parts().ingress.encode(Envelope.SPAWN, to).to();
        });
        for (Engine domain : local) {
            if (domain.domain() == home && domain.phase() == Phase.RUNNING && !domain.streams().lock().isRefusing()) {
                try {
                    return domain.route(to, question, asking);
                } catch (ActorSystemStoppedException | CommitException e) {
                    if (e.mayTakeEffect()) {
                        throw e;
                    }
                }
            }
        }
        return super.route(to, question, asking);
    }

    @Override
    public void together(Runnable sending) {
        Engine caller = caller();
        if (caller == null) {
            together(List.copyOf(local), 0, sending);
        } else {
            caller.together(sending);
        }
    }

    private void together(List<Engine> domains, int next, Runnable sending) {
        if (next == domains.size()) {
            super.together(sending);
        } else {
            domains.get(next).together(() -> together(domains, next + 1, sending));
        }
    }

    /** Only a domain of this machine gives an id without a round trip. */
    @Override
    <A> Id<A> spawnNow(Spawning<A> spawning) {
        Engine caller = caller();
        if (caller != null) {
            return caller.spawnNow(spawning);
        }
        parts().lifeCycle.requireBefore(Phase.STOPPING);
        parts().durability.requireWritable();
        for (List<Engine> open = running(); !open.isEmpty(); open = running()) {
            Engine domain = inTurn(open);
            try {
                return domain.spawnNow(spawning);
            } catch (ActorSystemStoppedException e) {
                if (e.mayTakeEffect() || running().contains(domain)) {
                    throw e;
                }
            }
        }
        return spawnElsewhere(spawning);
    }

    private <A> Id<A> spawnElsewhere(Spawning<A> spawning) {
        try {
            return this.<A>spawnAndTellNow(spawning, Envelope.TRY_SPAWN).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RefusedException) {
                LOG.info("The birth by {} was refused; use trySpawn to learn why", StoredName.of(spawning.getClass()));
                return Id.none();
            }
            throw e.getCause() instanceof KayException known ? known : e;
        }
    }

    /** By a stream even to a domain of this machine, so that the answer survives a move. */
    @Override
    <A> CompletableFuture<Id<A>> spawnAndTellNow(Object spawning, byte kind) {
        if (spawning instanceof KeyedSpawning) {
            return super.spawnAndTellNow(spawning, kind);
        }
        List<Integer> domains = running().stream().map(Engine::domain).toList();
        if (domains.isEmpty()) {
            domains = domains();
        }
        return parts().asks.spawnIn(inTurn(domains), limits.checked(spawning), parts().settings.sending().askTimeout());
    }

    private <T> T inTurn(List<T> candidates) {
        return candidates.get(Math.floorMod(births.getAndIncrement(), candidates.size()));
    }

    private List<Engine> running() {
        return local.stream()
                .filter(domain -> domain.parts().lifeCycle.accepting() && domain.parts().commits.end() == null)
                .toList();
    }

    @Override
    <A> CompletableFuture<Optional<Id<A>>> findNow(KeyAddress<A> key) {
        if (parts().settings.readOnly()) { // it has no streams
            return shown().stream()
                    .map(domain -> domain.inspection.find(key))
                    .reduce(CompletableFuture.completedFuture(Optional.empty()),
                            (one, next) -> one.thenCombine(next, (a, b) -> a.or(() -> b)));
        }
        KeyedRecipient recipient = parts().registry.possibleRecipient(key);
        if (recipient == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return route(key, key, asks -> asks.find(recipient));
    }

    @Override
    TimerSetter timerSetter() {
        return timers;
    }

    // The domains of this machine

    @Override
    List<NamedTimer> listTimers() {
        return timers.list();
    }

    @Override
    List<Assembly> shown() {
        return local.stream().map(Engine::parts).toList();
    }

    @Override
    public List<Panic> panics() {
        return local.stream()
                .flatMap(domain -> domain.panics().stream())
                .sorted(Comparator.comparing(Panic::time))
                .toList();
    }

    @Override
    public CompletableFuture<Long> resume(Predicate<? super Panic> which, ResumeAction action) {
        requireOutside("resume");
        return running().stream()
                .map(domain -> domain.parts().resolver.resume(which, action))
                .reduce(CompletableFuture.completedFuture(0L), (sum, next) -> sum.thenCombine(next, Long::sum));
    }

    @Override
    public CompletableFuture<Void> resume(long panic, ResumeAction action) {
        requireOutside("resume");
        return withPanic(panic).parts().resolver.resume(panic, action);
    }

    @Override
    public CompletableFuture<Void> rollBackAndDrop(long panic) {
        requireOutside("rollBackAndDrop");
        return withPanic(panic).parts().resolver.rollBackAndDrop(panic);
    }

    @Override
    public CompletableFuture<Long> rollBackAndDrop(Predicate<? super Panic> which) {
        requireOutside("rollBackAndDrop");
        return running().stream()
                .map(domain -> domain.parts().resolver.rollBackAndDrop(which))
                .reduce(CompletableFuture.completedFuture(0L), (sum, next) -> sum.thenCombine(next, Long::sum));
    }

    private Engine withPanic(long panic) {
        List<Engine> found =
                local.stream().filter(one -> one.panics().stream().anyMatch(open -> open.number() == panic)).toList();
        if (found.size() != 1) {
            throw new IllegalArgumentException(found.isEmpty()
                    ? "There is no unresolved panic " + panic + " on this machine; unresolved panics: "
                            + panics().stream().map(Panic::number).toList()
                    : "Several domains have a panic " + panic + "; choose it by a predicate, or by its domain");
        }
        return found.getFirst();
    }

    @Override
    public CompletableFuture<Snapshot> snapshot() {
        List<CompletableFuture<Snapshot>> taken = running().stream().map(Engine::snapshot).toList();
        if (taken.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new SnapshotException("This machine runs no domain at present; take the snapshot on another one"));
        }
        return CompletableFuture.allOf(taken.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> sum(taken.stream().map(CompletableFuture::join).toList()));
    }

    @Override
    public Optional<Snapshot> restored() {
        return Optional.ofNullable(restored);
    }

    @Override
    public List<String> restoreReport() {
        return local.stream()
                .flatMap(one -> one.restoreReport().stream().map(line -> "Domain " + one.domain() + ": " + line))
                .toList();
    }

    /** With the name and time of the newest, and the longest pause and duration. */
    private Snapshot sum(List<Snapshot> snapshots) {
        return snapshots.stream()
                .sorted(Comparator.comparing(Snapshot::time))
                .reduce((one, next) -> new Snapshot(next.name(), next.time(), one.instances() + next.instances(),
                        one.messages() + next.messages(), one.bytes() + next.bytes(), one.written() + next.written(),
                        Collections.max(List.of(one.pause(), next.pause())),
                        Collections.max(List.of(one.duration(), next.duration()))))
                .orElseGet(() -> new Snapshot("elsewhere", parts().execution.now(), 0, 0, 0, 0, Duration.ZERO,
                        Duration.ZERO));
    }

    @Override
    public boolean isInHandler() {
        return local.stream().anyMatch(Engine::isInHandler);
    }

    @Override
    public SetUp setUp() {
        return SetUp.onStore(parts());
    }
}
