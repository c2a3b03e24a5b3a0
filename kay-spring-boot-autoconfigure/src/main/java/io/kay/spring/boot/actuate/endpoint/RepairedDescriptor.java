package io.kay.spring.boot.actuate.endpoint;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.spring.boot.actuate.endpoint.GroupsDescriptor.Unanswered;

/**
 * What an action on a group has done, in the domains that have answered. It travels as JSON, also between versions of
 * kay.
 *
 * @param done how many were retried, dropped, skipped or killed
 * @param failedAgain how many of those have failed again so far, by whatever cause
 * @param pending whether more may fail again, as not all retried messages are known to be handled
 * @param refused how many stay as they were: panics that the action does not suit, or messages for which time ran out
 * @param gone how many of the seen ones had left the group before
 * @param remaining the failures with this cause afterwards, new ones included; absent if that is unknown
 * @param detail says what is missing, if a domain is unanswered
 */
record RepairedDescriptor(String action, long done, long failedAgain, boolean pending, long refused, long gone,
        @Nullable Long remaining, List<Unanswered> unanswered, @Nullable String detail)
        implements OperationResponseBody {

    static RepairedDescriptor nothing(String action) {
        return new RepairedDescriptor(action, 0, 0, false, 0, 0, 0L, List.of(), null);
    }

    static RepairedDescriptor unanswered(String action, Unanswered domain) {
        return new RepairedDescriptor(action, 0, 0, false, 0, 0, null, List.of(domain), null);
    }

    RepairedDescriptor plus(RepairedDescriptor other) {
        List<Unanswered> missing = Stream.concat(unanswered.stream(), other.unanswered.stream()).toList();
        long allDone = done + other.done;
        long allAgain = failedAgain + other.failedAgain;
        String incomplete = "The action " + action + " was applied to " + allDone + ", of which " + allAgain
                + " failed again, but not in all domains. List the groups before you repeat it. "
                + missing.stream()
                        .map(one -> "Domain " + one.domain() + ": " + one.reason())
                        .collect(Collectors.joining(". "));
        return new RepairedDescriptor(action, allDone, allAgain, pending || other.pending, refused + other.refused,
                gone + other.gone, remaining == null || other.remaining == null ? null : remaining + other.remaining,
                missing, missing.isEmpty() ? null : incomplete);
    }
}
