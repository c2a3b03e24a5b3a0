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

import io.kay.AskTimeoutException;
import io.kay.internal.guard.UserCode;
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
 * counting. One thread at a time.
 */
final class StepRun {

    private static final Duration ARRIVAL_CHECK = Duration.ofMillis(1);
    /** The domains notice the limit first, as they can tell why it was exceeded. */
    private static final long GRACE_NANOS = 1_000_000_000;

    final CompletableFuture<Void> result;
    private final StepHost host;
    private final Function<Request, CompletableFuture<Report>> ownDomain;
    private final Announce announcement;
    private final MessageType message;
    private final List<Integer> domains;
    private final String id;
    private final long since;
    private final Joiner joiner = new Joiner();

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
        announceAfter(domains.stream().filter(domain -> !isOwn(domain)).map(host.arrival()::apply).toList());
    }

    private void announceAfter(List<BooleanSupplier> arrivals) {
        if (arrivals.stream().allMatch(BooleanSupplier::getAsBoolean)) {
            round(_ -> announcement, this::beginIfAnnounced);
        } else if (goesOn()) {
            host.timers().after(ARRIVAL_CHECK, () -> host.callbacks().run(() -> announceAfter(arrivals)));
        }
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
        boolean late = host.time().nanoTime() - since - GRACE_NANOS >= announcement.limitNanos();
        if (result.isDone() || (late && host.time().timesOut())) {
            fail(new AskTimeoutException(late(message, Duration.ofNanos(announcement.limitNanos()))
                    + "Messages between domains have not arrived. Check the links and the commits of all machines"));
            return false;
        }
        return true;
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
            fail(thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown);
        }
    }

    private CompletableFuture<Report> call(int domain, Request request) {
        if (isOwn(domain)) {
            return ownDomain.apply(request);
        }
        return host.calls()
                .call(domain, StepProtocol.SERVICE, StepProtocol.write(request), host.callTimeout())
                .handle((response, failure) -> failure == null ? StepProtocol.readReport(domain, response)
                        : Report.of(whyNoResponse(domain, failure)));
    }

    private RuntimeException whyNoResponse(int domain, Throwable failure) {
        Throwable cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause()
                : failure;
        if (!host.lifeCycle().accepting()) {
            return host.stopped();
        }
        return StepProtocol.lost(domain, cause.getMessage());
    }

    private boolean isOwn(int domain) {
        return domain == host.registry().domain();
    }

    /** A domain that does not hear of the end forgets the step some time after its limit. */
    private void fail(Throwable reason) {
        for (int domain : domains) {
            var _ = call(domain, new End(id, false));
        }
        host.callbacks().fail(result, reason);
    }
}
