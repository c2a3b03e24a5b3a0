package io.kay.events.operate;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.Id;
import io.kay.events.operate.KayEventsEndpoint.Failed;
import io.kay.events.operate.KayEventsEndpoint.Unanswered;
import io.kay.events.runtime.Kind;
import io.kay.events.runtime.Operated;
import io.kay.events.runtime.Operated.Backlog;
import io.kay.events.runtime.Operated.Failing;
import io.kay.events.runtime.Operated.Failure;
import io.kay.internal.guard.Fingerprint;
import io.kay.spring.boot.actuate.repair.Grouping;

/**
 * The failures of all kinds by cause, the largest group first.
 *
 * @param notGrouped the failures that did not fit into the list
 * @param write whether this pod allows repairs
 */
record Groups(List<Group> groups, long notGrouped, List<Unanswered> unanswered, boolean write)
        implements OperationResponseBody {

    /**
     * The failures with one {@link Fingerprint}.
     *
     * @param waiting all that waits under the name, failed or not
     * @param members the oldest
     */
    record Group(String id, String seen, String kind, String name, String message, String exception, String place,
            long count, Instant oldest, Instant newest, long waiting, List<String> actions, List<Member> members) {}

    /** The id is that of the task's publisher, or of the listener's lane. */
    record Member(@Nullable String id, Failed failure) {}

    /**
     * Reads the failures only of those kinds that have some.
     *
     * @param describe sanitizes a failure under a name
     */
    static Groups of(Overview overview, BiFunction<String, Failure, Failed> describe, boolean write) {
        List<Group> groups = new ArrayList<>();
        List<Unanswered> unanswered = new ArrayList<>();
        long notGrouped = 0;
        for (Map.Entry<SharedLook, Sight> kind : overview.all().entrySet()) {
            SharedLook look = kind.getKey();
            switch (kind.getValue()) {
                case Sight.Unknown(String why) -> unanswered.add(new Unanswered(look.kind(), why));
                case Sight.Known known -> {
                    try {
                        notGrouped += add(look, known, describe, groups);
                    } catch (RuntimeException e) {
                        unanswered.add(new Unanswered(look.kind(), SharedLook.describe(e)));
                    }
                }
            }
        }
        groups.sort(Comparator.comparingLong(Group::count).reversed().thenComparing(Group::id));
        return new Groups(groups, notGrouped, unanswered, write);
    }

    /** Returns how many failures it has left out. */
    private static long add(SharedLook look, Sight.Known known, BiFunction<String, Failure, Failed> describe,
            List<Group> groups) {
        if (known.backlogs().stream().allMatch(backlog -> backlog.failing() == 0)) {
            return 0;
        }
        Grouping<Failing> grouping = new Grouping<>(Operated.LISTED, one -> one.failure().since());
        look.part().failures().forEach(one -> grouping.add(cause(look, one), one.failure().since(), () -> one));
        grouping.tallies().forEach(tally -> groups.add(group(tally, known, describe)));
        // The intake gives only the rows that its backlog lists.
        return grouping.notGrouped() + (look.part().kind() != Kind.INTAKE ? 0
                : known.backlogs().stream().mapToLong(one -> one.failing() - one.failures().size()).sum());
    }

    static Fingerprint cause(SharedLook look, Failing one) {
        return new Fingerprint(look.kind(), one.name(), one.failure().type(),
                Findings.exception(one.failure()).orElse(""),
                one.failure().diverged() ? "The position in its database has diverged" : one.place());
    }

    private static Group group(Grouping.Tally<Failing> tally, Sight.Known known,
            BiFunction<String, Failure, Failed> describe) {
        Fingerprint print = tally.cause();
        Failure first = tally.members().getFirst().failure();
        return new Group(print.id(), tally.seen().toString(), print.kind(), print.name(), print.message(),
                print.exception(),
                print.place(), tally.count(), first.since(), tally.newest(),
                known.of(print.name()).map(Backlog::waiting).orElse(0L),
                first.diverged() ? List.of("retry") : List.of("retry", "skip"),
                tally.members()
                        .stream()
                        .map(one -> new Member(instance(one), describe.apply(one.name(), one.failure())))
                        .toList());
    }

    private static @Nullable String instance(Failing one) {
        Id<?> id = one.publisher().isNone() ? one.holder() : one.publisher();
        return id.isNone() ? null : id.toString();
    }
}
