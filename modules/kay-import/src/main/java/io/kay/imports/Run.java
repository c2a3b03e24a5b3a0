package io.kay.imports;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.engine.Engine;
import io.kay.imports.ImportException.Reason;
import io.kay.imports.ImportProgress.Phase;
import io.kay.imports.ImportResult.Outcome;
import io.kay.imports.read.Row;
import io.kay.imports.read.RowReader;
import io.kay.imports.read.UnreadableFileException;
import io.kay.internal.dispatch.TextLimit;
import io.kay.internal.dispatch.plain.CallingActors;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.message.MessageType;
import io.kay.internal.row.form.TextBounds;

/** One call of {@link Import#from}. It reads the file twice: to check all rows, and then to spawn them. */
final class Run {

    private static final Logger LOG = LoggerFactory.getLogger(Imports.class);
    private static final int ROWS_BETWEEN_REPORTS = 1024;

    interface Opener {

        Source open() throws IOException;
    }

    private final Plan plan;
    private final BirthType type;
    private final Actors<?> actors;
    private final BirthType.Encoder encoder;
    private final int maxBirthBytes;
    private final Tally tally;
    /** By number, the rows that have failed the check. */
    private final BitSet bad = new BitSet();
    private int rows;
    private List<String> unusedColumns = List.of();

    Run(Plan plan) {
        this.plan = plan;
        this.type = plan.birth();
        this.encoder = type.encoder();
        this.tally = new Tally(plan.limits().maxProblems());
        ActorSystem system = plan.system().get();
        if (system instanceof Engine engine && (engine.isInHandler() || engine.phase() == LifeCycle.Phase.NEW)) {
            throw new IllegalStateException(
                    "An import waits for the system, so it cannot run in a handler or before the"
                            + " start; use another thread, or an ApplicationRunner");
        }
        this.actors = system.actors(type.actorClass());
        this.maxBirthBytes = (system instanceof Engine engine ? engine.maxMessageBytes() : MessageType.MAX_BYTES)
                - (plan.isRecorded() ? BatchSpawner.overhead(type) : 0);
    }

    ImportResult of(Opener opener) {
        try (Source source = opener.open()) {
            ImportResult result = tally.result(run(source), rows, unusedColumns);
            log(result);
            return result;
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw Window.interrupted(plan, e);
            }
            throw new ImportException(Reason.UNREADABLE, "The import " + plan.title() + " cannot read its file: "
                    + (e instanceof NoSuchFileException ? "there is no " : "") + e.getMessage(), e);
        }
    }

    private Outcome run(Source source) throws IOException {
        Ledger ledger = plan.isRecorded() ? new Ledger(plan) : null;
        MessageDigest content = Hashes.sha256();
        try {
            check(source, ledger == null ? source.read() : new DigestInputStream(source.read(), content), ledger);
        } catch (UnreadableFileException e) {
            tally.note(e.problems());
            return Outcome.REJECTED;
        }
        source.requireUnchanged();
        if (tally.failed() > 0 && !plan.skipBadRows()) {
            return Outcome.REJECTED;
        }
        UUID file = Hashes.ofFile(content);
        if (ledger != null) {
            ledger.requireFit(file);
        }
        if (plan.dryRun()) {
            return Outcome.CHECKED;
        }
        spawn(source, ledger == null ? new KeySpawner(plan, tally)
                : new BatchSpawner(plan, ledger, file, maxBirthBytes, tally));
        return Outcome.IMPORTED;
    }

    private void check(Source source, InputStream in, @Nullable Ledger ledger) throws IOException {
        RowReader<? extends Record> reader = RowReader.open(in, type.record(), plan.reading());
        try (DuplicateKeys keys = new DuplicateKeys()) {
            for (Row<? extends Record> row = reader.next(); row != null; row = reader.next()) {
                if (rows == plan.limits().maxRows()) {
                    throw new ImportException(Reason.TOO_LARGE, "The file has more than " + rows
                            + " rows, the most that are imported: split it, or raise kay.import.max-rows", null);
                }
                byte[] encoded = check(row, keys);
                if (ledger != null) {
                    ledger.see(rows, row.line(), encoded);
                }
                if (++rows % ROWS_BETWEEN_REPORTS == 0) {
                    report(Phase.CHECKING, rows, (double) source.position() / source.size());
                }
            }
            keys.report((row, line, firstLine) -> fail(row, List.of(new ImportProblem(line, type.keyName(), null,
                    "line " + firstLine + " has the same key", "remove one of the two rows, or change its key"))));
        }
        unusedColumns = reader.unusedColumns();
        report(Phase.CHECKING, rows, 1);
    }

    /** Refuses a row as the system would refuse its birth. Returns the birth's bytes; null if the row is bad. */
    private byte @Nullable [] check(Row<? extends Record> row, DuplicateKeys keys) throws IOException {
        Record birth = row.birth();
        List<ImportProblem> problems = birth == null ? row.problems() : longTexts(birth, row.line());
        if (birth == null || !problems.isEmpty()) {
            fail(rows, problems);
            return null;
        }
        String cause;
        try {
            var _ = TextBounds.checked(birth);
            byte[] encoded = encoder.encode(actors instanceof CallingActors<?> calls ? calls.checked(birth) : birth);
            if (encoded.length <= maxBirthBytes) {
                if (type.isKeyed()) {
                    keys.add(type.keyOf(birth), rows, row.line());
                }
                return encoded;
            }
            cause = "the birth takes " + encoded.length + " bytes, and kay.max-message-size allows " + maxBirthBytes;
        } catch (RuntimeException e) {
            cause = Verdict.textOf(birth, e);
        }
        fail(rows, List.of(new ImportProblem(row.line(), null, null, cause, "change the row")));
        return null;
    }

    private List<ImportProblem> longTexts(Record birth, long line) {
        List<ImportProblem> problems = new ArrayList<>(0);
        for (TextLimit<?> limit : type.textLimits()) {
            if (limit.lengthIn(birth) > limit.maxLength()) {
                problems.add(new ImportProblem(line, limit.component().substring(limit.component().indexOf('.') + 1),
                        null, "the text has more than " + limit.maxLength() + " characters",
                        "shorten it, or raise the @MaxLength of the field that stores it"));
            }
        }
        return problems;
    }

    private void fail(int row, List<ImportProblem> problems) {
        bad.set(row);
        tally.fail(problems);
    }

    private void spawn(Source source, Spawner spawner) throws IOException {
        int number = 0;
        try {
            RowReader<? extends Record> reader = RowReader.open(source.read(), type.record(), plan.reading());
            for (Row<? extends Record> row = reader.next(); row != null; row = reader.next()) {
                Record birth = row.birth();
                if (number == rows || (birth == null && !bad.get(number))) {
                    throw Source.changed();
                } else if (birth != null && !bad.get(number)) {
                    spawner.spawn(number, row.line(), birth);
                }
                if (++number % ROWS_BETWEEN_REPORTS == 0) {
                    source.requireUnchanged();
                    report(Phase.SPAWNING, tally.done(), (double) tally.done() / rows);
                }
            }
        } catch (UnreadableFileException _) {
            throw Source.changed();
        }
        source.requireUnchanged();
        if (number < rows) {
            throw Source.changed();
        }
        spawner.finish();
        Ledger.flush(plan);
        report(Phase.SPAWNING, rows, 1);
    }

    private void report(Phase phase, long done, double fraction) {
        plan.listener().accept(new ImportProgress(phase, done, Math.min(1, fraction), tally.failed()));
    }

    /** A caller may ignore the result. The log quotes nothing of the file. */
    private void log(ImportResult result) {
        if (plan.dryRun()) {
            return;
        }
        if (result.problems().isEmpty()) {
            LOG.info("Import {}: {}", plan.title(), result.summary());
        } else {
            LOG.warn("Import {}: {}; the first problem is in line {}", plan.title(), result.summary(),
                    result.problems().getFirst().line());
        }
    }
}
