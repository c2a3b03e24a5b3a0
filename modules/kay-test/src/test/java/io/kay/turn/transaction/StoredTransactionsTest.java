package io.kay.turn.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.kay.Actors;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.internal.transaction.StoredEntries;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.CrashingDomains.Domain;
import io.kay.simulation.Simulation;
import io.kay.transaction.Unique;

/**
 * Opens two domains of snapshot format 6 that have crashed amid transactions. They have a prepared birth and a prepared
 * change with their sends, a decision, a waiting message and the marks of a rule, in snapshots and in commits.
 */
class StoredTransactionsTest {

    private static final Path STORED = Path.of("src/test/resources/stored/transactions-6.zip");

    @ActorType
    public static class Diary {

        private World world;
        @Key private long number;
        @Unique private @Nullable String title;
        private List<String> entries;

        public void write(String entry) {
            entries.add(entry);
        }

        public void copy(String entry) {
            write(entry);
            world.send(Diary.class, number, own -> own.write("sent " + entry));
        }

        public void share(List<Long> others, String entry) {
            write(entry);
            others.forEach(other -> world.of(Diary.class, other).copy(entry));
        }

        public String read() {
            return Objects.toString(title, "") + entries;
        }
    }

    /** The first lives in domain 0, and the others in domain 1. */
    private static final long ROOT = 0;
    private static final long CHANGED = 2;
    private static final long BORN = 3;

    private final Simulation simulation = Simulation.inOrder();
    @AutoClose private final CrashingDomains domains =
            new CrashingDomains(simulation, 2, builder -> builder.actorType(Diary.class).partitions(1));

    StoredTransactionsTest() throws IOException {}

    private Actors<Diary> diaries() {
        return domains.all().getFirst().engine().actors(Diary.class);
    }

    private void run() {
        while (simulation.step()) {
            assertThat(simulation.steps()).isLessThan(100_000);
        }
    }

    @Test
    void eachTransactionTakesEffectOnce() throws IOException {
        domains.all().forEach(Domain::crash);
        try (FileSystem zip = FileSystems.newFileSystem(STORED)) {
            for (Domain domain : domains.all()) {
                domain.replaceFiles(zip.getPath(domain.directory().getFileName().toString()));
                domain.resume(domains.all().indexOf(domain));
            }
        }

        run();

        assertThat(diaries().of(ROOT).read()).isEqualTo("[decided, waiting]");
        assertThat(diaries().of(BORN).read()).isEqualTo("[decided, sent decided]");
        assertThat(diaries().of(CHANGED).read()).isIn("[old, decided, sent decided, waiting, sent waiting]",
                "[old, decided, waiting, sent decided, sent waiting]");
    }

    /** How the file was made. A later format gets a file of its own. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void write() throws IOException {
        diaries().of(CHANGED).write("old");
        domains.all().forEach(Domain::stallCommits);
        var _ = diaries().run(ROOT, root -> root.share(List.of(CHANGED, BORN), "decided"));
        var _ = diaries().run(ROOT, root -> root.share(List.of(CHANGED), "waiting"));
        run();
        var _ = domains.all().getLast().engine().snapshot();
        run();
        domains.all().getLast().commitOnce();
        run();
        domains.all().getFirst().commitOnce();
        assertThat(domains.all()
                .stream()
                .flatMap(domain -> domain.partitions().all().stream())
                .flatMap(partition -> partition.turn().transactions().image().values().stream())
                .map(entry -> entry[0]))
                .contains(StoredEntries.MESSAGE, StoredEntries.PREPARED, StoredEntries.DECISION, StoredEntries.CLAIMED);
        domains.all().forEach(Domain::crash);
        try (FileSystem zip =
                FileSystems.newFileSystem(Path.of(System.getProperty("kay.stored.write")), Map.of("create", true))) {
            for (Domain domain : domains.all()) {
                copy(domain.directory(), zip.getPath(domain.directory().getFileName().toString()));
            }
            assertThat(zip.getPath("domain-1")).isNotEmptyDirectory();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).filter(each -> !each.endsWith("lock")).toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }

}
