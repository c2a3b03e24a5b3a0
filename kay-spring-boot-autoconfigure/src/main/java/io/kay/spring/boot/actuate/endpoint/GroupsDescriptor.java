package io.kay.spring.boot.actuate.endpoint;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Panics and parked messages by cause: panics first, and then the largest group first. It travels as JSON, also between
 * versions of kay.
 *
 * @param notGrouped the failures whose causes did not fit into the list
 */
record GroupsDescriptor(List<Group> groups, long notGrouped, List<Unanswered> unanswered)
        implements OperationResponseBody {

    static final int MAX_GROUPS = 100;

    /**
     * The failures with one {@link io.kay.guard.Fingerprint}.
     *
     * @param seen a {@link Seen}
     * @param scope the most that one of its panics pauses; absent for parked messages
     * @param members the oldest
     */
    record Group(String id, String seen, String kind, String type, String message, String exception, String place,
            long count, Instant oldest, Instant newest, @Nullable String scope, List<String> actions,
            List<Member> members) {}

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
