package io.kay.imports;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

import org.jspecify.annotations.Nullable;

import io.kay.AskTimeoutException;
import io.kay.DomainLostException;
import io.kay.KayException;
import io.kay.PanickedException;
import io.kay.imports.ImportException.Reason;
import io.kay.internal.reply.SystemFuture;
import io.kay.internal.row.redact.HiddenValues;

/**
 * The calls of one run that await their answer. It bounds their rows and bytes, and so the memory of an import. It begins
 * small and grows while answers come quickly, so that slow handlers do not run into the timeout of asks. For one thread.
 */
final class Window {

    private static final int MIN_ROWS = 16;
    private static final int FIRST_ROWS = 128;
    private static final int MAX_ROWS = 16_384;
    private static final int MAX_BYTES = 8 << 20;
    private static final long QUICK_NANOS = Duration.ofSeconds(1).toNanos();
    private static final int ATTEMPTS = 4;

    /** Spawns some rows. Sending it twice spawns nobody twice. */
    interface Call<R> {

        int rows();

        int bytes();

        CompletableFuture<? extends R> send();

        void answered(R answer);

        /** Counts its rows, or throws if the import cannot go on. */
        void failed(Throwable failure);

        /** The line whose birth has panicked, by the answer or the failure of this call; 0 if there is none. */
        long panickedLine(@Nullable R answer, @Nullable Throwable failure);
    }

    private record Sent<R>(Call<R> call, CompletableFuture<? extends R> answer, long since, int attempt) {

        long awaitPanickedLine() {
            try {
                return call.panickedLine(answer.join(), null);
            } catch (CompletionException e) {
                return call.panickedLine(null, e.getCause());
            }
        }
    }

    private final Plan plan;
    private final ArrayDeque<Sent<?>> open = new ArrayDeque<>();
    private int limit = FIRST_ROWS;
    private int rows;
    private long bytes;

    Window(Plan plan) {
        this.plan = plan;
    }

    /** How many rows may be under way at present. */
    int limit() {
        return limit;
    }

    /** Waits for room, and sends it. */
    void send(Call<?> call) {
        while (!open.isEmpty() && (rows + call.rows() > limit || bytes + call.bytes() > MAX_BYTES)) {
            awaitOldest();
        }
        send(call, 1);
    }

    private <R> void send(Call<R> call, int attempt) {
        try {
            CompletableFuture<? extends R> answer = call.send();
            SystemFuture.onlyAwait(answer);
            open.add(new Sent<>(call, answer, System.nanoTime(), attempt));
        } catch (KayException e) {
            throw stopped(plan, e);
        }
        rows += call.rows();
        bytes += call.bytes();
    }

    void drain() {
        while (!open.isEmpty()) {
            awaitOldest();
        }
    }

    private void awaitOldest() {
        Sent<?> oldest = open.element();
        await(oldest);
        open.remove();
        int done = oldest.call().rows();
        rows -= done;
        bytes -= oldest.call().bytes();
        long took = System.nanoTime() - oldest.since();
        int change = took < QUICK_NANOS ? done : took < 2 * QUICK_NANOS ? 0 : -done;
        limit = Math.clamp((long) limit + change, MIN_ROWS, MAX_ROWS);
    }

    private <R> void await(Sent<R> sent) {
        try {
            sent.call().answered(sent.answer().get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interrupted(plan, e);
        } catch (ExecutionException e) {
            Throwable failure = causeOf(e);
            if ((failure instanceof AskTimeoutException || failure instanceof DomainLostException)
                    && sent.attempt() < ATTEMPTS) {
                send(sent.call(), sent.attempt() + 1);
            } else {
                sent.call().failed(failure);
            }
        }
    }

    /**
     * Stops the run because of the oldest call. A panic fails the calls before its own too, so it looks for the line
     * in all that are under way.
     */
    ImportException stop(Verdict verdict, @Nullable Throwable cause) {
        boolean panic = verdict.kind() == Verdict.Kind.PANICKED || verdict.kind() == Verdict.Kind.QUEUED;
        long line = panic
                ? open.stream().mapToLong(Sent::awaitPanickedLine).filter(any -> any > 0).findFirst().orElse(0)
                : 0;
        return stopped(plan, line == 0 ? ": " + verdict.text()
                : ", as the birth of line " + line + " has panicked. Resolve the panic; with the failure policy undo,"
                        + " such a birth costs only its row",
                cause);
    }

    static ImportException stopped(Plan plan, Throwable failure) {
        return stopped(plan, ": " + failure.getMessage(), failure);
    }

    static ImportException interrupted(Plan plan, @Nullable Throwable cause) {
        return stopped(plan, ", as its thread was interrupted", cause);
    }

    /** The cause of a panic is the application's exception, whose text may quote a hidden value. */
    private static ImportException stopped(Plan plan, String why, @Nullable Throwable cause) {
        return new ImportException(Reason.STOPPED,
                "The import " + plan.title() + " has stopped" + why
                        + ". Repeat it to continue; nobody is spawned twice",
                cause instanceof PanickedException paused ? HiddenValues.loggable(paused) : cause);
    }

    static Throwable causeOf(ExecutionException failure) {
        return Objects.requireNonNullElse(failure.getCause(), failure);
    }
}
