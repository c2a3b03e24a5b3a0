package io.kay.internal.turn.run;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongFunction;
import java.util.function.Predicate;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Panic;
import io.kay.ResumeAction;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.Panics;
import io.kay.internal.reply.Results;
import io.kay.internal.row.RowView;
import io.kay.internal.turn.Completions;

/** Has panics resolved by the owners of their partitions. Any thread. */
public final class PanicResolver {

    private static final Logger LOG = LoggerFactory.getLogger(Panic.class);

    private final Panics panics;
    private final Partitions partitions;
    private final Results results;
    private final TimeSource time;

    /** To roll back and drop is to undo the handler, and then to skip its message. */
    private record Resolution(ResumeAction action, boolean undoesHandler) {}

    public PanicResolver(Panics panics, Partitions partitions, Results results, TimeSource time) {
        this.panics = panics;
        this.partitions = partitions;
        this.results = results;
        this.time = time;
    }

    /** Resolves the panics that a predicate accepts. Completes with their number. */
    public CompletableFuture<Long> resume(Predicate<? super Panic> which, ResumeAction action) {
        return each(which, panic -> resume(panic, action));
    }

    /** As {@link io.kay.ActorSystem#rollBackAndDrop(Predicate)}. */
    public CompletableFuture<Long> rollBackAndDrop(Predicate<? super Panic> which) {
        return each(which, this::rollBackAndDrop);
    }

    private CompletableFuture<Long> each(Predicate<? super Panic> which,
            LongFunction<CompletableFuture<Void>> resolve) {
        List<CompletableFuture<Void>> begun = new ArrayList<>();
        for (Panic panic : panics.all()) {
            if (which.test(panic)) {
                try {
                    begun.add(resolve.apply(panic.number()));
                } catch (IllegalArgumentException e) {
                    LOG.debug("Panic {} is not resolved here; another call may resolve it", panic.number(), e);
                }
            }
        }
        CompletableFuture<Long> all =
                results.of(begun.size() + " panics to be resolved", partitions.registry().mailboxes());
        var _ = CompletableFuture.allOf(begun.toArray(CompletableFuture<?>[]::new)).whenComplete((_, failure) -> {
            if (failure != null) {
                all.completeExceptionally(failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure);
            } else {
                all.complete((long) begun.size());
            }
        });
        return all;
    }

    /** Resolves one panic. */
    public CompletableFuture<Void> resume(long panic, ResumeAction action) {
        return resolve(panics.take(panic, action), new Resolution(action, false));
    }

    /** As {@link io.kay.ActorSystem#rollBackAndDrop(long)}. */
    public CompletableFuture<Void> rollBackAndDrop(long panic) {
        return resolve(panics.takeToDrop(panic), new Resolution(ResumeAction.SKIP_MESSAGE, true));
    }

    private CompletableFuture<Void> resolve(PanicCase open, Resolution how) {
        long panic = open.panic().number();
        ResumeAction action = how.action();
        Partition partition = partitions.of(open.mailbox());
        CompletableFuture<Void> done = results.of("panic " + panic + " to be resolved", List.of(open.mailbox()));
        open.mailbox().execute(() -> {
            Completions completions = partition.turn().completions();
            partition.turn().watermark().raiseAll();
            long id = open.panic().id().bits();
            RowView before = partition.turn().watches().before(id);
            try {
                partition.panics().log().resolving(open, action);
                PanicResolution resolution = new PanicResolution(open, partition.turn(), partition.waitlist());
                if (how.undoesHandler()) {
                    resolution.undoHandler(panics.open());
                }
                resolution.carryOut(action, panics.open());
            } catch (Throwable failure) { // any of them: a panic that could not be resolved must remain open
                panics.giveBack(open);
                completions.afterTurn(() -> results.release(done, null, failure));
                return;
            }
            partition.turn().watches().changed(id, "the resolution of panic " + panic, before, false);
            partition.requests().handles().resolved(open, action);
            resolved(open);
            LOG.info("Panic {} of {} {} is resolved by {}", panic, open.panic().type(), open.panic().id(),
                    how.undoesHandler() ? "rolling back and dropping its message" : action);
            completions.afterTurn(() -> results.release(done, null, null));
        }, done::completeExceptionally);
        return done;
    }

    /** Repeats a resolution that the journal contains. Only the owner of its partition, between two turns. */
    public void replay(PanicCase open, ResumeAction action) {
        Partition partition = partitions.of(open.mailbox());
        new PanicResolution(open, partition.turn(), partition.waitlist()).carryOut(action, panics.open());
        partition.requests().handles().resolved(open, action);
        resolved(open);
    }

    private void resolved(PanicCase open) {
        panics.resolved(open);
        partitions.registry().mailboxes().forEach(mailbox -> mailbox.schedule(time.nanoTime()));
    }
}
