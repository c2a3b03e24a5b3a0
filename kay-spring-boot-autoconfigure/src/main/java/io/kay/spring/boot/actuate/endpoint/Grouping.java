package io.kay.spring.boot.actuate.endpoint;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.PanicScope;
import io.kay.guard.Fingerprint;
import io.kay.spring.boot.actuate.endpoint.GroupsDescriptor.Group;
import io.kay.spring.boot.actuate.endpoint.GroupsDescriptor.Member;

/** Counts the failures of one domain by cause, oldest first, and keeps only the first of each. One thread at a time. */
final class Grouping {

    /** Panics first, as they pause something. */
    static final Comparator<Group> ORDER = Comparator.comparing((Group group) -> group.scope() == null)
            .thenComparing(Comparator.comparingLong(Group::count).reversed())
            .thenComparing(Group::id);

    private static final List<String> WIDER_FIRST = List.of(PanicScope.SYSTEM.name(), PanicScope.TYPE.name(),
            PanicScope.INSTANCE.name());

    private final int domain;
    private final int members;
    private final Map<Fingerprint, Tally> tallies = new LinkedHashMap<>();
    private long notGrouped;

    private static final class Tally {

        final List<Member> members = new ArrayList<>();
        long count;
        Instant oldest = Instant.MAX;
        Instant newest = Instant.MIN;
        @Nullable String scope;
    }

    /** Keeps so many members of each group. */
    Grouping(int domain, int members) {
        this.domain = domain;
        this.members = members;
    }

    void add(Fingerprint cause, Instant time, @Nullable String scope, Supplier<Member> member) {
        if (tallies.size() >= GroupsDescriptor.MAX_GROUPS && !tallies.containsKey(cause)) {
            notGrouped++;
            return;
        }
        Tally tally = tallies.computeIfAbsent(cause, _ -> new Tally());
        tally.count++;
        tally.oldest = earlier(tally.oldest, time);
        tally.newest = later(tally.newest, time);
        tally.scope = wider(tally.scope, scope);
        if (tally.members.size() < members) {
            tally.members.add(member.get());
        }
    }

    long notGrouped() {
        return notGrouped;
    }

    List<Group> groups(List<String> actions) {
        List<Group> groups = new ArrayList<>();
        tallies.forEach((cause, tally) -> groups.add(new Group(cause.id(), Seen.text(domain, tally.count, tally.newest),
                cause.kind(), cause.name(), cause.message(), cause.exception(), cause.place(), tally.count,
                tally.oldest, tally.newest, tally.scope, actions, tally.members)));
        groups.sort(ORDER);
        return groups;
    }

    /** The parts of a group in different domains as one, with so many members. */
    static Group merge(Group one, Group other, int members) {
        List<Member> both = new ArrayList<>(one.members());
        both.addAll(other.members());
        return new Group(one.id(), Seen.both(one.seen(), other.seen()), one.kind(), one.type(), one.message(),
                one.exception(), one.place(), one.count() + other.count(), earlier(one.oldest(), other.oldest()),
                later(one.newest(), other.newest()), wider(one.scope(), other.scope()),
                one.actions().stream().filter(other.actions()::contains).toList(),
                both.stream().sorted(Comparator.comparing(Member::time)).limit(members).toList());
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private static @Nullable String wider(@Nullable String one, @Nullable String other) {
        return one != null && (other == null || WIDER_FIRST.indexOf(one) < WIDER_FIRST.indexOf(other)) ? one : other;
    }
}
