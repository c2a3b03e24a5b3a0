package io.kay.imports;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.IllegalArgumentException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.KayException;
import io.kay.KeyAddress;
import io.kay.LimitExceededException;
import io.kay.RefusedException;
import io.kay.imports.read.CallReader;
import io.kay.imports.read.Row;
import io.kay.imports.read.RowReader;
import io.kay.imports.read.Shown;
import io.kay.imports.read.UnreadableFileException;
import io.kay.internal.guard.Text;
import io.kay.internal.row.redact.HiddenValues;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.query.QuerySchema;
import io.kay.spring.boot.actuate.endpoint.KayEndpointException;
import io.kay.spring.boot.actuate.upload.Importer;

/**
 * One correction: it lists its calls, checks that their recipients exist, and then makes them. It can be
 * repeated, as each recipient remembers the request id. One thread.
 */
final class CorrectionRun implements Importer.Job {

    static final int MAX_RECIPIENTS = 100_000;

    /** Few enough to leave room for the application's own calls. */
    private static final int AT_ONCE = 128;
    private static final int LISTED_PROBLEMS = 100;
    private static final int CAUSE_CHARS = 300;

    private final ActorSystem system;
    private final CorrectingHandler handler;
    private final Importer.Request request;
    private final CallReader reader;
    private final CorrectionLog log;
    private final CorrectionCalls made;
    /** The calls to those who have not had this correction. */
    private final CallSummary fresh;
    private final boolean dryRun;
    private final boolean skipsBadRows;
    private final int atMost;
    /** What the dry run has answered, if the request passes that on. */
    private final @Nullable String seen;
    /** By recipient. */
    private final Map<Object, PlannedCall> calls = new LinkedHashMap<>();
    private final Map<Object, Id<?>> ids = new HashMap<>();
    private final List<ImportProblem> problems = new ArrayList<>();
    private List<String> unusedColumns = List.of();
    private long problemCount;
    private boolean unlisted;

    enum Outcome {
        CHECKED, REJECTED, CORRECTED, INTERRUPTED
    }

    record Progress(String phase, double fraction, long rows) {}

    /**
     * What the check has found.
     *
     * @param known the recipients that have had a correction of this name, and so will not change
     * @param sample the first calls to the others
     * @param sums the sum of each number in the calls to the others
     * @param seen stands for all the recipients. The real run passes it on, and calls nobody if it finds others
     */
    record Preview(int known, List<CallSummary.Sample> sample, Map<String, String> sums, String seen) {}

    /**
     * How it has ended.
     *
     * @param done those that have handled it, now or in an earlier run
     * @param failed those that have refused, thrown or died, and are unchanged
     * @param unknown those that have not answered, or were not called after that
     * @param applied those of the done that have handled it now
     * @param repeated those of the done that had it before. One on a pod that cannot tell is in neither count
     * @param refused those of the failed that have refused, or had this name with other values
     * @param sums the sum of each number in the applied calls
     * @param preview only after a dry run that has passed
     * @param unlisted whether the list of past corrections may lack these figures
     */
    record Result(Outcome outcome, int recipients, int done, int failed, int unknown, int applied, int repeated,
            int refused, Map<String, String> sums, @Nullable Preview preview, boolean unlisted,
            List<ImportProblem> problems, long problemCount, List<String> unusedColumns) {}

    CorrectionRun(ActorSystem system, CorrectingHandler handler, Importer.Request request, CallReader reader,
            CorrectionLog log) {
        this.system = system;
        this.handler = handler;
        this.request = request;
        this.reader = reader;
        this.log = log;
        this.made = new CorrectionCalls(system, handler, this::remembered,
                (call, failure, remedy) -> note(call, describe(failure), remedy));
        this.fresh = new CallSummary(handler);
        RequestOptions options = new RequestOptions(request.parameters());
        this.dryRun = options.flag("dryRun");
        this.skipsBadRows = options.flag("skipBadRows");
        String limit = Objects.toString(options.text("atMost"), String.valueOf(MAX_RECIPIENTS));
        if (!limit.matches("[0-9]{1,6}") || Integer.parseInt(limit) > MAX_RECIPIENTS) {
            throw RequestOptions.wrong("atMost", limit, "0 to " + MAX_RECIPIENTS);
        }
        this.atMost = Integer.parseInt(limit);
        this.seen = options.text("seen");
    }

    @Override
    public String subject() {
        return request.type() + "." + handler.name();
    }

    @Override
    public boolean isDryRun() {
        return dryRun;
    }

    @Override
    public Importer.Ending run(InputStream file, long size, Consumer<Object> progress) {
        try {
            plan(file.readAllBytes());
            check(progress);
            requireAtMost(atMost, calls.size());
        } catch (UnreadableFileException e) {
            e.problems().forEach(this::note);
            return end(Outcome.REJECTED);
        } catch (IllegalArgumentException | IOException e) {
            return new Importer.Ending(400, String.valueOf(e.getMessage()), "The request is wrong", null);
        } catch (CompletionException | KayException | KayEndpointException e) {
            String detail = "Nothing is changed, as the recipients cannot be looked up; try again. ";
            return new Importer.Ending(503, detail + describe(e), detail, null);
        }
        if (problemCount > 0 && !skipsBadRows) {
            return end(Outcome.REJECTED);
        }
        if (seen != null && !seen.equals(recipients())) {
            String detail = "Nothing is changed, as the recipients may differ from those of the check. Check again."
                    + (request.search().isPresent() ? " If the matches keep changing, export them, and use that file."
                            : "");
            return new Importer.Ending(409, detail, detail, null);
        }
        return end(dryRun ? Outcome.CHECKED : correct(progress));
    }

    private String recipients() {
        return Recipients.digest(calls.keySet(), request.incarnation());
    }

    private void plan(byte[] file) throws IOException {
        if (request.instance().isEmpty() && request.search().isEmpty()) {
            planRows(reader.rows(new ByteArrayInputStream(file)));
            return;
        }
        if (file.length > 0) {
            throw new IllegalArgumentException("Both a file and key, id or where are given; leave one of them out");
        }
        Object message = reader.message();
        handler.check(message);
        if (request.search().isPresent() && !dryRun && seen == null) {
            throw new IllegalArgumentException("A search may find other instances each time, so nothing is changed."
                    + " Check it with dryRun=true, and add the seen of that preview, as in seen=…");
        }
        List<?> recipients = request.search()
                .<List<?>>map(query -> Retries.get(() -> query.limit(atMost + 1L).ids().join()))
                .orElseGet(() -> request.instance().stream().toList());
        recipients.forEach(recipient -> calls.put(recipient, new PlannedCall(0, recipient, message)));
    }

    private void planRows(RowReader<CallReader.Call> rows) throws IOException {
        int count = 0;
        for (Row<CallReader.Call> row = rows.next(); row != null; row = rows.next()) {
            requireAtMost(MAX_RECIPIENTS, ++count);
            row.problems().forEach(this::note);
            if (row.birth() != null) {
                add(new PlannedCall(row.line(), row.birth().recipient(), row.birth().message()));
            }
        }
        unusedColumns = rows.unusedColumns();
    }

    private void add(PlannedCall call) {
        try {
            handler.check(call.message());
        } catch (LimitExceededException e) {
            note(call, describe(e), "correct the values");
            return;
        }
        PlannedCall first = calls.putIfAbsent(call.recipient(), call);
        if (first != null) {
            note(call, "is also in line " + first.line() + ", but a correction calls each instance once",
                    "merge the rows");
        }
    }

    private static void requireAtMost(int limit, int count) {
        if (count > limit) {
            throw new IllegalArgumentException(
                    "It would reach more than " + limit + " instances, so nothing is changed. "
                            + (limit == MAX_RECIPIENTS ? "Split the file or the search"
                                    : "Repeat the dry run, and raise atMost"));
        }
    }

    /** Drops the calls whose recipients do not live. A dry run also sums up the others. */
    private void check(Consumer<Object> progress) {
        int checked = 0;
        int all = calls.size();
        for (List<PlannedCall> batch : batches()) {
            progress.accept(new Progress("CHECKING", (double) checked / all, checked));
            List<PlannedCall> living = dropMissing(batch);
            if (dryRun) {
                Map<Object, Boolean> known = remembered(living);
                living.stream().filter(call -> !known.getOrDefault(call.recipient(), false)).forEach(fresh::add);
            }
            checked += batch.size();
        }
    }

    private List<PlannedCall> dropMissing(List<PlannedCall> batch) {
        List<Id<?>> found = Retries.get(() -> {
            var lookups = batch.stream().map(call -> find(handler.actors(), call.recipient())).toList();
            return lookups.stream().<Id<?>>map(CompletableFuture::join).toList();
        });
        List<PlannedCall> living = new ArrayList<>();
        for (int i = 0; i < batch.size(); i++) {
            PlannedCall call = batch.get(i);
            if (found.get(i).isNone()) {
                note(call, "names no living " + request.type(), "correct it, or set the option skipBadRows");
                calls.remove(call.recipient());
            } else {
                ids.put(call.recipient(), found.get(i));
                living.add(call);
            }
        }
        return living;
    }

    /** Gives the id of a recipient, or none if it does not live. */
    private <A> CompletableFuture<Id<?>> find(Actors<A> actors, Object recipient) {
        if (recipient instanceof KeyAddress<?> key) {
            return system.find(key).thenApply(id -> id.orElseGet(Id::none));
        }
        Id<?> id = (Id<?>) recipient;
        return request.search().isPresent() ? CompletableFuture.completedFuture(id)
                : Query.from(actors)
                        .where(Condition.of(QuerySchema.INSTANCE_ID, Operator.IN, id))
                        .count()
                        .thenApply(count -> count > 0 ? id : Id.none());
    }

    /** Tells by recipient whether it has had this correction. */
    private Map<Object, Boolean> remembered(List<PlannedCall> batch) {
        Map<Id<?>, Object> recipients = new HashMap<>();
        batch.forEach(call -> recipients.put(ids.get(call.recipient()), call.recipient()));
        Map<Object, Boolean> remembered = new HashMap<>();
        Retries.get(() -> request.remembered().by(List.copyOf(recipients.keySet()), log.requestId()))
                .forEach((id, remembers) -> remembered.put(recipients.get(id), remembers));
        return remembered;
    }

    private List<List<PlannedCall>> batches() {
        return calls.values().stream().gather(Gatherers.windowFixed(AT_ONCE)).toList();
    }

    private Outcome correct(Consumer<Object> progress) {
        PastCorrection.Begin run = log.begin(List.copyOf(calls.keySet()));
        Outcome outcome = callAll(run, progress);
        record(run, outcome.name());
        return outcome;
    }

    private void record(PastCorrection.Begin run, String outcome) {
        unlisted = !log.record(run, new PastCorrection.Counts(outcome, made.done, made.applied.count(), made.repeated,
                made.failed, made.refused, calls.size() - made.done - made.failed), made.applied.sums());
    }

    /** It stops at the first outcome that stays unknown, as each further batch would wait for its timeouts. */
    private Outcome callAll(PastCorrection.Begin run, Consumer<Object> progress) {
        for (List<PlannedCall> batch : batches()) {
            if (!unlisted) { // A list that cannot be reached must not delay each batch.
                record(run, PastCorrection.UNFINISHED);
            }
            int known = made.done + made.failed;
            progress.accept(new Progress("CALLING", (double) known / calls.size(), known));
            if (!made.make(batch)) {
                return Outcome.INTERRUPTED;
            }
        }
        return Outcome.CORRECTED;
    }

    private String describe(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException ? Objects.requireNonNullElse(failure.getCause(), failure)
                        : failure;
        String text = cause instanceof RefusedException refusal ? HiddenValues.textOf(refusal)
                : String.valueOf(Text.message(cause));
        return cause.getClass().getSimpleName() + ": " + request.mask().apply(Shown.text(text, CAUSE_CHARS));
    }

    private void note(PlannedCall call, String cause, String remedy) {
        note(new ImportProblem(call.line(), null, call.shownRecipient(), cause, remedy));
    }

    private void note(ImportProblem problem) {
        if (problemCount++ < LISTED_PROBLEMS) {
            problems.add(problem);
        }
    }

    private Importer.Ending end(Outcome outcome) {
        int unknown = outcome == Outcome.INTERRUPTED ? calls.size() - made.done - made.failed : 0;
        String summary = "%s: %s recipients, %s done (%s applied, %s repeated), %s failed (%s refused), %s unknown"
                .formatted(outcome, calls.size(), made.done, made.applied.count(), made.repeated, made.failed,
                        made.refused, unknown);
        Preview preview = outcome != Outcome.CHECKED ? null
                : new Preview(calls.size() - fresh.count(), fresh.sample(), fresh.sums(), recipients());
        problems.sort(Comparator.comparingLong(ImportProblem::line));
        return new Importer.Ending(unknown > 0 ? 503 : problemCount > 0 ? 422 : 200, summary, summary,
                new Result(outcome, calls.size(), made.done, made.failed, unknown, made.applied.count(), made.repeated,
                        made.refused, made.applied.sums(), preview, unlisted, problems, problemCount, unusedColumns));
    }
}
