package io.kay.spring.boot.actuate.endpoint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.kay.ActorSystem;
import io.kay.Panic;
import io.kay.ResumeAction;
import io.kay.internal.guard.Fingerprint;
import io.kay.internal.guard.Thrown;
import io.kay.spring.boot.actuate.endpoint.GroupsDescriptor.Group;
import io.kay.spring.boot.actuate.endpoint.GroupsDescriptor.Member;
import io.kay.spring.boot.actuate.repair.Grouping;
import io.kay.spring.boot.actuate.repair.Seen;

/** The panics of one domain by cause. There are few: a hundred for each type, and a hundred more. */
record PanicGroups(GroupOperations domain) {

    private static final String RETRY = PanicOperations.name(ResumeAction.RETRY_MESSAGE);
    private static final List<String> ACTIONS = Stream
            .concat(Stream.of(PanicOperations.DROP), Stream.of(ResumeAction.values()).map(PanicOperations::name))
            .toList();

    private ActorSystem system() {
        return domain.instances().system();
    }

    private static Fingerprint cause(Panic panic) {
        return new Fingerprint("panic", panic.type(), panic.subject(), Thrown.classOf(panic.cause()),
                Fingerprint.place(panic.cause()));
    }

    GroupsDescriptor list(int members, boolean show) {
        Map<Fingerprint, String> scopes = new HashMap<>();
        Grouping<Member> grouping = new Grouping<>(members, Member::time);
        for (Panic panic : system().panics()) {
            Fingerprint cause = cause(panic);
            scopes.merge(cause, panic.scope().name(), Group::wider);
            grouping.add(cause, panic.time(),
                    () -> new Member(domain.domain(), "panics/" + panic.number(), panic.time(),
                            panic.id().isNone() || panic.id().isAll() ? null : panic.id().toString(),
                            domain.key(panic.type(), panic.before(), show)));
        }
        return new GroupsDescriptor(grouping.tallies()
                .map(tally -> Group.of(domain.domain(), tally, scopes.get(tally.cause()), ACTIONS))
                .sorted(Group.ORDER)
                .toList(), grouping.notGrouped(), List.of());
    }

    RepairedDescriptor repair(String group, Seen seen, String action) {
        List<Panic> before = system().panics();
        List<Panic> chosen = of(group, before).filter(panic -> seen.covers(panic.time())).limit(seen.count()).toList();
        List<Panic> done = resolve(chosen, action);
        // Also after a drop, as the messages that have waited may throw at the same place.
        boolean handled = done.isEmpty() || domain.awaitHandled(done.getFirst().type());

        List<Panic> after = system().panics();
        long refused = chosen.stream().filter(panic -> isAmong(panic, after)).count();
        List<Panic> fresh = after.stream().filter(panic -> !isAmong(panic, before)).toList();
        boolean retried = action.equals(RETRY);
        long again = done.stream()
                .filter(panic -> retried && fresh.stream()
                        .anyMatch(other -> other.id().equals(panic.id()) && other.subject().equals(panic.subject())))
                .count();
        return new RepairedDescriptor(action, done.size(), again, retried && !handled && again < done.size(), refused,
                seen.count() - done.size() - refused, of(group, after).count(), List.of(), null);
    }

    private static Stream<Panic> of(String group, List<Panic> panics) {
        return panics.stream().filter(panic -> cause(panic).id().equals(group));
    }

    private static boolean isAmong(Panic panic, List<Panic> panics) {
        return panics.stream().anyMatch(other -> other.number() == panic.number());
    }

    /** Returns those that are resolved. One that the action does not suit stays, and keeps no other from it. */
    private List<Panic> resolve(List<Panic> chosen, String action) {
        List<CompletableFuture<List<Panic>>> begun = new ArrayList<>();
        for (Panic panic : chosen) {
            try {
                begun.add((action.equals(PanicOperations.DROP) ? system().rollBackAndDrop(panic.number())
                        : system().resume(panic.number(), PanicOperations.action(action)))
                        .thenApply(_ -> List.of(panic))
                        .exceptionallyCompose(failure -> isAmong(panic, system().panics())
                                ? CompletableFuture.completedFuture(List.of())
                                : CompletableFuture.failedFuture(failure)));
            } catch (IllegalArgumentException _) {
                // The action does not suit it, or somebody else was faster. The caller sees which by the open panics.
            } catch (UnsupportedOperationException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
        }
        var _ = domain.instances()
                .waiting()
                .await(CompletableFuture.allOf(begun.toArray(CompletableFuture<?>[]::new)),
                        ParkedOperations.CHANGE_TIME);
        return begun.stream().flatMap(one -> one.join().stream()).toList();
    }
}
