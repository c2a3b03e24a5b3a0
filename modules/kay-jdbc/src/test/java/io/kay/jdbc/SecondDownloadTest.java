package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.function.Predicate;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.remote.ClaimedDomain;

/** A download takes from the cache what is still right, and nothing else. */
@Slow
class SecondDownloadTest extends StoreFixture {

    private static final long SUM = 3000 * 3001 / 2;

    private JdbcStoreSettings ofOwner;
    private JdbcStore first;
    private Engine owner;
    private Id<Tally> id;

    @BeforeEach
    void commitAfterASnapshot() {
        ofOwner = settings();
        first = store(database, ofOwner);
        owner = start(first);
        id = fill(owner, 3000).getFirst();
        owner.snapshot().join();
        add(owner, id, 10);
    }

    private static Path file(Path tree, Predicate<String> name) throws IOException {
        return files(tree).stream().filter(file -> name.test(file.getFileName().toString())).findAny().orElseThrow();
    }

    private static Path log(Path copy) throws IOException {
        return file(copy, name -> name.startsWith("journal-"));
    }

    private static Object key(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }

    private long totalOf(ClaimedDomain claim) {
        return total(closing(tallies().commits(true).launcher(it -> it.claimed(claim)).start()));
    }

    @Test
    void aClaimAppendsToTheLogOfTheTrial() throws IOException {
        JdbcStore next = store();
        Object trial = key(log(next.prefetch(0)));
        add(owner, id, 100);

        ClaimedDomain claim = next.claim(0, 0);

        assertThat(key(log(claim.directory()))).isEqualTo(trial);
        assertThat(totalOf(claim)).isEqualTo(SUM + 110);
    }

    @Test
    void aLogThatASnapshotHasReplacedIsNotContinued() {
        JdbcStore next = store();
        next.prefetch(0);
        add(owner, id, 100);
        owner.snapshot().join();
        add(owner, id, 1000);

        assertThat(totalOf(next.claim(0, 0))).isEqualTo(SUM + 1110);
    }

    @Test
    void aLogThatWasCutShortInTheCacheIsFetchedAgain() throws IOException {
        JdbcStore next = store();
        Files.write(log(next.prefetch(0)), new byte[64]);

        assertThat(totalOf(next.claim(0, 0))).isEqualTo(SUM + 10);
    }

    @Test
    void aCommitThatTheDatabaseHasLostDoesNotComeBackFromTheCache() {
        first.close();
        JdbcStore next = store();
        next.prefetch(0);
        sql("delete from kay_log where seq = (select max(seq) from kay_log)");

        assertThat(totalOf(next.claim(0, 0))).isEqualTo(SUM);
    }

    @Test
    void afterACrashAChunkThatWasTornInTheCacheIsFetchedAgain() throws IOException {
        first.close();
        Path chunk = file(ofOwner.cache(), name -> name.startsWith("rows-"));
        Files.write(chunk, new byte[(int) Files.size(chunk)]);

        assertThat(total(start(store(database, ofOwner)))).isEqualTo(SUM + 10);
    }
}
