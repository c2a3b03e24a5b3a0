package io.kay.internal.runs.state;

import static io.kay.internal.runs.state.Models.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.Answer;
import io.kay.External;
import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.CrashImage;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.runs.state.Models.Cell;
import io.kay.internal.runs.state.Models.Town;
import io.kay.internal.runs.state.Models.Walker;
import io.kay.query.Field;
import io.kay.query.Query;
import io.kay.sim.SeededRandom;
import io.kay.simulation.Simulation;
import io.kay.transaction.Unique;
import io.kay.value.GeneratedKey;

/** Saves and restores instances in one process. */
@Slow
@Promise(page = "docs/simulations.md#stop-and-go-on",
        value = "Restored instances go on as the saved ones, and what a checkpoint would lose is refused")
class SavedInstancesTest {

    private static final String STORED = "/stored/instances/instances-1.bin";

    @ActorType(name = "Walker")
    static class Reordered {

        private int x;
        private int number;
        private SeededRandom random;

        public String show() { return number + " at " + x + " with " + random; }
    }

    @ActorType(name = "Walker")
    static class Widened {

        private SeededRandom random;
        private int number;
        private long x;

        public long x() { return x; }
    }

    @ActorType
    static class Friend {

        record Circle(List<Id<Friend>> members) {}

        private Id<Friend> id;
        private Id<Friend> best = Id.none();
        private List<Id<Friend>> others = new ArrayList<>();
        private List<Circle> circles = new ArrayList<>();

        public void like(Id<Friend> friend) { best = friend; }

        public void know(Id<Friend> friend) { others.add(friend); }

        public void join(Id<Friend> friend) { circles.add(new Circle(List.of(friend))); }

        public void forget() {
            best = Id.none();
            others.clear();
            circles.clear();
        }

        public boolean likesItself() { return best.equals(id); }
    }

    @ActorType
    static class Numbered {

        @Key @GeneratedKey private long number;
        private int value;

        @Spawn
        public void born(int value) { this.value = value; }
    }

    @ActorType
    @ExpireWhenIdle("1h")
    static class Expiring {

        @Key private int number;

        public int number() { return number; }
    }

    @ActorType
    static class Remembering {

        private int paid;

        public void pay(@RequestId long request) { paid++; }
    }

    @ActorType
    static class Named {

        @Key private int number;
        @Unique private String name;

        @Spawn
        public void born(String name) { this.name = name; }
    }

    @ActorType
    static class Connected {

        private External<StringBuilder> log;

        public boolean has() { return log != null; }
    }

    @ActorType
    static class Late {

        private List<Answer<Integer>> waiting = new ArrayList<>();

        public int waiting() { return waiting.size(); }
    }

    private final List<Engine> systems = new ArrayList<>();
    private final Path folder;
    private final Path file;

    SavedInstancesTest(@TempDir Path folder) {
        this.folder = folder;
        this.file = folder.resolve("instances");
    }

    @AfterEach
    void stop() {
        systems.forEach(Engine::close);
    }

    private Engine start(ActorSystemBuilder builder) {
        Engine system = builder.build();
        systems.add(system);
        system.start();
        return system;
    }

    private Engine startWith(Class<?>... types) {
        ActorSystemBuilder builder = new ActorSystemBuilder().workers(1)
                .askTimeout(LIMIT)
                .failurePolicy(FailurePolicy.UNDO);
        Arrays.stream(types).forEach(builder::actorType);
        return start(builder);
    }

    private static Instances of(Engine system, Class<?> type) {
        return new Instances(system, List.of(type), LIMIT, () -> {});
    }

    private Engine populated(int walkers, int towns) {
        Engine system = start(Models.builder());
        Models.instances(system).populate(Models.walkers(system, walkers), 42, 0);
        Models.instances(system).populate(Models.towns(system, towns), 42, 1);
        system.actors(Walker.class).step(Walker::walk).join();
        return system;
    }

    private static void goOn(Engine system) {
        system.actors(Walker.class).step(Walker::walk).join();
        system.actors(Town.class).step(town -> town.visit("guest 3", 1)).join();
    }

    @Test
    void restoredInstancesGoOnAsTheSavedOnesOnOtherPartitions() {
        Engine first = populated(100_000, 300);
        Town large = first.actors(Town.class).of("large");
        large.found(20_000, new SeededRandom(1));
        Models.instances(first).save(file);
        Engine second = start(Models.builder().partitions(1));

        Models.instances(second).restore(file);

        assertThat(file.toFile().length()).isGreaterThan(3 * Page.FULL_BYTES);
        goOn(first);
        goOn(second);
        assertThat(Models.shown(second)).isEqualTo(Models.shown(first));
        assertThat(second.actors(Town.class).existing("large").show()).isEqualTo(large.show());
    }

    @Test
    void allWorksInASimulatedSystem() {
        Engine system = start(Simulation.inOrder().drive(Models.builder()));
        Instances instances = Models.instances(system);
        instances.populate(Models.walkers(system, 10), 42, 0);
        List<String> expected = Models.shown(system);

        instances.save(file);
        instances.remove();
        instances.restore(file);

        assertThat(Models.shown(system)).hasSize(10).isEqualTo(expected);
    }

    @Test
    void indexesFollowARemovalAndARestore() {
        Engine system = populated(0, 50);
        var small = Query.from(system.actors(Town.class))
                .where(new Field<Town, Town.Size>("size", Town.Size.class).is(Town.Size.SMALL));
        assertThat(small.count().join()).isEqualTo(6);
        Models.instances(system).save(file);

        Models.instances(system).remove();
        assertThat(small.count().join()).isZero();
        Models.instances(system).restore(file);

        assertThat(small.count().join()).isEqualTo(6);
    }

    @Test
    void aFileOfTheFirstVersionOpens() throws IOException {
        try (InputStream stored = getClass().getResourceAsStream(STORED)) {
            Files.copy(stored, file);
        }
        Engine system = start(Models.builder());

        Models.instances(system).restore(file);

        assertThat(Models.shown(system)).hasSize(28).isEqualTo(Models.shown(populated(3, 25)));
    }

    @Test
    void eachChangedByteAndEachCutIsRefused() throws IOException {
        Instances instances = Models.instances(populated(2, 2));
        instances.save(file);
        byte[] whole = Files.readAllBytes(file);
        instances.check(file);

        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 1;
            assertRefused(instances, changed);
            assertRefused(instances, Arrays.copyOf(whole, at));
        }
        assertRefused(instances, Arrays.copyOf(whole, whole.length + 1));
    }

    private void assertRefused(Instances instances, byte[] content) throws IOException {
        Files.write(file, content);
        assertThatThrownBy(() -> instances.check(file)).isInstanceOf(SnapshotException.class)
                .hasMessageFindingMatch("instances (is damaged|has the format)");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyItsOwnerReadsTheFile() throws IOException {
        Models.instances(populated(1, 0)).save(file);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
    }

    @Test
    void theOrderOfFieldsMayChangeButNoField() {
        Engine first = populated(3, 0);
        of(first, Walker.class).save(file);
        Engine second = startWith(Reordered.class);
        Actors<Reordered> reordered = second.actors(Reordered.class);

        of(second, Reordered.class).restore(file);

        assertThat(second.collect(reordered.all(), reordered.question(Reordered::show), Collectors.toList()).join())
                .containsExactlyInAnyOrderElementsOf(Models.shown(first));
        assertThatThrownBy(() -> of(startWith(Widened.class), Widened.class).check(file))
                .isInstanceOf(SnapshotException.class)
                .hasMessageContaining("Walker.x is INT(4, 0) there, and LONG(8, 0) in the class");
        assertThatThrownBy(() -> Models.instances(first).check(file))
                .hasMessageContaining("it has the types [Walker], and the run has [Cell, Town, Walker]");
    }

    @Test
    void anInstanceKeepsItsOwnIdButNoOther() {
        Engine system = startWith(Friend.class);
        Actors<Friend> friends = system.actors(Friend.class);
        Instances instances = of(system, Friend.class);
        Id<Friend> other = friends.create();
        Id<Friend> own = friends.create();
        Friend friend = friends.of(own);
        Map.<String, Runnable>of("best", () -> friend.like(other), "others", () -> friend.know(other), "circles",
                () -> friend.join(other)).forEach((field, keep) -> {
                    keep.run();
                    assertThatThrownBy(() -> instances.save(folder.resolve(field)))
                            .hasMessageContainingAll("Friend." + field + " keeps ids", "keep keys instead");
                    friend.forget();
                });
        friend.like(own);

        instances.save(file);
        instances.remove();
        instances.restore(file);

        assertThat(friends.inspect(own).join()).isEmpty();
        assertThat(system.collect(friends.all(), friends.question(Friend::likesItself), Collectors.toList()).join())
                .containsExactlyInAnyOrder(true, false);
    }

    @Test
    void noGeneratedKeyIsOneThatARestoredInstanceHasHad() {
        Engine first = startWith(Numbered.class);
        long key = first.actors(Numbered.class).create(Long.class, one -> one.born(1));
        of(first, Numbered.class).save(file);
        Engine second = startWith(Numbered.class);

        of(second, Numbered.class).restore(file);
        of(second, Numbered.class).remove();

        assertThat(second.actors(Numbered.class).create(Long.class, one -> one.born(2))).isGreaterThan(key);
    }

    @Test
    void whatACheckpointWouldLoseIsRefused() {
        Map<Class<?>, String> problems = Map.of(Expiring.class, "Expiring has an alarm or expires", Remembering.class,
                "Remembering remembers request ids", Named.class, "Named has unique values", Connected.class,
                "Connected.log is an External", Late.class, "Late.waiting keeps an Answer");
        Engine system = startWith(problems.keySet().toArray(Class<?>[]::new));

        problems.forEach(
                (type, problem) -> assertThatThrownBy(of(system, type)::requireSavable).hasMessageContaining(problem));
        assertThatThrownBy(of(system, Named.class)::remove).hasMessageContaining("Named has unique values");
    }

    @Test
    void aTimerIsRefused() {
        Engine system = populated(1, 0);
        Actors<Cell> cells = system.actors(Cell.class);
        var _ = system.sendAfter(Duration.ofDays(1), cells.key(1), cells.message(cell -> cell.pass(1)));
        of(system, Walker.class).save(folder.resolve("walkers"));

        assertThatThrownBy(() -> Models.instances(system).save(file))
                .hasMessageContaining("A timer is set to send Pass to Cell");
    }

    @Test
    void aRestoreBesideOtherInstancesFails() {
        Engine system = populated(2, 2);
        of(system, Town.class).save(file);
        of(system, Walker.class).save(folder.resolve("walkers"));

        assertThatThrownBy(() -> of(system, Town.class).restore(file)).hasMessageContaining("Another Town has the key");
        assertThatThrownBy(() -> of(system, Walker.class).restore(folder.resolve("walkers")))
                .hasMessageContaining("4 instances, but 2 were restored");
        assertThat(system.actors(Town.class).existing("town 1").show()).startsWith("town 1 SMALL");
    }

    @Test
    void withCommitsARestoreAndARemovalOutliveACrash() {
        Engine original = populated(5000, 100);
        Models.instances(original).save(file);
        Engine first = committing("first");
        Models.instances(first).populate(Models.towns(first, 200), 7, 0);

        Models.instances(first).remove();
        Models.instances(first).restore(file);
        Engine second = afterCrash("first", "second");

        assertThat(Models.shown(second)).isEqualTo(Models.shown(original));
        assertThat(second.actors(Town.class).existing("town 99").show()).startsWith("town 99 LARGE");

        Models.instances(second).remove();

        assertThat(Models.instances(afterCrash("second", "third")).count()).isZero();
    }

    private Engine committing(String directory) {
        return start(Models.builder().snapshots(SnapshotSettings.in(folder.resolve(directory))).commits(true));
    }

    private Engine afterCrash(String directory, String copy) {
        CrashImage.copy(folder.resolve(directory), folder.resolve(copy));
        return committing(copy);
    }
}
