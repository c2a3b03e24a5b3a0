package io.kay.events.operate;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.context.ApplicationEventPublisher;

import io.kay.events.runtime.Operated.Backlog;
import io.kay.events.runtime.Operated.Failure;
import io.kay.events.runtime.Operated.Repair;
import io.kay.internal.guard.Fingerprint;
import io.kay.spring.boot.actuate.repair.Audit;
import io.kay.spring.boot.actuate.repair.Problem;

/** Carries out what an operator asks for, and leaves a record of it in the log and as an audit event. */
final class Repairs {

    static final String AUDIT_TYPE = "KAY_EVENTS_REPAIR";

    private static final Log logger = LogFactory.getLog(Repairs.class);
    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final Pattern ID = Pattern.compile("[\\w.:-]{1,100}");

    /**
     * What an action applies to.
     *
     * @param type absent for skip-all, and for a failure beyond those that are listed
     * @param count for skip-all, how many waited just before it
     */
    record Change(String action, String kind, String name, @Nullable String id, @Nullable String type, long count)
            implements OperationResponseBody {}

    private final Audit audit;

    Repairs(ApplicationEventPublisher audit) {
        this.audit = new Audit(audit, AUDIT_TYPE);
    }

    /** Refuses an unknown action, and one that lacks its id or has one too many. */
    static Repair parse(@Nullable String action, @Nullable String id) {
        Repair repair = Arrays.stream(Repair.values())
                .filter(one -> word(one).equals(action))
                .findFirst()
                .orElseThrow(
                        () -> Problem.badRequest("action is " + (action == null ? "missing" : Problem.quote(action))
                                + "; use retry, skip, skip-all or accept"));
        if (repair == Repair.SKIP_ALL && id != null) {
            throw Problem.badRequest("skip-all drops all that waits, and takes no id; use skip to drop one");
        }
        if (repair != Repair.SKIP_ALL && (id == null || !ID.matcher(id).matches())) {
            throw Problem.badRequest("id is " + (id == null ? "missing" : Problem.quote(id)) + "; " + action
                    + " needs the id of a failure, as a GET of this path lists them");
        }
        return repair;
    }

    private static String word(Repair repair) {
        return repair.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The backlog is what a look has shown just now. The user is empty if unknown. */
    Change apply(SharedLook look, Backlog backlog, Repair repair, @Nullable String id, String user) {
        Optional<Failure> failure = backlog.failures().stream().filter(one -> one.id().equals(id)).findFirst();
        Change change = new Change(word(repair), look.kind(), backlog.name(), id,
                failure.map(Failure::type).orElse(null), id == null ? backlog.waiting() : 1);
        if (change.count() > 0 && await(look, change.action(), LONGEST,
                () -> look.part().repair(change.name(), id == null ? "" : id, repair),
                cause -> record(change, user, "unknown", cause))) {
            record(change, user, "applied", null);
            return change;
        }
        String subject = Findings.subject(look, backlog.name());
        if (id == null) {
            throw Problem.conflict("The " + subject + " has nothing that skip-all could drop");
        }
        if (failure.isPresent() && failure.get().diverged() && repair == Repair.SKIP) {
            throw Problem
                    .conflict("The " + subject + " has not failed at " + id + ", so skip does not apply. Its position"
                            + " has diverged: compare the data of kay and the database, then use accept");
        }
        if (failure.isPresent() && !failure.get().diverged() && repair == Repair.ACCEPT) {
            throw Problem
                    .conflict("No position has diverged at " + id + ", so accept does not apply; use retry or skip");
        }
        if (failure.isPresent()) {
            throw Problem.conflict(change.action() + " does not apply to the failure " + id + " of the " + subject
                    + ", or that has ended just now; a GET of this path lists the failures");
        }
        throw Problem.notFound("The " + subject + " has no failure " + id + " to " + change.action()
                + ". It may be done or dropped by now; a GET of this path lists the failures");
    }

    /** Repairs a group. The last batch may begin just before its time is over, and take as long again. */
    GroupRepair.Result apply(SharedLook look, GroupRepair repair, String user) {
        Optional<Fingerprint> group = Optional.ofNullable(repair.choose());
        GroupRepair.Result result = await(look, repair.action(), LONGEST.multipliedBy(2).plus(look.timeout()),
                repair::carryOut, _ -> group.ifPresent(cause -> record(repair.action(), cause, null, user)));
        if (result.done() + result.unknown() > 0) {
            group.ifPresent(cause -> record(repair.action(), cause, result, user));
        }
        return result;
    }

    private void record(String action, Fingerprint cause, GroupRepair.@Nullable Result result, String user) {
        String outcome = result == null ? "unknown" : result.unknown() > 0 ? "incomplete" : "applied";
        logger.warn(action + " by " + Audit.shown(user) + " for the " + cause.kind() + " \"" + cause.name() + "\": "
                + (result == null ? "some" : result.done()) + " of the group " + cause.id() + " of " + cause.message()
                + "; outcome " + outcome);
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        data.put("action", action);
        data.put("kind", cause.kind());
        data.put("name", cause.name());
        data.put("group", cause.id());
        data.put("type", cause.message());
        data.put("count", result == null ? null : result.done());
        data.put("outcome", outcome);
        audit.publish(user, data);
    }

    /**
     * Runs a repair on a thread of its own, as it may block, and as a retried call is no part of the operator's trace.
     *
     * @param inDoubt records a repair whose outcome is unknown, with what it has thrown
     */
    private static <T> T await(SharedLook look, String action, Duration limit, Callable<T> repair,
            Consumer<@Nullable Throwable> inDoubt) {
        FutureTask<T> task = new FutureTask<>(repair);
        Thread.ofVirtual().name("kay-events-repair").inheritInheritableThreadLocals(false).start(task);
        try {
            return task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            String why = e instanceof TimeoutException ? "no answer within " + limit.toSeconds() + " s"
                    : SharedLook.describe(e);
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
                why = "the request was interrupted";
            }
            inDoubt.accept(e.getCause());
            throw Problem.unavailable(action + " may or may not take effect; look before you repeat it. Cause: " + why);
        } finally {
            look.forget();
        }
    }

    private void record(Change change, String user, String outcome, @Nullable Throwable cause) {
        String what = change.id() == null ? "all " + change.count() + " waiting"
                : (change.type() == null ? "" : change.type() + " ") + change.id();
        logger.warn(
                change.action() + " by " + Audit.shown(user) + " for the "
                        + change.kind() + " \"" + change.name() + "\": " + what + "; outcome " + outcome,
                cause);
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        data.put("action", change.action());
        data.put("kind", change.kind());
        data.put("name", change.name());
        data.put("id", change.id());
        data.put("type", change.type());
        data.put("count", change.count());
        data.put("outcome", outcome);
        audit.publish(user, data);
    }

}
