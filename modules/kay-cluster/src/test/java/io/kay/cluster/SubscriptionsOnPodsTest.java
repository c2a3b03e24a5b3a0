package io.kay.cluster;

import static io.kay.cluster.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.Id;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.link.guest.Guest;
import io.kay.subscription.PageWatcher;
import io.kay.subscription.SubscriptionListener;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.Subscriptions;

/** Subscribers and pages at the fronts of pods with real sockets, while domains move and pods die. */
@Slow
@Promise(page = "docs/out-of-kay.md#subscriptions",
        value = "A subscriber gets an error when its domain moves, and a dead pod leaves no ghosts in presence")
class SubscriptionsOnPodsTest {

    private static final int DOMAINS = 2;
    private static final List<Integer> KEYS = IntStream.range(0, 12).boxed().toList();

    @ActorType
    static class Stage implements SubscriptionListener, PageWatcher {

        record Line(int number) {}

        private World world;
        @Key private int number;
        private int lines;
        private Map<Long, String> listeners;
        private List<Id<Alarm>> pages;
        private int told;

        public void say() { world.emit(new Line(++lines)); }

        public List<Line> enter(String name) {
            listeners.put(world.subscription(), name);
            return IntStream.rangeClosed(1, lines).mapToObj(Line::new).toList();
        }

        public void left(Ended ended) { listeners.remove(ended.subscription()); }

        public List<String> listeners() { return List.copyOf(listeners.values()); }

        public void show(Id<Alarm> page) {
            pages.add(page);
            world.watchPage(page);
        }

        public void gone(DomainGone gone) {
            told++;
            pages.removeIf(gone::holds);
        }

        public List<Integer> pagesAndNotices() { return List.of(pages.size(), told); }
    }

    private static final class Listener implements Flow.Subscriber<Stage.Line> {

        final List<Integer> lines = new CopyOnWriteArrayList<>();
        volatile @Nullable Throwable failure;

        Listener(ClusteredSystem pod, int key, String name) {
            Subscriptions.of(pod.system())
                    .subscribe(stages(pod).key(key), Stage.Line.class, stage -> stage.enter(name))
                    .subscribe(this);
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Stage.Line line) {
            lines.add(line.number());
        }

        @Override
        public void onError(Throwable thrown) {
            failure = thrown;
        }

        @Override
        public void onComplete() {
            failure = new AssertionError("No stage dies");
        }
    }

    private final Pods pods;

    SubscriptionsOnPodsTest(@TempDir Path directory) {
        pods = new Pods(new MemoryStore(directory));
    }

    @AfterEach
    void stop() {
        pods.close();
    }

    private ClusteredSystem start() {
        ClusteredSystem pod =
                pods.join(DOMAINS, () -> Pods.withoutClerks().actorType(Stage.class).failurePolicy(FailurePolicy.UNDO));
        pod.start();
        return pod;
    }

    private static Actors<Stage> stages(ClusteredSystem pod) {
        return pod.system().actors(Stage.class);
    }

    private static Id<Alarm> page(ClusteredSystem pod) {
        int alarms = Id.type(pod.system().all(Alarm.class).bits());
        Guest guest = Objects.requireNonNull(pod.system().guests().orElseThrow().admit(Set.of(alarms)));
        guest.join(new AlarmPage(pod.system()));
        int incarnation = guest.incarnation();
        return new Id<>(Id.bits(guest.domain(), alarms, (incarnation >>> 4) << 16 | 1, (incarnation & 15) << 8 | 1));
    }

    @Test
    void aMoveEndsTheSubscriptionsOfItsDomainAndTheirListenersResumeOnAnyPod() {
        ClusteredSystem first = start();
        Pods.awaitSpread(first);
        List<Listener> early = KEYS.stream().map(key -> new Listener(first, key, "early")).toList();
        KEYS.forEach(key -> stages(first).of(key).say());
        eventually(() -> assertThat(early).allSatisfy(each -> assertThat(each.lines).containsExactly(1)));

        ClusteredSystem second = start();
        Pods.awaitSpread(first, second);
        List<Listener> late = KEYS.stream().map(key -> new Listener(first, key, "late")).toList();
        KEYS.forEach(key -> stages(second).of(key).say());

        int moved = second.systems().getFirst().domain();
        for (int key : KEYS) {
            boolean hasMoved = Id.domain(stages(first).find(key).join().orElseThrow().bits()) == moved;
            eventually(() -> {
                assertThat(late.get(key).lines).containsExactly(1, 2);
                assertThat(early.get(key).lines).hasSize(hasMoved ? 1 : 2);
                assertThat(early.get(key).failure instanceof SubscriptionLostException).isEqualTo(hasMoved);
                assertThat(stages(first).of(key).listeners()).hasSize(hasMoved ? 1 : 2).contains("late");
            });
        }
        assertThat(early).anyMatch(each -> each.failure != null).anyMatch(each -> each.failure == null);
    }

    @Test
    void aClusterThatDiesAsAWholeComesBackWithoutListenersOrPages() {
        ClusteredSystem[] old = {start(), start()};
        Pods.awaitSpread(old);
        for (int key : KEYS) {
            var _ = new Listener(old[key % 2], key, "old");
            stages(old[0]).of(key).show(page(old[key % 2]));
        }
        eventually(() -> KEYS.forEach(key -> assertThat(stages(old[0]).of(key).listeners()).hasSize(1)));
        pods.connect(old[1], false);
        pods.kill(old[0]);
        pods.kill(old[1]);

        ClusteredSystem next = start();
        Pods.awaitSpread(next);

        eventually(() -> KEYS.forEach(key -> {
            assertThat(stages(next).of(key).listeners()).isEmpty();
            assertThat(stages(next).of(key).pagesAndNotices()).containsExactly(0, 1);
        }));
    }

    @Test
    void aDeadPodLeavesNeitherListenersNorPagesAndOnlyTheirStagesAreTold() {
        ClusteredSystem first = start();
        ClusteredSystem second = start();
        Pods.awaitSpread(first, second);
        Id<Alarm> dying = page(second);
        Id<Alarm> staying = page(first);
        for (int key : KEYS) {
            var _ = new Listener(second, key, "dying");
            stages(first).of(key).show(key % 2 == 0 ? dying : staying);
        }
        eventually(() -> KEYS.forEach(key -> assertThat(stages(first).of(key).listeners()).hasSize(1)));

        pods.kill(second);
        first.cluster().remove(second.machine());
        Pods.awaitSpread(first);

        eventually(() -> KEYS.forEach(key -> {
            assertThat(stages(first).of(key).listeners()).isEmpty();
            assertThat(stages(first).of(key).pagesAndNotices()).isEqualTo(key % 2 == 0 ? List.of(0, 1) : List.of(1, 0));
        }));
    }
}
