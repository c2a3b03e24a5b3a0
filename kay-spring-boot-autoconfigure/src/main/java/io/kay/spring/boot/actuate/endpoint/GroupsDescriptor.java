package io.kay.spring.boot.actuate.endpoint;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.PanicScope;
import io.kay.internal.guard.Fingerprint;
import io.kay.spring.boot.actuate.repair.Grouping;

/**
 * Panics and parked messages by cause: panics first, and then the largest group first. It travels as JSON.
 *
 * @param notGrouped the failures whose causes did not fit into the list
 */
record GroupsDescriptor(List<Group> groups, long notGrouped, List<Unanswered> unanswered)
        implements OperationResponseBody {

    /**
     * The failures with one {@link Fingerprint}.
     *
     * @param seen for each domain, its number, a hyphen and its {@code Seen}, with {@code _} between domains. Each has its own, as the clocks of machines differ
     * @param scope the most that one of its panics pauses; absent for parked messages
     * @param members the oldest
     */
    record Group(String id, String seen, String kind, String type, String message, String exception, String place,
            long count, Instant oldest, Instant newest, @Nullable String scope, List<String> actions,
            List<Member> members) {

        /** Panics first, as they pause something. */
        static final Comparator<Group> ORDER = Comparator.comparing((Group group) -> group.scope() == null)
                .thenComparing(Comparator.comparingLong(Group::count).reversed())
                .thenComparing(Group::id);
        private static final List<String> WIDER_FIRST =
                List.of(PanicScope.SYSTEM.name(), PanicScope.TYPE.name(), PanicScope.INSTANCE.name());

        static Group of(int domain, Grouping.Tally<Member> tally, @Nullable String scope, List<String> actions) {
            Fingerprint cause = tally.cause();
            return new Group(cause.id(), domain + "-" + tally.seen(), cause.kind(), cause.name(), cause.message(),
                    cause.exception(), cause.place(), tally.count(), tally.members().getFirst().time(), tally.newest(),
                    scope, actions, tally.members());
        }

        /** Joins the part of this group that another domain has, and keeps so many members. */
        Group plus(Group other, int kept) {
            return new Group(id, seen + "_" + other.seen, kind, type, message, exception, place, count + other.count,
                    oldest.isBefore(other.oldest) ? oldest : other.oldest,
                    newest.isAfter(other.newest) ? newest : other.newest,
                    scope == null || other.scope == null ? null : wider(scope, other.scope),
                    actions.stream().filter(other.actions::contains).toList(),
                    Stream.concat(members.stream(), other.members.stream())
                            .sorted(Comparator.comparing(Member::time))
                            .limit(kept)
                            .toList());
        }

        static String wider(String scope, String other) {
            return WIDER_FIRST.indexOf(scope) < WIDER_FIRST.indexOf(other) ? scope : other;
        }
    }

    /**
     * One failure.
     *
     * @param evidence the route that has its evidence, and that repairs it alone
     * @param id of the instance
     * @param key of the instance, sanitized
     */
    record Member(int domain, String evidence, Instant time, @Nullable String id, @Nullable Object key) {}

    /** A domain of which something is missing. Only a cluster has a machine. */
    record Unanswered(int domain, @Nullable String machine, String reason) {}
}
