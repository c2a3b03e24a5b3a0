package io.kay.internal.step;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.AskTimeoutException;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.UserCode;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCallException.Reason;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.Joiner;
import io.kay.internal.step.StepProtocol.Announce;
import io.kay.internal.step.StepProtocol.Begin;
import io.kay.internal.step.StepProtocol.End;
import io.kay.internal.step.StepProtocol.Poll;
import io.kay.internal.step.StepProtocol.Report;
import io.kay.internal.step.StepProtocol.Request;

/**
 * Leads one step through all domains, from the system of its caller. In each round, every domain gets a request and
 * responds with a report.
 *
 * <p>The domains report at different moments, so one round proves nothing. The step has ended if two rounds in a row find
 * all domains idle, with no work in between, and each has received what the others have sent. This is Mattern's double
 * counting.
 *
 * <p>A request without a response is repeated for as long as the cluster has the domain on some machine. So a pause or a
 * broken link only delays the step. A domain that has moved or restarted answers that it does not know the step. One thread
 * at a time leads, and any thread repeats.
 */
final class StepRun {

    private static final Duration ARRIVAL_CHECK = Duration.ofMillis(1);
    /** The domains notice the limit first, as they can tell why it was exceeded. */
    private static final long GRACE_NANOS = 1_000_000_000;
    /** After so long without a response, the leader looks whether the cluster still has the domain. */
    private static final Duration ATTEMPT = Duration.ofSeconds(2);
    private static final Duration REPEAT_PAUSE = Duration.ofMillis(50);

    final CompletableFuture<Void> result;
    private final StepHost host;
    private final Function<Request, CompletableFuture<Report>> ownDomain;
    private final Announce announcement;
    private final MessageType message;
    private final List<Integer> domains;
    private final String id;
    private final long since;
    private final Joiner joiner = new Joiner();
    /** Why no request is worth repeating. Volatile: set by any response or failure, read before each repetition. */
    private volatile @Nullable Throwable doom;

    StepRun(StepHost host, Function<Request, CompletableFuture<Report>> ownDomain, Announce announcement,
            MessageType message) {
        this.host = host;
        this.ownDomain = ownDomain;
        this.announcement = announcement;
        this.message = message;
        this.domains = announcement.domains();
        this.id = announcement.step();
        this.since = host.time().nanoTime();
        this.result = host.results()
                .of("the step of " + name(message), host.registry().mailboxesOf(announcement.to()), joiner);
    }

    static String name(MessageType message) {
        return message.codec().type().getSimpleName();
    }

    /** The first sentence of a timeout. */
    static String late(MessageType message, Duration limit) {
        return "The step of " + name(message) + " has not ended within " + limit + ". ";
    }

    /** Requests do not travel with messages, so the first one waits until the caller's earlier messages have arrived. */
    void start() {
        announceAfter(domains.stream()
                .<BooleanSupplier>map(domain -> isOwn(domain) ? () -> true : host.arrival().apply(domain))
                .toList());
    }

    private void announceAfter(List<BooleanSupplier> arrivals) {
        if (arrivals.stream().allMatch(BooleanSupplier::getAsBoolean)) {
            round(_ -> announcement, this::beginIfAnnounced);
        } else if (goesOn() && areAwaited(arrivals)) {
            host.timers().after(ARRIVAL_CHECK, () -> host.callbacks().run(() -> announceAfter(arrivals)));
        }
    }

    /** Ends the step if messages wait for a domain that stays away. */
    private boolean areAwaited(List<BooleanSupplier> arrivals) {
        if (elapsed() < Durations.nanos(host.absence()) || !host.time().timesOut()) {
            return true;
        }
        for (int i = 0; i < domains.size(); i++) {
            if (!arrivals.get(i).getAsBoolean() && isAway(domains.get(i))) {
                fail(StepProtocol.lost(domains.get(i), "No machine runs it"));
                return false;
            }
        }
        return true;
    }

    private boolean isAway(int domain) {
        return host.calls().machineOf(domain).isEmpty();
    }

    private long elapsed() {
        return host.time().nanoTime() - since;
    }

    private void beginIfAnnounced(List<Report> reports) {
        if (!goesOn()) {
            return;
        }
        if (reports.stream().allMatch(Report::idle)) {
            round(_ -> new Begin(id), this::pollAfter);
        } else {
            round(_ -> new Poll(id, 0), this::beginIfAnnounced);
        }
    }

    private void pollAfter(List<Report> before) {
        round(index -> new Poll(id, sentTo(index, before)), reports -> {
            if (hasEnded(before, reports)) {
                round(_ -> new End(id, true), this::conclude);
            } else if (goesOn()) {
                pollAfter(reports);
            }
        });
    }

    private void conclude(List<Report> last) {
        last.stream()
                .map(Report::unhandled)
                .filter(Objects::nonNull)
                .reduce(Failures::sum)
                .ifPresentOrElse(failures -> host.callbacks().fail(result, failures.ofStep(name(message))),
                        this::succeed);
    }

    /** This may be a worker, on which the caller's continuations must not run. */
    private void succeed() {
        Runnable completion = () -> result.complete(null);
        if (!joiner.offer(completion)) {
            host.callbacks().run(completion);
        }
    }

    private boolean hasEnded(List<Report> before, List<Report> reports) {
        return reports.equals(before) && IntStream.range(0, domains.size())
                .allMatch(
                        index -> reports.get(index).idle() && reports.get(index).received() == sentTo(index, reports));
    }

    private static long sentTo(int index, List<Report> reports) {
        return reports.stream().mapToLong(report -> report.sent().get(index)).sum();
    }

    /** Ends the step if its caller has cancelled it, or its time is over. */
    private boolean goesOn() {
        if (isOver()) {
            fail(timeout("Messages between domains have not arrived"));
            return false;
        }
        return true;
    }

    private boolean isOver() {
        return result.isDone() || (elapsed() - GRACE_NANOS >= announcement.limitNanos() && host.time().timesOut());
    }

    private AskTimeoutException timeout(String why) {
        return new AskTimeoutException(late(message, Duration.ofNanos(announcement.limitNanos())) + why
                + ". Check the links and the commits of all machines");
    }

    /** Sends each domain the request for its index, and goes on with the reports unless one tells of a failure. */
    private void round(IntFunction<Request> request, Consumer<List<Report>> then) {
        List<CompletableFuture<Report>> responses =
                IntStream.range(0, domains.size()).mapToObj(i -> call(domains.get(i), request.apply(i))).toList();
        Runnable next = () -> {
            List<Report> reports = responses.stream().map(CompletableFuture::join).toList();
            for (Report report : reports) {
                if (report.failure() != null) {
                    fail(report.failure());
                    return;
                }
            }
            then.accept(reports);
        };
        UserCode.whenDone(CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new)), (_, _) -> {
            if (host.registry().isAlone()) {
                runOrFail(next);
            } else { // this may be a thread of the links
                host.callbacks().run(() -> runOrFail(next));
            }
        });
    }

    private void runOrFail(Runnable action) {
        Throwable thrown = UserCode.attempt(action::run);
        if (thrown != null) {
            fail(unwrapped(thrown));
        }
    }

    private CompletableFuture<Report> call(int domain, Request request) {
        if (host.registry().isAlone()) {
            return ownDomain.apply(request);
        }
        CompletableFuture<Report> response = isOwn(domain) ? ownDomain.apply(request) : callOther(domain, request);
        return response.thenApply(report -> {
            if (report.failure() != null) {
                doom = report.failure();
            }
            return report;
        });
    }

    private CompletableFuture<Report> callOther(int domain, Request request) {
        return host.calls()
                .call(domain, StepProtocol.SERVICE, StepProtocol.write(request), patience(request))
                .thenApply(response -> StepProtocol.readReport(domain, response))
                .exceptionallyCompose(failure -> repeat(domain, request, unwrapped(failure)));
    }

    /** The links hold a request while its domain is away, and nothing has happened yet before the announcement. */
    private Duration patience(Request request) {
        long forAbsent = Math.min(Durations.nanos(host.absence()), announcement.limitNanos()) - elapsed();
        return request instanceof Announce && forAbsent > ATTEMPT.toNanos() ? Duration.ofNanos(forAbsent) : ATTEMPT;
    }

    private CompletableFuture<Report> repeat(int domain, Request request, Throwable failure) {
        RuntimeException reason = whyGiveUp(domain, failure);
        if (reason != null) {
            return CompletableFuture.completedFuture(Report.of(reason));
        }
        CompletableFuture<Boolean> paused = new CompletableFuture<>();
        host.timers().after(REPEAT_PAUSE, () -> host.callbacks().complete(paused, true));
        return paused.thenCompose(_ -> callOther(domain, request));
    }

    private @Nullable RuntimeException whyGiveUp(int domain, Throwable failure) {
        if (!host.lifeCycle().accepting()) {
            return host.stopped();
        } else if (doom instanceof RuntimeException known) {
            return known;
        } else if (isAway(domain) || !(failure instanceof DomainCallException ofLink)
                || ofLink.reason() == Reason.UNSUPPORTED) {
            return StepProtocol.lost(domain, failure.getMessage());
        }
        return isOver() ? timeout("Domain " + domain + " does not respond") : null;
    }

    private static Throwable unwrapped(Throwable thrown) {
        return thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
    }

    private boolean isOwn(int domain) {
        return domain == host.registry().domain();
    }

    /** A domain that does not hear of the end forgets the step some time after its limit. */
    private void fail(Throwable reason) {
        doom = reason;
        for (int domain : domains) {
            var _ = call(domain, new End(id, false));
        }
        host.callbacks().fail(result, reason);
    }
}
