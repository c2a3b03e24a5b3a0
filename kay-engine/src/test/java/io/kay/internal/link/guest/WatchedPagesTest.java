package io.kay.internal.link.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.internal.route.GuestType;
import io.kay.subscription.PageWatcher;

/** A page that closes is told to the instances that watch it, and to no other. */
@Promise(page = "docs/out-of-kay.md#subscriptions", value = "Presence keeps no ghost of a page that has closed")
class WatchedPagesTest {

    @ActorType
    static class Hall implements PageWatcher {
        private World world;
        private Id<Hall> id;
        @Key private int number;
        private List<Id<Watcher>> visitors;
        private int told;

        public void enter(Id<Watcher> visitor, boolean refuses) {
            visitors.add(visitor);
            world.watchPage(visitor);
            if (refuses) {
                throw new RefusedException("No");
            }
        }

        public void gone(DomainGone gone) {
            told++;
            visitors.removeIf(gone::holds);
        }

        public void watchItself() { world.watchPage(id); }

        public Fate close() { return Fate.DIE; }

        public int visitors() { return visitors.size(); }

        public int told() { return told; }
    }

    @TempDir Path directory;
    private Engine system;
    private Actors<Hall> halls;

    @BeforeEach
    void start() {
        system = new ActorSystemBuilder().actorType(Hall.class)
                .workers(2)
                .failurePolicy(FailurePolicy.UNDO)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(directory))
                .commits(true)
                .guests(List.of(GuestType.of(Watcher.class)))
                .start();
        halls = system.actors(Hall.class);
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private void build(int count) {
        system.together(() -> IntStream.range(0, count).forEach(hall -> halls.send(hall, Hall::told)));
    }

    private int calls() {
        return system.collect(halls.all(), halls.question(Hall::told), Collectors.summingInt(told -> told)).join();
    }

    @Test
    void twentyPagesThatCloseAmongManyHallsMakeTwentyCalls() {
        build(10_000);
        List<Page> pages = IntStream.range(0, 21).mapToObj(_ -> new Page(system)).toList();
        for (int i = 0; i < pages.size(); i++) {
            halls.of(i % 5).enter(pages.get(i).watcher(1), false);
        }
        halls.of(1).enter(pages.get(1).watcher(2), false); // the same page again
        assertThatThrownBy(() -> halls.of(9).enter(pages.get(1).watcher(1), true)).isInstanceOf(RefusedException.class);

        pages.subList(1, 21).forEach(page -> page.guest.leave());

        await().until(() -> IntStream.range(0, 5).map(hall -> halls.of(hall).visitors()).sum() == 1);
        assertThat(calls()).isEqualTo(20);
        assertThat(system.timers()).as("what is kept for the page that stays").hasSize(1);
    }

    @Test
    void aRestartTellsOnlyTheHallsThatHadVisitors() {
        build(100);
        halls.of(7).enter(new Page(system).watcher(1), false);

        system.close();
        start();

        await().until(() -> halls.of(7).visitors() == 0);
        assertThat(calls()).isOne();
        assertThat(system.timers()).isEmpty();
    }

    @Test
    void aHallThatHearsOfAPageOnlyAfterItsEndIsToldAtOnce() {
        Page page = new Page(system);
        halls.of(1).enter(page.watcher(1), false);
        page.guest.leave();
        await().until(() -> halls.of(1).visitors() == 0);

        halls.of(1).enter(page.watcher(1), false);

        await().until(() -> halls.of(1).visitors() == 0);
    }

    @Test
    void aHallThatDiesLeavesNothingBehindAndOnlyPagesCanBeWatched() {
        halls.of(1).enter(new Page(system).watcher(1), false);
        assertThatThrownBy(halls.of(1)::watchItself).hasStackTraceContaining("is not in a page");

        halls.of(1).close();

        assertThat(system.timers()).isEmpty();
    }
}
