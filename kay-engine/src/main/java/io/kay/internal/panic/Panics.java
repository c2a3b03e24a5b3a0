package io.kay.internal.panic;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.KayException;
import io.kay.Panic;
import io.kay.PanicListener;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.ResumeAction;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;

/** The unresolved panics of one system, and the scopes they pause. Any thread. */
public final class Panics {

    private static final Logger LOG = LoggerFactory.getLogger(Panic.class);
    /** With this many paused instances of a type, the next panic pauses the type. This bounds the evidence. */
    private static final int MAX_INSTANCES = 100;
    /** Maximum number of panics kept with a scope of type or system. */
    private static final int MAX_KEPT = 100;

    private final Registry registry;
    private final TimeSource time;
    private final List<PanicListener> listeners;
    private final Map<Long, PanicCase> cases = new TreeMap<>();
    private long numbers;
    /** Whether what is queued now is left to the next system. */
    private boolean left;
    private Runnable aroundPauses = () -> {};
    /** Panics to show, without those being resolved. Volatile: replaced under the lock of this object. */
    private volatile List<Panic> shown = List.of();

    /** By the order of their arrival, so that seeded runs repeat. */
    private final Map<Long, Waiter> waiters = new ConcurrentSkipListMap<>();
    private final AtomicLong waiterNumbers = new AtomicLong();

    private record Waiter(long to, Consumer<PanickedException> paused) {}

    public Panics(Registry registry, TimeSource time, List<PanicListener> listeners) {
        this.registry = registry;
        this.time = time;
        this.listeners = listeners;
    }

    /** Has an action run just before and just after types are paused or resumed. It runs under this object's lock. */
    public synchronized void aroundPauses(Runnable action) {
        aroundPauses = action;
    }

    public List<Panic> all() {
        return shown;
    }

    /**
     * Records a panic. From now on user messages in its scope stay queued.
     *
     * @param teller runs the listeners on a thread where they may wait for anything
     */
    public PanicCase panic(Mailbox mailbox, PanicEvidence evidence, PanicScope wanted, long turn, String worker,
            Executor teller) {
        PanicCase recorded;
        synchronized (this) {
            PanicScope scope = scope(mailbox.type(), wanted);
            Class<?> actor = mailbox.type().definition().type();
            Panic panic =
                    new Panic(++numbers, time.now(), scope, mailbox.type().name(), evidence.instance(),
                            evidence.message(), evidence.showBefore(actor), evidence.showAfter(actor), evidence.cause(),
                            mailbox.index(), turn, worker);
            boolean kept = scope == PanicScope.INSTANCE || further() < MAX_KEPT;
            recorded = new PanicCase(panic, mailbox, evidence, kept);
            if (kept) {
                cases.put(panic.number(), recorded);
                refresh();
            }
        }
        if (evidence.cause() instanceof ReplayedPanic) {
            return recorded;
        }
        Panic panic = recorded.panic();
        if (!listeners.isEmpty()) {
            teller.execute(() -> tell("PanicListener.onPanic", listener -> listener.onPanic(panic)));
        }
        return recorded;
    }

    /** Opens a panic of an earlier process again, without telling the listeners. */
    public synchronized void restore(Panic panic, Mailbox mailbox, PanicEvidence evidence) {
        numbers = Math.max(numbers, panic.number());
        cases.put(panic.number(), new PanicCase(panic, mailbox, evidence, true));
        refresh();
        LOG.error("Panic {} from before the restart is unresolved: {} {} threw on {}. Its scope {} handles only"
                + " essential messages until this is resolved by ActorSystem.resume", panic.number(), panic.type(),
                panic.id(), panic.subject(), panic.scope(), panic.cause());
    }

    /** Not under the lock: a listener may read the panics. */
    private void tell(String method, Consumer<PanicListener> what) {
        for (PanicListener listener : listeners) {
            UserCode.run(method, listener, () -> what.accept(listener));
        }
    }

    /** All unresolved panics. Under a cut. */
    public synchronized List<PanicCase> open() {
        return List.copyOf(cases.values());
    }

    private long further() {
        return cases.values().stream().filter(open -> open.panic().scope() != PanicScope.INSTANCE).count();
    }

    private PanicScope scope(RegisteredType<?> type, PanicScope wanted) {
        long standing = cases.values()
                .stream()
                .filter(open -> open.panic().scope() == PanicScope.INSTANCE && open.mailbox().type() == type)
                .count();
        return wanted == PanicScope.INSTANCE && standing >= MAX_INSTANCES ? PanicScope.TYPE : wanted;
    }

    /** Ends the handling of user messages. The last snapshot contains those that are left, for the next system. */
    public synchronized void leaveTheRest() {
        left = true;
        refresh();
    }

    private void refresh() {
        List<Panic> now = new ArrayList<>();
        boolean system = false;
        for (PanicCase open : cases.values()) {
            if (isOpen(open.panic())) {
                now.add(open.panic());
            }
            system |= open.panic().scope() == PanicScope.SYSTEM;
        }
        shown = List.copyOf(now);
        aroundPauses.run();
        for (RegisteredType<?> type : registry.types()) {
            type.paused(left || system || cases.values()
                    .stream()
                    .anyMatch(open -> open.panic().scope() == PanicScope.TYPE && open.mailbox().type() == type));
        }
        aroundPauses.run();
    }

    /**
     * Takes a case to resolve it. It is no longer shown, but its scope stays paused.
     *
     * @throws IllegalArgumentException if there is no such case, or this action cannot resolve it
     */
    public PanicCase take(long number, ResumeAction action) {
        PanicCase open = takeSilently(number, action);
        tell("PanicListener.onResume", listener -> listener.onResume(open.panic(), action));
        return open;
    }

    /** As {@link #take}, to roll its instance back and drop its message. */
    public PanicCase takeToDrop(long number) {
        PanicCase open = takeSilently(number, ResumeAction.SKIP_MESSAGE);
        tell("PanicListener.onRollBackAndDrop", listener -> listener.onRollBackAndDrop(open.panic()));
        return open;
    }

    private synchronized PanicCase takeSilently(long number, ResumeAction action) {
        PanicCase open = cases.get(number);
        if (open == null || open.isTaken()) {
            throw new IllegalArgumentException("There is no unresolved panic " + number + "; unresolved panics: "
                    + shown.stream().map(Panic::number).toList());
        }
        open.check(action);
        open.take();
        refresh();
        return open;
    }

    /** Returns a case that could not be resolved: it is shown again. */
    public synchronized void giveBack(PanicCase open) {
        open.giveBack();
        refresh();
    }

    /** Removes a resolved case: its scope resumes unless another panic pauses it. */
    public synchronized void resolved(PanicCase open) {
        cases.remove(open.panic().number());
        refresh();
    }

    /** Whether a panic is still a reason to refuse something: nobody has decided how it is resolved. */
    public boolean isOpen(Panic panic) {
        return awaitsResolution(panic) && !ReplayedPanic.isOverdue(panic.cause());
    }

    /** Whether the resolution of a panic has not begun. */
    public synchronized boolean awaitsResolution(Panic panic) {
        PanicCase open = cases.get(panic.number());
        return open != null && !open.isTaken();
    }

    /** Why a question to this address is refused, null if it is accepted or goes to another domain. */
    @Nullable
    public PanickedException reason(long to) {
        if (shown.isEmpty() || !registry.isHere(to)) {
            return null;
        }
        for (Panic panic : shown) {
            if (concerns(panic, to)) {
                return new PanickedException(panic);
            }
        }
        return null;
    }

    /**
     * As {@link #reason}, for work that is about to be queued and has no timeout: behind a later panic it would wait until
     * that is resolved. The waiter is added before the panics are read, and a panic is shown before the waiters are
     * read, so one of the two sees the other.
     *
     * @param result of the work; the caller must see to it that it completes, also if this returns a reason
     * @param paused runs after a turn, whenever a panic pauses the address before the result is complete
     */
    @Nullable
    public PanickedException reasonNowOrLater(long to, CompletableFuture<?> result,
            Consumer<PanickedException> paused) {
        long number = waiterNumbers.incrementAndGet();
        waiters.put(number, new Waiter(to, paused));
        UserCode.whenDone(result, (_, _) -> waiters.remove(number));
        return reason(to);
    }

    /** Tells the callers of {@link #reasonNowOrLater} whose addresses are paused. May run continuations of users. */
    public void tellWaiters() {
        for (Waiter waiter : waiters.values()) {
            PanickedException reason = reason(waiter.to);
            if (reason != null) {
                waiter.paused.accept(KayException.inDoubt(reason));
            }
        }
    }

    /** Whether questions to this address fail because of this panic. */
    public boolean concerns(Panic panic, long to) {
        return switch (panic.scope()) {
            case SYSTEM -> registry.isHere(to);
            case TYPE -> List.of(registry.types(to))
                    .stream()
                    .anyMatch(type -> type.name().equals(panic.type()));
            case INSTANCE -> to == panic.id().bits() && !panic.id().equals(Id.none());
        };
    }

    /** Further panics get higher numbers than this one. */
    public synchronized void numberAfter(long number) {
        numbers = Math.max(numbers, number);
    }
}
