package io.kay.internal.step;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.AskTimeoutException;
import io.kay.DomainLostException;
import io.kay.Id;
import io.kay.KayException;
import io.kay.NoSuchInstanceException;
import io.kay.PanickedException;
import io.kay.internal.guard.Invariants;
import io.kay.internal.guard.StoredName;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.FailureSummary;
import io.kay.internal.route.DeadLetters;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Operation;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.Registry;
import io.kay.internal.route.RunningSteps;
import io.kay.internal.step.StepProtocol.Announce;
import io.kay.internal.step.StepProtocol.Report;
import io.kay.internal.turn.run.Partition;
import io.kay.message.Block;
import io.kay.message.Step;
import io.kay.message.TraceContext;

/** The share of one domain in a step. Any thread. */
final class DomainStep implements Step {

    /** Counts a hold in both halves of {@link #holds}. */
    private static final long HOLD = (1L << Integer.SIZE) + 1;

    private final StepHost host;
    private final Registry registry;
    private final Later callbacks;
    private final Announce announcement;
    private final EncodedMessage message;
    private final TraceContext mark;
    private final List<Partition> partitions;
    private final Backlog backlog;
    private final long since;

    /**
     * The lower half counts the open holds, and the upper half all so far. Volatile: a release changes it before it
     * reads {@link #poll}, and a poll is set before this is read. So one of the two sees the other.
     */
    private final AtomicLong holds = new AtomicLong();
    /** Volatile updates, which only a holder makes. So they rest while {@link #holds} does. */
    private final AtomicLong received = new AtomicLong();
    private final AtomicLongArray sent;
    private final AtomicReference<@Nullable OpenPoll> poll = new AtomicReference<>();
    /** Volatile: set before {@link #poll} is read, like {@link #holds}. */
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
    /** Volatile updates, which only a holder makes. So they are complete when the step has ended. */
    private final AtomicReference<@Nullable Failures> failures = new AtomicReference<>();
    /** The messages that have found their instance dead, and one of them. Volatile updates, like {@link #failures}. */
    private final AtomicLong toDead = new AtomicLong();
    private volatile String exampleToDead = "";
    /** Volatile: set by requests and failures, read by workers. */
    private volatile boolean over;
    private volatile boolean begun;

    // Workers write these without order. Only the clock reads them, again and again.
    private final boolean[] reached;
    private @Nullable MessageType lastSent;

    // The clock only
    private long reviewedHolds;
    private long lastWork;

    private record OpenPoll(long expected, CompletableFuture<Report> response) {}

    DomainStep(StepHost host, Announce announcement, EncodedMessage message) {
        this.host = host;
        this.registry = host.registry();
        this.callbacks = host.callbacks()::run;
        this.announcement = announcement;
        this.message = message;
        this.mark = RunningSteps.mark(announcement.step());
        this.partitions = host.partitions().of(registry.mailboxesOf(announcement.to()));
        this.backlog = new Backlog(host, this);
        this.since = host.time().nanoTime();
        this.lastWork = since;
        this.sent = new AtomicLongArray(announcement.domains().size());
        this.reached = new boolean[registry.mailboxes().size()];
    }

    // For the leader

    /** Tells each partition of the broadcast. The step cannot begin before those of the application have caught up. */
    void announce(Mailbox[] ofApplication) {
        backlog.await(ofApplication);
        for (Partition partition : partitions) {
            reached[partition.mailbox().lane()] = true;
            host.ingress().publish(partition.mailbox());
            post(partition, () -> {
                if (!over) {
                    partition.passes().ofSteps().announce(this, message);
                }
            });
        }
    }

    void begin() {
        begun = true;
        partitions.forEach(partition -> post(partition, () -> partition.passes().ofSteps().begin(this)));
    }

    private void post(Partition partition, Runnable action) {
        hold();
        host.ingress().post(partition.mailbox(), new Operation() {

            @Override
            public void run() {
                action.run();
                release(partition.turn().completions());
            }

            @Override
            public void abandon(Throwable reason) {
                fail(host.stopped());
            }

            @Override
            public boolean onlyReads() {
                return true;
            }

            // As a broadcast does, it waits for the instances that transactions are creating.
            @Override
            public boolean isCollect() {
                return true;
            }
        });
    }

    /** Responds when so many messages have come and nothing is left to do, or at the next {@link #review}. */
    CompletableFuture<Report> poll(long expected) {
        OpenPoll open = new OpenPoll(expected, new CompletableFuture<>());
        OpenPoll repeated = poll.getAndSet(open);
        if (repeated != null) { // its leader has asked again, and each request is owed a response
            repeated.response.complete(report());
        }
        if (isDue(open) && poll.compareAndSet(open, null)) {
            open.response.complete(report());
        }
        return open.response;
    }

    private boolean isDue(OpenPoll open) {
        return failure.get() != null || ((int) holds.get() == 0 && received.get() >= open.expected);
    }

    /** The response is not made at once, as the caller may be in a turn or hold the lock of an outbox. */
    private void respond(boolean anyway, Later later) {
        OpenPoll open = poll.get();
        if (open != null && (anyway || isDue(open)) && poll.compareAndSet(open, null)) {
            later.afterTurn(() -> open.response.complete(report()));
        }
    }

    private Report report() {
        long state = holds.get(); // first, so that the next report shows if the other numbers were changing
        return new Report((int) state == 0, state >>> Integer.SIZE, received.get(),
                IntStream.range(0, sent.length()).mapToObj(sent::get).toList(), failure.get(), null);
    }

    @Nullable
    Failures failures() {
        return failures.get();
    }

    void reportDeadRecipients(DeadRecipients log) {
        if (toDead.get() > 0) {
            log.report(StepRun.name(message.type()), registry.domain(), toDead.get(), exampleToDead);
        }
    }

    /** Returns why the step has failed here, if it has. */
    @Nullable
    RuntimeException end() {
        over = true;
        if (!begun) {
            partitions.forEach(partition -> partition.mailbox()
                    .execute(() -> partition.passes().ofSteps().withdraw(this), _ -> {}, true));
        }
        return failure.get();
    }

    // For the clock

    /** Looks for what no handler reports, and shows the leader that this domain is alive. */
    void review(long now) {
        long state = holds.get();
        if (state != reviewedHolds) {
            reviewedHolds = state;
            lastWork = now;
        }
        for (Mailbox mailbox : reachedPartitions()) {
            PanickedException paused =
                    mailbox.isPaused() ? host.panics().reason(registry.here(mailbox.type().type()).bits()) : null;
            if (paused != null) {
                fail(KayException.inDoubt(paused));
            }
        }
        backlog.skipPaused();
        if (!over && overdue(now) >= 0 && host.time().timesOut()) {
            timeOut(now, (int) state == 0);
        }
        respond(true, callbacks);
    }

    /** By how many nanoseconds the step has exceeded its limit. */
    long overdue(long now) {
        return now - since - announcement.limitNanos();
    }

    /** A domain that has long been idle leaves the explanation to the others. */
    private void timeOut(long now, boolean idle) {
        String late = StepRun.late(message.type(), Duration.ofNanos(announcement.limitNanos()));
        MessageType last = lastSent;
        if (last != null && now - lastWork < announcement.limitNanos() / 4) {
            fail(new AskTimeoutException(late + "Its handlers keep sending, last a " + StepRun.name(last)
                    + ". Look for an endless chain of messages, or give the step a longer limit"));
        } else if (!backlog.awaited().isEmpty()) {
            fail(new AskTimeoutException(late + "In domain " + registry.domain()
                    + " it waits for a handler of a message that was sent before it: "
                    + host.results().diagnosis().of(backlog.awaited())));
        } else if (!idle) {
            fail(new AskTimeoutException(late + "In domain " + registry.domain()
                    + " it waits for a handler, a reply or a lock: "
                    + host.results().diagnosis().of(reachedPartitions())));
        }
    }

    private List<Mailbox> reachedPartitions() {
        return registry.mailboxes().stream().filter(mailbox -> reached[mailbox.lane()]).toList();
    }

    // For blocks and partitions

    @Override
    public void hold() {
        holds.addAndGet(HOLD);
    }

    @Override
    public void release() {
        release(callbacks);
    }

    /** In a cluster, the response may have to wait for a link, which a worker must not. */
    @Override
    public void release(Later afterTurn) {
        int open = (int) holds.decrementAndGet();
        assert open >= 0 : Invariants.broken("a step is released only by those who hold it");
        if (open == 0) {
            respond(false, registry.isAlone() ? afterTurn : callbacks);
        }
    }

    @Override
    public boolean isOver() {
        return over;
    }

    @Override
    public void fail(RuntimeException reason) {
        if (!over && failure.compareAndSet(null, reason)) {
            over = true;
            respond(true, callbacks);
        }
    }

    @Override
    public void noteFailure(PanickedException noted) {
        Failures one = new Failures(1, noted);
        failures.updateAndGet(earlier -> Failures.sum(earlier, one));
    }

    @Override
    public void noteDeadRecipient(String type, Class<?> sent) {
        if (toDead.getAndIncrement() == 0) {
            exampleToDead = sent.getSimpleName() + " to a dead " + type;
        }
    }

    @Override
    public void noteNoRecipient(String type, long to, Class<?> sent, String why) {
        noteFailure(FailureSummary.failure(sent.getSimpleName() + " was not delivered: " + why
                + (to == Id.none().bits() && !type.equals(DeadLetters.NOBODY)
                        ? ". If such messages may be lost, annotate " + type + " with @DropsDeadLetters"
                        : ""),
                host.time().now().toEpochMilli(), type, to, StoredName.of(sent), new NoSuchInstanceException(why)));
    }

    @Override
    public void publishes(Block block, int lane) {
        if (Envelope.isFromUser(Envelope.kind(block, 0))) {
            lastSent = registry.messages().of(Envelope.tag(block, 0));
        }
        if (registry.leaves(lane)) {
            countSent(block, registry.domainOf(lane));
        } else {
            reached[registry.mailbox(lane).lane()] = true;
        }
    }

    /** From here on the leader counts the block's messages, until their domain reports them as received. */
    private void countSent(Block block, int domain) {
        int index = announcement.domains().indexOf(domain);
        if (index >= 0) {
            sent.addAndGet(index, block.messages());
            block.trace(mark);
        } else if (!OtherDomains.isGuest(domain) && !registry.fronts().contains(domain)) {
            fail(new DomainLostException(
                    "The domains of the cluster have changed during a step, so its end is unknown"));
        }
        block.step(null);
    }

    @Override
    public void received(int messages) {
        received.addAndGet(messages);
    }

    @Override
    public TraceContext mark() {
        return mark;
    }
}
