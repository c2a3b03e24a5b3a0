package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

import io.kay.engine.Engine;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.remote.Pace;
import io.kay.jdbc.Notebook.Step;

/**
 * A snapshot is uploaded and its predecessor removed in many steps, and its owner may die or be deposed at each. A rehearsal
 * counts the steps. The seed picks one of the upload and one of the removal, and more with {@code -Dtest.effort}.
 */
@Slow
class InterruptedSnapshotTest extends MarkFixture {

    private static final String[] ERASED = {Notebook.IN_SNAPSHOT, Notebook.IN_LOG};
    private static final List<Step> REHEARSED = new CopyOnWriteArrayList<>();

    private List<Step> steps(boolean removes) {
        if (REHEARSED.isEmpty()) {
            List<Step> seen = new CopyOnWriteArrayList<>();
            try (JdbcStore store = store(); Engine system = Notebook.prepare(store, seen::add)) {
                system.snapshot().join();
                assertThat(inTables()).doesNotContain(ERASED);
                REHEARSED.addAll(seen); // before the stop, which takes another snapshot
            }
            sql("drop schema " + schema + " cascade");
        }
        return REHEARSED.stream().filter(step -> step.removes() == removes).toList();
    }

    private Stream<DynamicTest> atSteps(ThrowingConsumer<Step> test) {
        Random random = new Random(Seeds.first());
        return DynamicTest.stream(Stream.of(steps(false), steps(true))
                .flatMap(all -> random.ints(0, all.size())
                        .distinct()
                        .limit(Math.min(Effort.count(1, 1), all.size()))
                        .mapToObj(all::get)),
                Step::toString, step -> {
                    sql("drop schema if exists " + schema + " cascade");
                    test.accept(step);
                });
    }

    @Test
    void noStepOfTheRemovalIsLarge() {
        // A step ends with the row or piece that fills it, and a commit here has a quarter of a megabyte.
        assertThat(steps(true)).hasSizeGreaterThan(6).allMatch(step -> step.bytes() < Pace.STEP_BYTES * 1.3);
        assertThat(steps(false)).hasSizeGreaterThan(3);
    }

    @TestFactory
    Stream<DynamicTest> aKillLosesNothingAndErasedValuesStillGo() {
        return atSteps(step -> {
            Path cache = temp.resolve(Postgres.newName());
            kill(step, cache);

            try (JdbcStore store = store(database, settings().cache(cache));
                    Engine next = Notebook.builder().store(store).start()) {
                Notebook.assertHas(next, 2);
                if (step.removes()) { // the snapshot that follows the erasure is stored, so no other is needed
                    await().untilAsserted(() -> assertThat(inTables()).doesNotContain(ERASED));
                }
                next.snapshot().join();
                assertThat(inTables()).doesNotContain(ERASED);
                next.snapshot().join();
                assertThat(inFiles(cache)).doesNotContain(ERASED);
            }
        });
    }

    private void kill(Step step, Path cache) throws IOException {
        Path log = temp.resolve("killed.log");
        Process process = Jvm.quick("-ea", "-Xmx256m")
                .main(Notebook.class, database.getUrl(), database.getUser(), database.getPassword(), schema,
                        cache.toString(), "" + step.removes(), "" + step.number())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        // The log has as many rows as the commits happened to be, so a run may lack the last step of the rehearsal.
        int exit = process.onExit().join().exitValue();
        assertThat(exit).as(() -> contentOf(log.toFile())).isIn(Notebook.KILLED, isLast(step) ? 0 : Notebook.KILLED);
    }

    private boolean isLast(Step step) {
        return step.removes() && step.number() >= steps(true).size() - 2;
    }

    /** The successor goes back to the first version, so it needs the very pieces that the former owner has listed for removal. */
    @TestFactory
    Stream<DynamicTest> aDeposedOwnerRemovesNothingThatItsSuccessorNeeds() {
        return atSteps(step -> {
            List<Throwable> failures = new ArrayList<>();
            AtomicReference<List<String>> stored = new AtomicReference<>();
            try (JdbcStore first = store(); JdbcStore second = store(); Engine former = Notebook.prepare(first, now -> {
                if (now.removes() == step.removes() && now.number() == Math.min(step.number(), steps(true).size() - 3)
                        && stored.get() == null) {
                    try (Engine successor = Notebook.builder().store(second).start()) {
                        Notebook.assertHas(successor, 2);
                        Notebook.write(successor, 0);
                    } catch (RuntimeException | AssertionError e) {
                        failures.add(e);
                    }
                    stored.set(pieces());
                }
            })) {
                List<String> atFirst = pieces();

                boolean published = former.snapshot().handle((_, failure) -> failure == null).join();

                assertThat(failures).isEmpty();
                assertThat(published).isEqualTo(step.removes());
                assertThat(pieces()).isEqualTo(stored.get()).containsAnyElementsOf(atFirst);
            }
            try (JdbcStore third = store(); Engine last = Notebook.builder().store(third).start()) {
                Notebook.assertHas(last, 0);
            }
        });
    }

    @Test
    void aTakeoverJustBeforeThePiecesLeavesThemAll() {
        AtomicReference<List<String>> stored = new AtomicReference<>();
        Engine former = closing(Notebook.prepare(store(), step -> {
            boolean logIsGone = count("kay_log l join kay_snapshot s using (domain) where l.seq < s.seq") == 0;
            if (step.removes() && logIsGone && stored.get() == null) {
                closing(store().claim(0, 0));
                stored.set(sql("select hash from kay_piece order by 1"));
            }
        }));

        former.snapshot().join();

        assertThat(sql("select hash from kay_piece order by 1")).isEqualTo(stored.get());
    }

    /** The large ones, which have the texts. */
    private List<String> pieces() {
        return sql("select encode(hash, 'hex') from kay_piece where octet_length(body) > 500000 order by 1");
    }

    /** A statement that was given up may reach the server after its owner's next snapshot. */
    @Test
    void aStepRemovesNothingOnceAnotherSnapshotIsStored() {
        AtomicReference<Object> before = new AtomicReference<>();
        Engine system = closing(Notebook.prepare(store(), step -> {
            if (step.removes() && before.get() == null) {
                sql("update kay_snapshot set number = number + 1");
                before.set(contents());
            }
        }));

        system.snapshot().join();

        assertThat(contents()).isEqualTo(before.get());
    }

    @Test
    void aRemovalThatFailsLeavesTheSnapshotValidAndIsRepeated() {
        Engine system = closing(Notebook.prepare(store(), _ -> {}));
        sql("""
                create function refuse() returns trigger language plpgsql as $$ begin raise 'on purpose'; end $$;
                create trigger refuse after delete on kay_piece for each row execute function refuse()""");

        system.snapshot().join();

        assertThat(system.snapshots().orElseThrow().failure()).isEmpty();
        assertThat(inTables()).contains(Notebook.IN_SNAPSHOT);
        sql("drop trigger refuse on kay_piece");
        await().untilAsserted(() -> assertThat(inTables()).doesNotContain(ERASED));
    }

    @Test
    void piecesThatVanishDuringTheUploadAreSentAgain() {
        AtomicReference<List<String>> deleted = new AtomicReference<>();
        try (JdbcStore store = store(); Engine system = Notebook.prepare(store, step -> {
            if (step.number() == 2 && deleted.get() == null) {
                deleted.set(sql("delete from kay_piece returning domain"));
            }
        })) {
            system.snapshot().join();

            assertThat(deleted.get()).isNotEmpty();
            Notebook.assertHas(closing(Notebook.builder().store(store()).start()), 2);
        }
    }
}
