package com.example.importer;

import static com.example.importer.Kind.KEYED;
import static com.example.importer.Kind.SECRET;
import static com.example.importer.Kind.UNKEYED;
import static com.example.importer.Kind.csv;
import static com.example.importer.Kind.stream;
import static com.example.importer.Kind.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.PanicScope;
import io.kay.SnapshotSettings;
import io.kay.commits.CommitSync;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.CrashImage;
import io.kay.fixtures.Slow;
import io.kay.imports.Import;
import io.kay.imports.ImportException;
import io.kay.imports.ImportException.Reason;
import io.kay.imports.ImportLimits;
import io.kay.imports.ImportProblem;
import io.kay.imports.ImportProgress;
import io.kay.imports.ImportProgress.Phase;
import io.kay.imports.ImportResult;
import io.kay.imports.ImportResult.Outcome;
import io.kay.imports.Imports;

/** Imports into a running system, without Spring. */
@Slow
class ImportTests {

    private static final int ROWS = 2500;

    @TempDir private Path folder;
    @AutoClose private Engine system;
    private Imports imports;

    private static ActorSystemBuilder bare() {
        return new ActorSystemBuilder().actorType(Item.class)
                .actorType(Visit.class)
                .workers(2)
                .askTimeout(Duration.ofMinutes(1));
    }

    private void start(UnaryOperator<ActorSystemBuilder> settings) {
        ActorSystemBuilder builder = settings.apply(bare());
        Imports.addTo(builder);
        system = builder.start();
        imports = Imports.of(system);
    }

    private void start() {
        start(builder -> builder.failurePolicy(FailurePolicy.UNDO));
    }

    private static void assertCounts(ImportResult result, long born, long existed, long failed) {
        assertThat(List.of(result.outcome(), result.rows(), result.born(), result.existed(), result.failed()))
                .as(result::toString)
                .containsExactly(Outcome.IMPORTED, born + existed + failed, born, existed, failed);
    }

    private static String refusal(Reason reason, ThrowingCallable call) {
        ImportException refused = catchThrowableOfType(ImportException.class, call);
        assertThat(refused).isNotNull();
        assertThat(refused.reason()).as(refused.getMessage()).isEqualTo(reason);
        for (Throwable shown = refused; shown != null; shown = shown.getCause()) {
            assertThat(shown.toString()).doesNotContain(SECRET);
        }
        return refused.getMessage();
    }

    @ParameterizedTest
    @EnumSource
    void aFileIsCheckedThenSpawnedAndItsRepetitionSpawnsNobody(Kind kind) throws IOException {
        start();
        Path file = Kind.write(folder.resolve("rows.csv"), ROWS);
        List<ImportProgress> reports = new ArrayList<>();

        assertThat(imports.of(kind.birth).dryRun().from(file)).hasToString("2500 rows checked, 0 with problems");
        kind.census(system).assertEachOnce(0);
        assertCounts(imports.of(kind.birth).onProgress(reports::add).from(file), ROWS, 0, 0);
        assertCounts(imports.of(kind.birth).from(csv(ROWS)), 0, ROWS, 0);
        assertCounts(imports.of(kind.birth).from(csv(ROWS + 700)), 700, ROWS, 0);

        kind.census(system).assertEachOnce(ROWS + 700);
        assertThat(reports).hasSize(6)
                .contains(new ImportProgress(Phase.CHECKING, ROWS, 1, 0))
                .endsWith(new ImportProgress(Phase.SPAWNING, ROWS, 1, 0));
    }

    @ParameterizedTest
    @EnumSource
    void aFileWithProblemsImportsNothingUnlessItsBadRowsAreSkipped(Kind kind) {
        start();
        String bad = text(ROWS, Map.of(7, "far too long")).replace("\n2000,", "\nmany,");

        ImportResult rejected = imports.of(kind.birth).from(stream(bad));
        assertThat(rejected.outcome()).isEqualTo(Outcome.REJECTED);
        assertThat(rejected.problems()).extracting(ImportProblem::line, ImportProblem::column)
                .containsExactly(tuple(9L, "note"), tuple(2002L, "number"));
        assertThat(refusal(Reason.PROBLEMS, rejected::orThrow)).startsWith("Nothing imported: 2 problems in 2500 rows");
        kind.census(system).assertEachOnce(0);

        assertCounts(imports.of(kind.birth).skipBadRows().from(stream(bad)), ROWS - 2, 0, 2);
        assertCounts(imports.of(kind.birth).from(csv(ROWS)), 2, ROWS - 2, 0);
        kind.census(system).assertEachOnce(ROWS);
    }

    @Test
    void aFileWithoutAColumnIsRejectedEvenIfBadRowsAreSkipped() {
        start();

        ImportResult result = imports.of(KEYED.birth).skipBadRows().from(stream("note,secret\nfine,x\n"));

        assertThat(result.outcome()).isEqualTo(Outcome.REJECTED);
        assertThat(result.toString()).contains("number");
    }

    @Test
    void keysThatOccurTwiceAreFoundAmongManyAndOnlyTheFirstProblemsAreListed() {
        start();
        int rows = 140_000; // enough for the temporary file
        String again = IntStream.range(0, 300).mapToObj(i -> i * 400 + ",again,x\n").collect(Collectors.joining());

        ImportResult result = imports.of(KEYED.birth).from(stream(text(rows, Map.of()) + again));

        assertThat(List.of(result.outcome(), result.problemCount())).containsExactly(Outcome.REJECTED, 300L);
        assertThat(result.problems()).extracting(ImportProblem::line, ImportProblem::column, ImportProblem::cause)
                .containsExactlyElementsOf(IntStream.range(0, 100)
                        .mapToObj(i -> tuple(rows + 2L + i, "number", "line " + (i * 400 + 2) + " has the same key"))
                        .toList());
        assertCounts(imports.of(KEYED.birth).skipBadRows().from(stream(text(3, Map.of()) + "1,again,x\n")), 3, 0, 1);
    }

    @ParameterizedTest
    @EnumSource
    void aBirthThatRefusesOrThrowsCostsItsRowAndCanBeMended(Kind kind) {
        start();
        Map<Integer, String> notes = Map.of(5, "refuse", 1500, "throw");

        ImportResult result = imports.of(kind.birth).from(csv(ROWS, notes));

        assertCounts(result, ROWS - 2, 0, 2);
        assertThat(result.problems()).extracting(ImportProblem::line).containsExactly(7L, 1502L);
        assertThat(result.toString())
                .contains("the birth was refused: Not with ******\\n<img src=x>", "IllegalStateException")
                .doesNotContain(SECRET);
        assertCounts(imports.of(kind.birth).from(csv(ROWS, notes)), 0, ROWS - 2, 2);
        assertCounts(imports.of(kind.birth).from(csv(ROWS)), 2, ROWS - 2, 0);
        kind.census(system).assertEachOnce(ROWS);
    }

    @ParameterizedTest
    @CsvSource({"KEYED,SYSTEM", "KEYED,TYPE", "KEYED,INSTANCE", "UNKEYED,SYSTEM", "UNKEYED,TYPE", "UNKEYED,INSTANCE"})
    void aPanicStopsTheImportAndNamesItsLine(Kind kind, PanicScope scope) {
        start(builder -> builder.failurePolicy(FailurePolicy.PANIC).panicScope(scope));

        assertThat(refusal(Reason.STOPPED, () -> imports.of(kind.birth).from(csv(ROWS, Map.of(1500, "throw")))))
                .contains("the birth of line 1502 has panicked", "Resolve the panic");
        system.rollBackAndDrop(_ -> true).join();
        ImportResult repeated =
                imports.of(kind.birth).from(csv(ROWS, kind == KEYED ? Map.of() : Map.of(1500, "throw")));

        assertThat(repeated.born() + repeated.existed()).isEqualTo(ROWS);
        assertThat(repeated.unconfirmed() > 0).as("Whether rows are unconfirmed").isEqualTo(kind == UNKEYED);
        kind.census(system).assertEachOnce(kind == KEYED ? ROWS : ROWS - 1);
    }

    @Test
    void anotherFileIsRefusedUntilItHasANameOrTheRecordIsForgotten() {
        start();
        Import visits = imports.of(UNKEYED.birth);
        assertCounts(visits.from(csv(ROWS, Map.of(5, "refuse"))), ROWS - 1, 0, 1);

        assertThat(refusal(Reason.CONFLICT, () -> visits.from(csv(ROWS, Map.of(2000, "other")))))
                .contains("other rows in lines 1026 to 2049", "a new name");
        assertThat(refusal(Reason.CONFLICT, () -> visits.dryRun().from(csv(1024)))).contains("ends before them");
        UNKEYED.census(system).assertEachOnce(ROWS - 1); // not even the mended row

        assertCounts(visits.named("second").from(csv(10)), 10, 0, 0);
        assertThat(List.of(visits.forget(), visits.forget())).containsExactly(true, false);
        assertCounts(visits.named("second").from(csv(10)), 0, 10, 0);
        assertCounts(visits.from(csv(10)), 10, 0, 0);
    }

    @Test
    void theSameFileIsRecognizedWhenTheBirthHasOtherComponents() {
        start();
        assertCounts(imports.of(Visit.Begin.class).from(csv(ROWS, Map.of(5, "refuse"))), ROWS - 1, 0, 1);
        assertCounts(imports.of(Visit.Begin.class).from(csv(ROWS)), 1, ROWS - 1, 0);

        assertCounts(imports.of(Visit.Shorter.class).ignore("note").ignore("secret").from(csv(ROWS)), 0, ROWS, 0);
    }

    @Test
    void theDeadComeBackOnlyWithoutARecord() {
        start();
        Import named = imports.of(KEYED.birth).named("catalogue");
        assertCounts(imports.of(KEYED.birth).from(csv(4)), 4, 0, 0);
        assertCounts(named.from(csv(10)), 6, 4, 0);
        assertCounts(imports.of(UNKEYED.birth).from(csv(10)), 10, 0, 0);
        for (Kind kind : Kind.values()) {
            system.send(kind.all(system), new Numbered.End());
            kind.census(system).assertEachOnce(0);
        }

        assertCounts(named.from(csv(10)), 0, 10, 0);
        assertCounts(imports.of(UNKEYED.birth).from(csv(10)), 0, 10, 0);
        assertCounts(imports.of(KEYED.birth).from(csv(10)), 10, 0, 0);
    }

    @ParameterizedTest
    @EnumSource
    void runsAtOnceSpawnEachRowOnce(Kind kind) {
        start();
        CyclicBarrier inStep = new CyclicBarrier(3);
        Import each = imports.of(kind.birth).onProgress(_ -> meet(inStep));

        List<ImportResult> results = Stream.generate(() -> CompletableFuture
                .supplyAsync(() -> each.from(csv(4 * ROWS, Map.of(3000, "refuse"))), Thread.ofPlatform()::start))
                .limit(inStep.getParties())
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();

        results.forEach(result -> assertCounts(result, result.born(), 4 * ROWS - 1 - result.born(), 1));
        assertThat(results.stream().mapToLong(ImportResult::born).sum()).isEqualTo(4 * ROWS - 1);
        assertThat(results).extracting(ImportResult::unconfirmed).containsOnly(0L);
        kind.census(system).assertEachOnce(4 * ROWS - 1);
    }

    private static void meet(CyclicBarrier others) {
        try {
            others.await(1, TimeUnit.MINUTES);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void anotherFileThatTakesTheRecordAfterTheCheckIsAConflict() {
        start();
        Import visits = imports.of(UNKEYED.birth);

        assertThat(refusal(Reason.CONFLICT,
                () -> visits.onProgress(_ -> visits.from(csv(3, Map.of(1, "other")))).from(csv(10))))
                .contains("another file");
        UNKEYED.census(system).assertEachOnce(3);
    }

    @Test
    void tooLargeAFileIsRefusedBeforeAnybodyIsBorn() throws IOException {
        start();
        Import small = Imports.of(system, new ImportLimits(1000, 5, 1)).of(KEYED.birth);
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                return 'x';
            }
        };
        InputStream unread = csv(1);

        assertThat(refusal(Reason.TOO_LARGE, () -> small.from(Kind.write(folder.resolve("rows.csv"), 100))))
                .contains("2209 bytes; at most 1000", "kay.import.max-size");
        assertThat(refusal(Reason.TOO_LARGE, () -> small.from(endless))).contains("kay.import.max-size");
        assertThat(refusal(Reason.TOO_LARGE, () -> small.from(unread, 1001))).contains("1001 bytes");
        assertThat(unread.read()).isEqualTo('n');
        assertThat(refusal(Reason.TOO_LARGE, () -> small.from(csv(6)))).contains("5 rows", "kay.import.max-rows");
        KEYED.census(system).assertEachOnce(0);
        assertCounts(small.from(csv(5)), 5, 0, 0);
    }

    @ParameterizedTest
    @EnumSource
    void rowsFitTheLargestMessage(Kind kind) {
        start(builder -> builder.maxMessageBytes(1024));
        String large = "300,fine," + "x".repeat(2000) + "\n";

        ImportResult result =
                imports.of(kind.birth).named("n".repeat(100)).skipBadRows().from(stream(text(300, Map.of()) + large));

        assertCounts(result, 300, 0, 1);
        assertThat(result.toString()).contains("Line 302", "kay.max-message-size");
    }

    @Test
    void aFileThatIsMissingCutOrChangedIsRefused() throws IOException {
        start();
        Import items = imports.of(KEYED.birth);
        Path file = Kind.write(folder.resolve("rows.csv"), 10);

        assertThat(refusal(Reason.UNREADABLE, () -> items.from(folder.resolve("none.csv")))).contains("there is no");
        assertThat(refusal(Reason.UNREADABLE, () -> items.from(csv(1), 500))).contains("of 500 bytes");
        assertThat(refusal(Reason.UNREADABLE, () -> items.onProgress(_ -> {
            try {
                Files.writeString(file, "1,again,x\n", StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }).from(file))).contains("has changed");
        KEYED.census(system).assertEachOnce(0);
    }

    @ParameterizedTest
    @EnumSource
    void anInterruptOrTheEndOfTheSystemStopsIt(Kind kind) {
        start();
        Import rows = imports.of(kind.birth);

        assertThat(
                refusal(Reason.STOPPED, () -> rows.onProgress(_ -> Thread.currentThread().interrupt()).from(csv(ROWS))))
                .contains("interrupted");
        assertThat(Thread.interrupted()).isTrue();
        assertThat(refusal(Reason.STOPPED, () -> rows.onProgress(_ -> system.close()).from(csv(ROWS))))
                .contains("Repeat it");
    }

    @ParameterizedTest
    @EnumSource
    void theResultWaitsForTheCommitEvenIfAnswersDoNot(Kind kind) throws IOException {
        start(builder -> builder.snapshots(SnapshotSettings.in(folder.resolve("state")))
                .commits(true)
                .commitSync(CommitSync.INTERVAL)
                .commitInterval(Duration.ofHours(1)));
        imports.of(kind.birth).from(csv(1)); // the first commit is awaited anyway

        assertCounts(imports.of(kind.birth).from(csv(ROWS)), ROWS - 1, 1, 0);

        restartAsAfterACrash(builder -> builder.commits(true));
        kind.census(system).assertEachOnce(ROWS);
    }

    private void restartAsAfterACrash(UnaryOperator<ActorSystemBuilder> settings) throws IOException {
        CrashImage.copy(folder.resolve("state"), folder.resolve("copy"));
        system.close();
        start(builder -> settings.apply(builder).snapshots(SnapshotSettings.in(folder.resolve("copy"))));
    }

    @Test
    void theModuleCanBeRemoved() {
        SnapshotSettings state = SnapshotSettings.in(folder);
        start(builder -> builder.snapshots(state).commits(true));
        imports.of(KEYED.birth).from(csv(10));
        system.close();
        bare().snapshots(state).commits(true).start().close(); // births with a key have left no trace
        start(builder -> builder.snapshots(state).commits(true));
        imports.of(UNKEYED.birth).from(csv(10));
        system.close();

        system = bare().snapshots(state.discardTypes(Set.of("KayImportBatch"))).commits(true).start();

        UNKEYED.census(system).assertEachOnce(10);
    }

    @Test
    void misuseNamesTheWayOut() {
        system = bare().build();
        imports = Imports.of(system);

        assertThatIllegalStateException().isThrownBy(() -> imports.of(KEYED.birth).from(csv(1)))
                .withMessageContaining("ApplicationRunner");
        system.start();
        assertThatIllegalStateException().isThrownBy(() -> imports.of(UNKEYED.birth).from(csv(1)))
                .withMessageContaining("Imports.addTo(builder)");
        assertThatIllegalArgumentException().isThrownBy(() -> imports.of(Numbered.End.class))
                .withMessageContaining("Item$Offer");
        assertThatIllegalArgumentException().isThrownBy(() -> imports.of(KEYED.birth).named("a\nb"))
                .withMessageContaining("\"a\\nb\"");
        assertCounts(imports.of(KEYED.birth).from(csv(1)), 1, 0, 0);
    }
}
