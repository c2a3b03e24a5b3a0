package io.kay.imports;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.IllegalArgumentException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Gatherers;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.KayException;
import io.kay.KeyAddress;
import io.kay.LimitExceededException;
import io.kay.NoSuchInstanceException;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.failure.HandlerFailedException;
import io.kay.guard.Text;
import io.kay.imports.read.CallReader;
import io.kay.imports.read.Row;
import io.kay.imports.read.RowReader;
import io.kay.imports.read.Shown;
import io.kay.imports.read.UnreadableFileException;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.query.QuerySchema;
import io.kay.redact.HiddenValues;
import io.kay.spring.boot.actuate.upload.Importer;

/**
 * One correction: it lists its calls, checks that their recipients exist, and then makes them. It stores nothing, as each recipient
 * remembers the request id. One thread.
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
    private final IntConsumer announce;
    private final boolean dryRun;
    private final boolean skipsBadRows;
    private final int atMost;
    /** By recipient. */
    private final Map<Object, Planned> calls = new LinkedHashMap<>();
    private final List<ImportProblem> problems = new ArrayList<>();
    private List<String> unusedColumns = List.of();
    private long problemCount;
    private int done;
    private int failed;

    /** The line is 0 without a file. */
    private record Planned(long line, Object recipient, Object message) {}

    enum Outcome {
        CHECKED, REJECTED, CORRECTED, INTERRUPTED
    }

    record Progress(String phase, double fraction, long rows) {}

    /**
     * How it has ended.
     *
     * @param done those that have handled it, now or in an earlier run
     * @param failed those whose handlers have refused or thrown, and are unchanged
     * @param unknown those that have not answered, or were not called after that
     */
    record Result(Outcome outcome, int recipients, int done, int failed, int unknown, List<ImportProblem> problems,
            long problemCount,
            List<String> unusedColumns) {}

    CorrectionRun(ActorSystem system, CorrectingHandler handler, Importer.Request request, CallReader reader,
            IntConsumer announce) {
        this.system = system;
        this.handler = handler;
        this.request = request;
        this.reader = reader;
        this.announce = announce;
        RequestOptions options = new RequestOptions(request.parameters());
        this.dryRun = options.flag("dryRun");
        this.skipsBadRows = options.flag("skipBadRows");
        String limit = Objects.toString(options.text("atMost"), String.valueOf(MAX_RECIPIENTS));
        if (!limit.matches("[0-9]{1,6}") || Integer.parseInt(limit) > MAX_RECIPIENTS) {
            throw RequestOptions.wrong("atMost", limit, "0 to " + MAX_RECIPIENTS);
        }
        this.atMost = Integer.parseInt(limit);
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
            dropMissing(progress);
            requireAtMost(atMost, calls.size());
        } catch (UnreadableFileException e) {
            e.problems().forEach(this::note);
            return end(Outcome.REJECTED);
        } catch (IllegalArgumentException | IOException e) {
            return new Importer.Ending(400, String.valueOf(e.getMessage()), "The request is wrong", null);
        } catch (CompletionException | KayException e) {
            String detail = "Nothing is changed, as the recipients cannot be looked up; try again. ";
            return new Importer.Ending(503, detail + describe(e), detail, null);
        }
        if (problemCount > 0 && !skipsBadRows) {
            return end(Outcome.REJECTED);
        }
        return end(dryRun ? Outcome.CHECKED : callAll(progress));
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
        List<?> recipients = request.search()
                .<List<?>>map(query -> query.limit(atMost + 1L).ids().join())
                .orElseGet(() -> request.instance().stream().toList());
        recipients.forEach(recipient -> calls.put(recipient, new Planned(0, recipient, message)));
    }

    private void planRows(RowReader<CallReader.Call> rows) throws IOException {
        int count = 0;
        for (Row<CallReader.Call> row = rows.next(); row != null; row = rows.next()) {
            requireAtMost(MAX_RECIPIENTS, ++count);
            row.problems().forEach(this::note);
            if (row.birth() != null) {
                add(new Planned(row.line(), row.birth().recipient(), row.birth().message()));
            }
        }
        unusedColumns = rows.unusedColumns();
    }

    private void add(Planned call) {
        try {
            handler.check(call.message);
        } catch (LimitExceededException e) {
            note(call, describe(e), "correct the values");
            return;
        }
        Planned first = calls.putIfAbsent(call.recipient, call);
        if (first != null) {
            note(call, "is also in line " + first.line + ", but a correction calls each instance once",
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

    private void dropMissing(Consumer<Object> progress) {
        int seen = 0;
        int all = calls.size();
        for (List<Planned> batch : request.search().isPresent() ? List.<List<Planned>>of() : batches()) {
            progress.accept(new Progress("CHECKING", (double) seen / all, seen));
            List<CompletableFuture<Boolean>> found =
                    batch.stream().map(call -> exists(handler.actors(), call.recipient)).toList();
            for (int i = 0; i < batch.size(); i++) {
                if (!found.get(i).join()) {
                    note(batch.get(i), "names no living " + request.type(),
                            "correct it, or set the option skipBadRows");
                    calls.remove(batch.get(i).recipient);
                }
            }
            seen += batch.size();
        }
    }

    private <A> CompletableFuture<Boolean> exists(Actors<A> actors, Object recipient) {
        return recipient instanceof KeyAddress<?> key ? system.find(key).thenApply(Optional::isPresent)
                : Query.from(actors)
                        .where(Condition.of(QuerySchema.ID.name(), Operator.IN, recipient))
                        .count()
                        .thenApply(count -> count > 0);
    }

    private List<List<Planned>> batches() {
        return calls.values().stream().gather(Gatherers.windowFixed(AT_ONCE)).toList();
    }

    /** It stops at the first outcome that is unknown, as each further batch would wait for its timeout. */
    private Outcome callAll(Consumer<Object> progress) {
        announce.accept(calls.size());
        for (List<Planned> batch : batches()) {
            int known = done + failed;
            progress.accept(new Progress("CALLING", (double) known / calls.size(), known));
            List<CompletableFuture<Object>> answers =
                    batch.stream().map(call -> CompletableFuture.completedFuture(call).thenCompose(this::ask)).toList();
            for (int i = 0; i < batch.size(); i++) {
                await(batch.get(i), answers.get(i));
            }
            if (done + failed < known + batch.size()) {
                return Outcome.INTERRUPTED;
            }
        }
        return Outcome.CORRECTED;
    }

    @SuppressWarnings("unchecked") // the recipient is of the type that handles the question
    private CompletableFuture<Object> ask(Planned call) {
        Question<Object, Object> question = (Question<Object, Object>) call.message;
        return call.recipient instanceof Id<?> id ? system.ask((Id<Object>) id, question)
                : system.ask((KeyAddress<Object>) call.recipient, question);
    }

    private void await(Planned call, CompletableFuture<?> answer) {
        try {
            answer.join();
            done++;
        } catch (CompletionException e) {
            String remedy = switch (e.getCause()) {
                case RequestConflictException _ ->
                    "this name was used with other values; use a new name to change it again";
                case RefusedException _ -> "the refusal is remembered; use a new name to try again";
                case NoSuchInstanceException _ -> "leave it out";
                case HandlerFailedException _ -> "see the log of the application";
                case null, default -> null;
            };
            failed += remedy == null ? 0 : 1;
            note(call, describe(e), remedy == null ? "repeat the correction under the same name" : remedy);
        }
    }

    private String describe(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException ? Objects.requireNonNullElse(failure.getCause(), failure)
                        : failure;
        String text = cause instanceof RefusedException refusal ? HiddenValues.textOf(refusal)
                : String.valueOf(Text.message(cause));
        return cause.getClass().getSimpleName() + ": " + request.mask().apply(Shown.text(text, CAUSE_CHARS));
    }

    private void note(Planned call, String cause, String remedy) {
        note(new ImportProblem(call.line, null,
                Shown.text(String
                        .valueOf(call.recipient instanceof KeyAddress<?> address ? address.key() : call.recipient)),
                cause, remedy));
    }

    private void note(ImportProblem problem) {
        if (problemCount++ < LISTED_PROBLEMS) {
            problems.add(problem);
        }
    }

    private Importer.Ending end(Outcome outcome) {
        int unknown = outcome == Outcome.INTERRUPTED ? calls.size() - done - failed : 0;
        String summary = outcome + ": " + calls.size() + " recipients, " + done + " done, " + failed + " failed, "
                + unknown + " unknown";
        problems.sort(Comparator.comparingLong(ImportProblem::line));
        return new Importer.Ending(unknown > 0 ? 503 : problemCount > 0 ? 422 : 200, summary, summary,
                new Result(outcome, calls.size(), done, failed, unknown, problems, problemCount, unusedColumns));
    }
}
