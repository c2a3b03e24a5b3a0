package io.kay.internal.step;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.DomainLostException;
import io.kay.Id;
import io.kay.PanickedException;
import io.kay.UnknownMessageException;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.step.StepProtocol.Announce;
import io.kay.internal.step.StepProtocol.Begin;
import io.kay.internal.step.StepProtocol.End;
import io.kay.internal.step.StepProtocol.Poll;
import io.kay.internal.step.StepProtocol.Report;
import io.kay.internal.step.StepProtocol.Request;

/** The steps of one system: those that its callers have begun, and its shares in those of the whole cluster. Any thread. */
public final class Steps {

    private static final Duration REVIEW_PERIOD = Duration.ofMillis(100);
    /** A share is kept for so long after the limit of its step, whose leader must be gone then. */
    private static final long ORPHAN_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int KEPT_ENDS = 256;

    private final StepHost host;
    private final Registry registry;
    private final Mailbox[] ofApplication;
    private final DeadRecipients deadRecipients = new DeadRecipients();
    /** It guards no other data. */
    private final AtomicLong numbers;
    // Both by the id of the step, and sorted so that seeded runs repeat.
    private final Map<String, StepRun> runs = new ConcurrentSkipListMap<>();
    private final Map<String, DomainStep> shares = new ConcurrentSkipListMap<>();
    /** The last responses to {@link End}, by the id of the step, for a leader that has not got one. Guarded by itself. */
    private final SequencedMap<String, CompletableFuture<Report>> ends = new LinkedHashMap<>();
    /** Volatile: set after a share is added, and cleared by the review before it reads the shares. */
    private final AtomicBoolean reviewDue = new AtomicBoolean();

    /** Offers the domain to the leaders of steps. No earlier start of it has used the numbers from the given one on. */
    public Steps(StepHost host, long firstNumber) {
        this.host = host;
        this.registry = host.registry();
        this.ofApplication = Backlog.ofApplication(host);
        this.numbers = new AtomicLong(firstNumber);
        host.calls()
                .serve(StepProtocol.SERVICE,
                        request -> respond(StepProtocol.readRequest(request)).thenApply(StepProtocol::write));
    }

    /** As {@link io.kay.ActorSystem#step(Id, io.kay.Message, Duration)}. */
    public CompletableFuture<Void> begin(Id<?> all, Object message, Duration limit) {
        MessageType type = registry.messages().of(message);
        if (!all.isAll() || Id.domain(all.bits()) != Id.EVERYWHERE) {
            throw new IllegalArgumentException(
                    "A step goes to all instances of a type or trait, not to " + all + "; use the id from all()");
        } else if (!isHandledByAll(all.bits(), type)) {
            throw new IllegalArgumentException("Not all actor types of " + all + " run on the server and handle "
                    + StepRun.name(type) + "; give the step a type or trait that does");
        } else if (!limit.isPositive()) {
            throw new IllegalArgumentException("The limit of a step is " + limit + "; use a positive one");
        }
        requireUsable();
        List<Integer> domains = Stream.concat(Stream.of(registry.domain()), registry.others().all().stream())
                .filter(domain -> !registry.fronts().contains(domain))
                .toList();
        if (domains.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new DomainLostException("This machine knows no domain yet. Begin the step when it has joined"));
        }
        String id = registry.domain() + "." + Long.toHexString(numbers.incrementAndGet());
        StepRun run = new StepRun(host, this::respond, new Announce(id, domains, all.bits(), type.codec().name(),
                type.codec().schema(), host.ingress().encoded(type, message).payload(), Durations.nanos(limit)), type);
        runs.put(id, run);
        UserCode.whenDone(run.result, (_, _) -> runs.remove(id));
        if (host.lifeCycle().isStopped()) { // the stop may have missed it
            host.callbacks().fail(run.result, host.stopped());
        } else {
            run.start();
        }
        return run.result;
    }

    private boolean isHandledByAll(long to, MessageType message) {
        RegisteredType<?>[] types = registry.types(to);
        return types.length > 0 && Arrays.stream(types).allMatch(type -> type.understands(message));
    }

    private void requireUsable() {
        host.lifeCycle().requireBefore(LifeCycle.Phase.STOPPING);
        host.ingress().durability().requireWritable();
    }

    /** A leader repeats a request whose response has not come, so each may arrive several times, and late. */
    private CompletableFuture<Report> respond(Request request) {
        CompletableFuture<Report> report;
        try {
            report = switch (request) {
                case Announce announcement -> announce(announcement);
                case Begin _ -> {
                    DomainStep share = share(request);
                    share.begin();
                    yield share.poll(0);
                }
                case Poll poll -> share(request).poll(poll.expected());
                case End end -> registry.isAlone() ? end(end) : endOnce(end);
            };
        } catch (RuntimeException refused) {
            return CompletableFuture.completedFuture(Report.of(refused));
        }
        // Like any answer, the news of a panic leaves only when a crash cannot undo it.
        return report.thenCompose(made -> made.failure() instanceof PanickedException ? whenDurable(made)
                : CompletableFuture.completedFuture(made));
    }

    private CompletableFuture<Report> announce(Announce announcement) {
        requireUsable();
        if (!registry.isAlone() && endOf(announcement) != null) {
            throw new IllegalStateException("The step has ended"); // nobody waits for this response
        }
        DomainStep share =
                new DomainStep(host, announcement,
                        EncodedMessage.checked(typeOf(announcement), announcement.payload()));
        share.hold(); // a repeated request must not find the step idle before it is announced
        DomainStep known = shares.putIfAbsent(announcement.step(), share);
        if (known != null) {
            return known.poll(0);
        }
        registry.steps().add(share);
        reviewLater();
        share.announce(ofApplication);
        share.release();
        return share.poll(0);
    }

    private MessageType typeOf(Announce announcement) {
        for (MessageType type : registry.messages().all()) {
            if (type.codec().name().equals(announcement.message())
                    && type.codec().schema().equals(announcement.schema()) && isHandledByAll(announcement.to(), type)) {
                return type;
            }
        }
        throw new UnknownMessageException("Domain " + registry.domain() + " lacks " + announcement.message()
                + " or has another version of it, so the step has not begun."
                + " Try again when all machines have one version of the application");
    }

    private DomainStep share(Request request) {
        DomainStep share = shares.get(request.step());
        if (share == null) {
            throw new DomainLostException("Domain " + registry.domain() + " has moved or restarted during the step");
        }
        return share;
    }

    private @Nullable CompletableFuture<Report> endOf(Request request) {
        synchronized (ends) {
            return ends.get(request.step());
        }
    }

    private CompletableFuture<Report> endOnce(End end) {
        CompletableFuture<Report> response = new CompletableFuture<>();
        synchronized (ends) {
            CompletableFuture<Report> earlier = ends.putIfAbsent(end.step(), response);
            if (earlier != null) {
                return earlier;
            } else if (ends.size() > KEPT_ENDS) {
                ends.pollFirstEntry();
            }
        }
        try {
            var _ = end(end).thenAccept(response::complete);
        } catch (RuntimeException refused) {
            response.complete(Report.of(refused));
        }
        return response;
    }

    private CompletableFuture<Report> end(End end) {
        DomainStep share = share(end);
        forget(end.step(), share);
        RuntimeException failure = share.end();
        share.reportDeadRecipients(deadRecipients);
        Report ended = Report.ended(share.failures());
        return !end.whole() ? CompletableFuture.completedFuture(ended)
                : failure != null ? CompletableFuture.completedFuture(Report.of(failure)) : whenDurable(ended);
    }

    private void forget(String id, DomainStep share) {
        shares.remove(id);
        registry.steps().remove(share);
    }

    private CompletableFuture<Report> whenDurable(Report report) {
        CompletableFuture<Report> durable = new CompletableFuture<>();
        UserCode.whenDone(host.results().committed(report), (_, failure) -> durable.complete(failure == null ? report
                : Report.of(failure instanceof RuntimeException known ? known : new IllegalStateException(failure))));
        return durable;
    }

    private void reviewLater() {
        if (reviewDue.compareAndSet(false, true)) {
            host.timers().after(REVIEW_PERIOD, this::review);
        }
    }

    private void review() {
        reviewDue.set(false);
        if (!shares.isEmpty()) {
            reviewLater();
        }
        long now = host.time().nanoTime();
        shares.forEach((id, share) -> {
            share.review(now);
            if (share.overdue(now) > ORPHAN_NANOS && host.time().timesOut()) {
                forget(id, share);
                var _ = share.end();
            }
        });
    }

    /** The system has stopped. The caller must run the abandonments added, which call user continuations. */
    public void abandonAll(RuntimeException reason, List<Runnable> abandonments) {
        shares.values().forEach(share -> share.fail(reason));
        runs.values().forEach(run -> abandonments.add(() -> run.result.completeExceptionally(reason)));
    }
}
