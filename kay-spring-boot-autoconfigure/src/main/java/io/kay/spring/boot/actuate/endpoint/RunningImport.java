package io.kay.spring.boot.actuate.endpoint;

import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.spring.boot.actuate.upload.Importer.Ending;

/** An import on a thread of its own, as server-sent events. It outlives its client, unless it is a dry run. */
final class RunningImport implements StreamedAnswer.Body {

    private static final long PROGRESS_MILLIS = 250;

    private final boolean dryRun;
    private final CompletableFuture<Object> firstProgress = new CompletableFuture<>();
    private final CompletableFuture<Ending> ending = new CompletableFuture<>();
    /** Volatile: written by the import's thread, read by the one that answers. */
    private volatile @Nullable Object progress;
    /** Volatile: written by the server's thread, read by that of the import. */
    private volatile boolean abandoned;
    private boolean begun;
    private boolean ended;

    private RunningImport(boolean dryRun) {
        this.dryRun = dryRun;
    }

    /** The work gets a listener for its progress. */
    static RunningImport start(boolean dryRun, Function<Consumer<Object>, Ending> work) {
        RunningImport running = new RunningImport(dryRun);
        running.ending.completeAsync(() -> work.apply(running::report), Thread.ofVirtual().name("kay-import")::start);
        return running;
    }

    private void report(Object latest) {
        if (abandoned && dryRun) {
            throw new CancellationException("Nobody waits for the dry run");
        }
        progress = latest;
        firstProgress.complete(latest);
    }

    /** Waits until the file has arrived, as a server takes back the body of a request that is answered. */
    StreamedAnswer events() {
        var _ = CompletableFuture.anyOf(firstProgress, ending).join();
        return ending.isDone() && ending.join().result() == null ? whole()
                : StreamedAnswer.of(200, "text/event-stream", this).with("X-Accel-Buffering", "no");
    }

    /** Waits for the end. */
    StreamedAnswer whole() {
        return ImportRoutes.answer(ending.join());
    }

    @Override
    public byte @Nullable [] next() {
        if (ended) {
            return null;
        }
        Object latest = progress;
        if (!begun && latest != null) {
            begun = true;
            return Json.event("progress", latest);
        }
        Ending end = ending.copy().completeOnTimeout(null, PROGRESS_MILLIS, TimeUnit.MILLISECONDS).join();
        if (end == null) {
            return Json.event("progress", Objects.requireNonNull(progress));
        }
        ended = true;
        return Json.event(end.result() == null ? "problem" : "result", ImportRoutes.body(end));
    }

    @Override
    public void close() {
        abandoned = true;
    }
}
