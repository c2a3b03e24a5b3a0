package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.Test;

import io.kay.KeyAddress;
import io.kay.ResumeAction;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** What was erased leaves all tables and the cache. Values begin with a mark, which is searched for. */
@Slow
@Promise(page = "docs/personal-data.md#erase-data", value = "Erased values leave all tables")
class ErasedRowsTest extends MarkFixture {

    private static final String STAYS = "stays";

    private Engine startDiaries(JdbcStore store) {
        return closing(tallies().actorType(Diary.class).commits(true).store(store).start());
    }

    private static KeyAddress<Diary> begin(Engine system, String owner, String title, String entry) {
        system.trySpawn(new Diary.Begin(owner, title, entry)).join();
        return new KeyAddress<>(Diary.class, owner);
    }

    @Test
    void erasedValuesLeaveTheTablesWithOneSnapshotAndTheCacheWithTwo() throws IOException {
        Engine system = closing(tallies().actorType(Diary.class)
                .failurePolicy(FailurePolicy.PANIC) // the evidence of a panic holds values, too
                .commits(true)
                .store(store())
                .start());
        KeyAddress<Diary> dying = begin(system, "<key>", "<title>", "<entry>");
        KeyAddress<Diary> blanked = begin(system, "other", "<replaced>", "<removed>");
        KeyAddress<Diary> staying = begin(system, "<stays>", "", "a text");
        system.ask(staying, new Diary.Echo(1, "")).join();
        var timer = system.sendAfter(Duration.ofDays(9), staying, new Diary.Burn("<timer>"));
        system.send(dying, new Diary.Fail("<evidence>"));
        await().until(system::isPanicked);
        system.send(dying, new Diary.Burn("<message>"));
        system.snapshot().join();
        String[] all = {"key", "title", "entry", "replaced", "removed", "timer", "evidence", "message", STAYS};
        assertThat(inTables()).contains(all);
        assertThat(inFiles(temp)).contains(all);

        system.resume(_ -> true, ResumeAction.SKIP_MESSAGE).join();
        timer.cancel();
        system.ask(blanked, new Diary.Blank()).join();
        system.snapshot().join();
        assertThat(inTables()).containsExactly(STAYS);

        system.snapshot().join();
        assertThat(inFiles(temp)).containsExactly(STAYS);
    }

    @Test
    void theLastCommitOfASnapshotKeepsItsRowButNotItsContent() {
        try (JdbcStore store = store(); Engine system = startDiaries(store)) {
            begin(system, "first", "", "");
            KeyAddress<Diary> last = begin(system, "last", "<title>", "<entry>");
            system.ask(last, new Diary.Echo(1, "<answer>")).join();
            assertThat(inTables()).contains("answer");

            system.snapshot().join();

            assertThat(sql("select octet_length(body) from kay_log")).containsExactly("" + Body.of(new byte[0]).length);
            begin(system, "later", "", "");
        }
        assertThat(startDiaries(store()).actors(Diary.class).count()).isEqualTo(3);
    }

    /** A pod downloads every domain when it starts, and keeps the copies for a takeover. */
    @Test
    void aCopyInWhichNoSystemRunsLosesWhatTheDatabaseHasLost() throws IOException {
        JdbcStore store = store();
        Engine system = startDiaries(store);
        fill(system, 5000);
        KeyAddress<Diary> saved = begin(system, "first", "<title>", "");
        system.snapshot().join();
        KeyAddress<Diary> logged = begin(system, "second", "", "<entry>");
        Cache cache = closing(new Cache(temp.resolve("standby")));
        Session transfers = closing(store.session("standby"));
        Path copy = transfers.call("No download", sql -> cache.download(sql, 0, false)).directory();
        assertThat(inFiles(copy)).contains("title", "entry");
        cache.pruneRegularly(transfers, Duration.ofMillis(20));

        system.ask(saved, new Diary.Blank()).join();
        system.ask(logged, new Diary.Blank()).join();
        system.snapshot().join();

        await().ignoreExceptions().untilAsserted(() -> assertThat(inFiles(copy)).isEmpty());
        assertThat(files(copy)).as("unchanged chunks")
                .anyMatch(file -> file.getFileName().toString().startsWith("rows-"));
    }
}
