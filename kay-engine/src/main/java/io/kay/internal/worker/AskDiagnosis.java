package io.kay.internal.worker;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.Panic;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.guard.CodeLocation;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.panic.Panics;
import io.kay.internal.reply.Diagnosis;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.Registry;
import io.kay.internal.turn.run.BroadcastPass;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;

/**
 * Explains why an answer has not arrived: which instance was asked, whether it is alive, and what its partition is
 * doing. The result is a momentary view from outside the partition. Each partition is inspected once, so several asks
 * that expire together cost one inspection. One thread; makes no worker wait.
 */
public final class AskDiagnosis implements Diagnosis {

    private static final int MAX_WORKERS = 4;

    private final LifeCycle lifeCycle;
    private final Registry registry;
    private final Partitions partitions;
    private final Workers workers;
    private final SlowCalls slowCalls;
    private final Panics panics;
    private final TimeSource time;
    private final Map<Mailbox, String> known = new HashMap<>();

    public AskDiagnosis(LifeCycle lifeCycle, Registry registry, Partitions partitions, Workers workers,
            SlowCalls slowCalls,
            Panics panics, TimeSource time) {
        this.lifeCycle = lifeCycle;
        this.registry = registry;
        this.partitions = partitions;
        this.workers = workers;
        this.slowCalls = slowCalls;
        this.panics = panics;
        this.time = time;
    }

    /** Formats nanoseconds as seconds, with one decimal. */
    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f", (double) nanos / TimeUnit.SECONDS.toNanos(1));
    }

    @Override
    public String of(long to) {
        String waiting = registry.fronts().whyWaiting(Id.domain(to)).orElse(null);
        if (waiting != null) {
            return waiting;
        }
        if (!registry.isHere(to) && registry.isReachable(to)) {
            if (OtherDomains.isGuest(Id.domain(to))) {
                return new Id<>(to) + " lives in a page of a browser, which is busy or has lost its connection";
            }
            return lifeCycle.commits()
                    .storeFailure()
                    .orElseGet(() -> new Id<>(to) + " belongs to domain " + Id.domain(to)
                            + ", whose machine is down, busy or cannot be reached");
        }
        if (Id.slot(to) == Id.ALL_SLOTS) {
            return of(registry.mailboxesOf(to));
        }
        Partition partition = partitions.of(to);
        if (partition == null) {
            return "no instance has the id " + new Id<>(to);
        }
        if (notStarted()) {
            return NOT_STARTED;
        }
        String asked = Id.version(to) == 0 ? " was asked by its key" : " " + new Id<>(to) + alive(partition, to);
        return partition.type().name() + asked + "; " + of(partition.mailbox())
                + (partition.turn().transactions().locked() > 0
                        ? "; transactions have locked instances there, and its diagnosis in the inspector says by whom"
                        : "")
                + handles(partition.type().definition());
    }

    private static String handles(ActorTypeDefinition<?> type) {
        return IntStream.range(0, type.handled().size()).anyMatch(type::answersLater)
                ? "; if the handler took an Answer, nobody has answered that yet"
                : "";
    }

    static final String NOT_STARTED =
            "the system has not started: it handles messages after start(), in a Spring application when all beans"
                    + " exist";

    private boolean notStarted() {
        return lifeCycle.phase() == LifeCycle.Phase.NEW;
    }

    /** A running partition if there is any, else one that is not idle or is paused. */
    @Override
    public String of(List<Mailbox> several) {
        if (notStarted()) {
            return NOT_STARTED;
        }
        for (Mailbox mailbox : several) {
            if (activity(mailbox) != null) {
                return of(mailbox);
            }
        }
        return several.stream()
                .filter(mailbox -> !mailbox.isIdle() || mailbox.isPaused())
                .findFirst()
                .map(this::of)
                .orElse("all partitions are idle");
    }

    @Override
    public String of(Mailbox partition) {
        return known.computeIfAbsent(partition, this::look);
    }

    /** Reads while the owner may write: the result may be stale, and is empty if the read fails for that reason. */
    private static String alive(Partition partition, long id) {
        try {
            return partition.store().find(id) >= 0 ? " is alive"
                    : partition.store().unborn(id)
                            ? " is not alive yet: it was not spawned, or its spawn was not handled yet"
                            : " is dead";
        } catch (RuntimeException _) {
            return "";
        }
    }

    private String look(Mailbox partition) {
        String name = "partition " + partition.index() + " of " + partition.type().name();
        Activity activity = activity(partition);
        if (activity != null) {
            return name + " " + runs(activity, partition) + waiting(partition);
        }
        if (workers.all().stream().anyMatch(worker -> worker.isCurrentThread() && worker.runs(partition))) {
            return name + " is run by this thread, " + Thread.currentThread().getName() + waiting(partition);
        }
        if (partition.isPaused()) {
            return name + " is paused" + because(partition) + waiting(partition);
        }
        if (!partition.isScheduled()) {
            return name + " is idle" + waiting(partition);
        }
        return name + " waits for a worker" + waiting(partition) + busy();
    }

    private @Nullable Activity activity(Mailbox partition) {
        for (Worker worker : workers.all()) {
            Activity activity = worker.activity();
            if (activity != null && activity.lane() == partition.lane() && !worker.isCurrentThread()) {
                return activity;
            }
        }
        return null;
    }

    private String runs(Activity activity, Mailbox partition) {
        StackTraceElement[] stack = activity.worker().stack();
        String place = CodeLocation.of(stack);
        long found = slowCalls.since(activity);
        boolean first =
                partitions.of(partition).turn().hasJustBegun() && !CodeLocation.contains(stack, BroadcastPass.class);
        long since = found != 0 ? found : first ? activity.since() : 0;
        String on = " on " + activity.worker().name();
        return since != 0 ? "runs " + place + " for " + seconds(time.nanoTime() - since) + " s" + on
                : "runs " + place + " in a turn that has taken " + seconds(time.nanoTime() - activity.since()) + " s"
                        + on;
    }

    private static String waiting(Mailbox partition) {
        long messages = partition.messages();
        return messages <= 0 ? "" : ", " + messages + (messages == 1 ? " message waits" : " messages wait");
    }

    private String because(Mailbox partition) {
        return panics.all()
                .stream()
                .filter(panic -> panics.concerns(panic, registry.all(partition.type().type()).bits()))
                .findFirst()
                .map(Panic::number)
                .map(number -> " until panic " + number + " is resolved")
                .orElse(" after a panic");
    }

    private String busy() {
        return workers
                .all()
                .stream()
                .map(Worker::activity)
                .filter(activity -> activity != null && !activity.worker().isCurrentThread())
                .limit(MAX_WORKERS)
                .map(activity -> "; " + registry.mailbox(activity.lane()).type().name() + " "
                        + runs(activity, registry.mailbox(activity.lane())))
                .collect(Collectors.joining());
    }
}
