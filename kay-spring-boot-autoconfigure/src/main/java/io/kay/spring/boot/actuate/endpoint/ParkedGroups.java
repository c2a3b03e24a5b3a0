package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Predicate;

import io.kay.Id;
import io.kay.internal.guard.Fingerprint;
import io.kay.parking.ParkedMessage;
import io.kay.parking.ParkedMessages;
import io.kay.spring.boot.actuate.endpoint.GroupsDescriptor.Member;
import io.kay.spring.boot.actuate.repair.Grouping;
import io.kay.spring.boot.actuate.repair.Seen;

/**
 * The parked messages of one domain by cause, for one request. They are read page by page and not kept. The filters run
 * on threads of the system, but one page after the other, so they need no lock.
 */
final class ParkedGroups {

    static final String KIND = "parked";
    static final List<String> ACTIONS = List.of("retry", "drop");

    /** After this, an action only counts what it leaves, so that its answer still has exact numbers. */
    private static final Duration ACTION_TIME = Duration.ofSeconds(60);

    static final Duration WALK_TIME = ACTION_TIME.plus(ParkedOperations.CHANGE_TIME);

    private static final int REMEMBERED = 1000;

    private final GroupOperations domain;
    /** By stack trace, and by cause: most messages repeat them. */
    private final Map<String, String> places = new HashMap<>();
    private final Map<Fingerprint, String> ids = new HashMap<>();

    ParkedGroups(GroupOperations domain) {
        this.domain = domain;
    }

    private Fingerprint cause(ParkedMessage one) {
        if (places.size() > REMEMBERED || ids.size() > REMEMBERED) {
            places.clear();
            ids.clear();
        }
        String place = places.computeIfAbsent(one.stackTrace(), trace -> Fingerprint.place(trace.lines()
                .skip(1)
                .takeWhile(line -> line.startsWith("\tat "))
                .map(line -> line.substring("\tat ".length()))));
        return new Fingerprint(KIND, one.type(), one.messageClass(), one.causeClass(), place);
    }

    private boolean isOf(String group, ParkedMessage one) {
        return ids.computeIfAbsent(cause(one), Fingerprint::id).equals(group);
    }

    Grouping<Member> group(int members, Duration timeout, boolean show) {
        Grouping<Member> grouping = new Grouping<>(members, Member::time);
        var _ = walk(ParkedMessages::count, timeout, one -> {
            grouping.add(cause(one), one.firstFailure(), () -> member(one, show));
            return false;
        });
        return grouping;
    }

    private Member member(ParkedMessage one, boolean show) {
        Object key = one.key().isPresent() ? domain.endpoint().parked().key(one, show)
                : domain.key(one.type(), one.before(), show);
        return new Member(domain.domain(), "parked/" + one.id(), one.firstFailure(),
                one.recipient().map(Id::toString).orElse(null), key);
    }

    /** A message keeps its first failure through its retries, and no two of a domain share one. */
    RepairedDescriptor repair(String group, Seen seen, String action) {
        boolean retry = action.equals("retry");
        Set<Instant> chosen = new HashSet<>();
        AtomicReference<String> type = new AtomicReference<>("");
        AtomicLong tooLate = new AtomicLong();
        long begun = System.nanoTime();
        long done;
        try {
            done = walk(retry ? ParkedMessages::retry : ParkedMessages::drop, WALK_TIME, one -> {
                if (chosen.size() + tooLate.get() >= seen.count() || !seen.covers(one.firstFailure())
                        || !isOf(group, one)) {
                    return false;
                }
                if (System.nanoTime() - begun > ACTION_TIME.toNanos()) {
                    tooLate.incrementAndGet();
                    return false;
                }
                type.set(one.type());
                return chosen.add(one.firstFailure());
            });
        } catch (KayEndpointException e) {
            throw KayEndpointException.unavailable("The action may have been applied to a part. " + e.getMessage());
        }
        boolean handled = !retry || done == 0 || domain.awaitHandled(type.get());

        long refused = tooLate.get();
        long gone = seen.count() - done - refused;
        AtomicLong again = new AtomicLong();
        try {
            long remaining = walk(ParkedMessages::count, ParkedOperations.CHANGE_TIME, one -> {
                again.addAndGet(retry && chosen.contains(one.firstFailure()) ? 1 : 0);
                return isOf(group, one);
            });
            return new RepairedDescriptor(action, done, Math.min(done, again.get()), !handled && again.get() < done,
                    refused, gone, remaining, List.of(), null);
        } catch (KayEndpointException _) { // the action is done, and the answer must say so
            return new RepairedDescriptor(action, done, 0, retry, refused, gone, null, List.of(), null);
        }
    }

    /** Gives the messages to a filter, oldest first. After the timeout, it ends with its next page. */
    private long walk(BiFunction<ParkedMessages, Predicate<ParkedMessage>, CompletableFuture<Long>> operation,
            Duration timeout, Predicate<ParkedMessage> filter) {
        ParkedMessages parked = domain.endpoint().parked().parked();
        if (parked == null) {
            return 0;
        }
        AtomicBoolean over = new AtomicBoolean();
        try {
            return domain.instances().waiting().await(operation.apply(parked, one -> {
                if (over.get()) {
                    throw new CancellationException();
                }
                return filter.test(one);
            }), timeout);
        } finally {
            over.set(true);
        }
    }
}
