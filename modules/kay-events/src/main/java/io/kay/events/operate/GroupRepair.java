package io.kay.events.operate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.events.runtime.Operated.Failing;
import io.kay.events.runtime.Operated.Repair;
import io.kay.internal.guard.Fingerprint;
import io.kay.internal.lifecycle.Pauses;
import io.kay.spring.boot.actuate.repair.Problem;
import io.kay.spring.boot.actuate.repair.Seen;

/** One action on what an operator has seen of a group: it chooses, repairs, and watches what follows. One thread. */
final class GroupRepair {

    /** It bounds the heap. The rest stays in the group. */
    private static final int MOST = 100_000;

    private static final int AT_ONCE = 1000;
    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofMillis(50), Duration.ofSeconds(1));

    /**
     * What the action has done.
     *
     * @param done how many were retried or skipped
     * @param failedAgain how many of those have failed another attempt and still wait
     * @param pending whether some of those have neither ended nor failed again yet
     * @param refused how many of the seen ones stay as they were, as time or room has run out, or skip does not apply
     * @param gone how many of the seen ones had ended before
     * @param unknown how many did not answer, so that the action may or may not take effect for them
     * @param remaining the failures with this cause afterwards, new ones included; absent if that is unknown
     * @param detail says why some are unknown
     */
    record Result(String action, long done, long failedAgain, boolean pending, long refused, long gone, long unknown,
            @Nullable Long remaining, @Nullable String detail) implements OperationResponseBody {}

    private record Chosen(String id, Id<?> holder, int ended) {}

    private final SharedLook look;
    private final String group;
    private final Repair repair;
    private final Seen seen;

    private final List<Chosen> chosen = new ArrayList<>();
    /** How many attempts were over before the action, by the id of the failure. */
    private final Map<String, Integer> done = new HashMap<>();
    private @Nullable Fingerprint cause;
    private long found;
    private long gone;
    private long unknown;
    private String firstProblem = "";

    private long failedAgain;
    private long unchanged;
    private @Nullable Long remaining;

    /** Throws a {@link Problem} if the action or what was seen is wrong. */
    GroupRepair(SharedLook look, String group, String seen, @Nullable String action) {
        this.seen = Seen.parse(seen)
                .orElseThrow(() -> Problem
                        .badRequest(Problem.quote(seen) + " is not the seen of a group; copy it from a GET of groups"));
        this.look = look;
        this.group = group;
        this.repair = switch (action) {
            case "retry" -> Repair.RETRY;
            case "skip" -> Repair.SKIP;
            case null, default -> throw Problem.badRequest("action is "
                    + (action == null ? "missing" : Problem.quote(action)) + "; a group takes retry or skip");
        };
    }

    String action() {
        return repair == Repair.RETRY ? "retry" : "skip";
    }

    /**
     * Finds the failures, and changes nothing.
     *
     * @return their cause; null if none is left
     */
    @Nullable
    Fingerprint choose() {
        try {
            look.part().failures().filter(this::isOfGroup).forEach(one -> {
                if (seen.covers(one.failure().since()) && ++found <= MOST) {
                    chosen.add(new Chosen(one.failure().id(), one.holder(), one.ended()));
                }
                if (one.failure().diverged() && repair == Repair.SKIP) {
                    throw Problem.conflict("Their position has diverged, so skip does not apply. Compare the data of"
                            + " kay and the database, then use accept");
                }
            });
        } catch (Problem problem) {
            throw problem;
        } catch (RuntimeException e) {
            throw Problem.unavailable("The failures are unknown, and nothing was changed: " + SharedLook.describe(e));
        }
        if (found > seen.count()) { // an older failure has changed its cause, or the clock of a pod is behind
            throw Problem
                    .conflict("The group has " + found + " failures where " + seen.count() + " were seen, so nothing"
                            + " was changed. List the groups again");
        }
        gone = seen.count() - found;
        return cause;
    }

    private boolean isOfGroup(Failing one) {
        Fingerprint print = Groups.cause(look, one);
        if (cause == null && print.id().equals(group)) {
            cause = print;
        }
        return print.equals(cause);
    }

    Result carryOut() throws InterruptedException {
        long begun = System.nanoTime();
        for (int from = 0; from < chosen.size() && System.nanoTime() - begun < LONGEST.toNanos(); from += AT_ONCE) {
            List<Chosen> batch = chosen.subList(from, Math.min(chosen.size(), from + AT_ONCE));
            List<CompletableFuture<Boolean>> answers = batch.stream().map(this::begin).toList();
            for (int i = 0; i < batch.size(); i++) {
                count(batch.get(i), answers.get(i));
            }
        }
        watch();
        return new Result(action(), done.size(), failedAgain, unchanged > 0,
                seen.count() - done.size() - gone - unknown, gone, unknown, remaining,
                unknown == 0 ? null
                        : "The action " + action() + " was applied to " + done.size() + ". For " + unknown + " it may"
                                + " or may not take effect; list the groups before you repeat it. Cause: "
                                + firstProblem);
    }

    private CompletableFuture<Boolean> begin(Chosen one) {
        try {
            return look.part().begin(cause == null ? "" : cause.name(), one.id(), one.holder(), repair);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void count(Chosen one, CompletableFuture<Boolean> answer) {
        try {
            if (answer.join()) {
                done.put(one.id(), one.ended());
            } else {
                gone++;
            }
        } catch (CompletionException e) {
            if (e.getCause() instanceof NoSuchInstanceException) {
                gone++;
            } else if (unknown++ == 0) {
                firstProblem = SharedLook.describe(e);
            }
        }
    }

    /** Nothing tells the end of an attempt, so it looks until each has ended or failed again, or the time is over. */
    private void watch() throws InterruptedException {
        long begun = System.nanoTime();
        for (int looks = 1; !lookAgain() && System.nanoTime() - begun < look.timeout().toNanos(); looks++) {
            Thread.sleep(PAUSES.after(looks));
        }
    }

    /** Returns whether there is nothing more to wait for. */
    private boolean lookAgain() {
        failedAgain = 0;
        unchanged = 0;
        try {
            remaining = look.part().failures().filter(one -> {
                // Each listener of an event has it under the same id.
                Integer before = cause != null && cause.name().equals(one.name()) ? done.get(one.failure().id()) : null;
                if (before != null && repair == Repair.RETRY && one.ended() > before) {
                    failedAgain++;
                } else if (before != null) {
                    unchanged++;
                }
                return isOfGroup(one);
            }).count();
            return unchanged == 0;
        } catch (RuntimeException _) { // the action is done, and the answer must say so
            remaining = null;
            unchanged = done.size() - failedAgain;
            return true;
        }
    }
}
