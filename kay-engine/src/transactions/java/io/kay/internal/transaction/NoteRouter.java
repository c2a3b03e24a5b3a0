package io.kay.internal.transaction;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Registry;
import io.kay.internal.turn.Bytes;

/**
 * Brings notes to their partitions. Those for other domains go by {@link DomainCalls}, as the frames of a stream would
 * wait for commits. Any thread.
 */
public final class NoteRouter implements EarlierSends.Router {

    static final String SERVICE = "transactions/2";

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int BATCH_BYTES = 1 << 20;
    private static final int DOMAIN_BITS = Integer.bitCount(Id.MAX_DOMAIN);

    public final NoteCodec codec;
    final DomainQueries queries;
    private final Registry registry;
    private final TimeSource time;
    private final List<Queue<Note>> inboxes;
    private final Map<Integer, Link> links = new ConcurrentHashMap<>();
    /** A Lamport clock. Each batch carries it, so that no domain makes older transactions than the others for long. */
    private final AtomicLong clock = new AtomicLong();
    private final DomainCalls calls;

    private record Addressed(long to, Note note) {}

    NoteRouter(Registry registry, TimeSource time, DomainCalls calls) {
        this.registry = registry;
        this.time = time;
        this.calls = calls;
        this.codec = new NoteCodec(registry, calls);
        this.queries = new DomainQueries(registry.mailboxes().size(), time);
        this.inboxes =
                Stream.<Queue<Note>>generate(ConcurrentLinkedQueue::new).limit(registry.mailboxes().size()).toList();
        calls.serve(SERVICE, request -> CompletableFuture.completedFuture(Bytes.parse(request, this::receive)));
    }

    public Queue<Note> inbox(Mailbox mailbox) {
        return inboxes.get(mailbox.lane());
    }

    public long nextAge() {
        return (clock.incrementAndGet() << DOMAIN_BITS) | registry.domain();
    }

    /** Whether an age comes from this domain, in this start or an earlier one. */
    public boolean isOwnAge(long age) {
        return (age & ((1 << DOMAIN_BITS) - 1)) == registry.domain();
    }

    @Override
    public boolean isHere(long address) {
        return Id.domain(address) == registry.domain();
    }

    /** Sends a note to the partition of an address. */
    @Override
    public void send(long to, Note note) {
        if (!isHere(to)) {
            links.computeIfAbsent(Id.domain(to), Link::new).add(new Addressed(to, note));
            return;
        }
        Mailbox mailbox = registry.mailboxOf(to);
        if (mailbox == null || (note instanceof Note.Call call && call.invocation().message() == null
                && call.invocation().audit() == null && call.invocation().read() == null)) {
            notUnderstood(to, note);
            return;
        }
        inbox(mailbox).add(note);
        if (!mailbox.isScheduled()) { // else its worker looks at the inbox after it has released the partition
            mailbox.schedule(time.nanoTime());
        }
    }

    /** A domain does not start without a type that has stored a decision or a write set, so these answers are safe. */
    private void notUnderstood(long to, Note note) {
        switch (note) {
            case Note.Call call -> refuse(to, call);
            case Note.Vote vote -> send(vote.from(), new Note.Abort(vote.attempt()));
            case Note.Inquiry inquiry -> send(inquiry.from(), new Note.Release(inquiry.attempt()));
            case Note.Commit commit -> send(commit.attempt().root(), new Note.Done(commit.attempt(), to));
            default -> {}
        }
    }

    private void refuse(long to, Note.Call call) {
        send(call.from(),
                call.end(Outcome.text(Outcome.Kind.UNAVAILABLE, otherVersion(Id.domain(to))), call.progress()));
    }

    public static String otherVersion(int domain) {
        return "Domain " + domain + " runs another version of the application, which cannot take this call."
                + " Try again when all machines have one version";
    }

    private byte[] receive(DataInputStream in) throws IOException {
        clock.accumulateAndGet(in.readLong(), Math::max);
        while (in.available() > 0) {
            send(in.readLong(), codec.read(in));
        }
        return Bytes.NONE;
    }

    /** The way to one domain. One request is under way at a time, so notes keep their order and gather into batches. */
    private final class Link {

        private final int domain;
        private final Queue<Addressed> waiting = new ConcurrentLinkedQueue<>();
        private final AtomicBoolean sending = new AtomicBoolean();

        Link(int domain) {
            this.domain = domain;
        }

        void add(Addressed note) {
            waiting.add(note);
            flush();
        }

        private void flush() {
            while (!waiting.isEmpty() && sending.compareAndSet(false, true)) {
                List<Addressed> batch = new ArrayList<>();
                CompletableFuture<?> sent = CompletableFuture.completedFuture(batch)
                        .thenCompose(
                                _ -> calls.callBriefly(domain, SERVICE, Bytes.of(out -> take(batch, out)), TIMEOUT))
                        .whenComplete((_, failure) -> ended(batch, failure));
                if (!sent.isDone()) {
                    var _ = sent.whenComplete((_, _) -> flush());
                    return;
                }
            }
        }

        private void take(List<Addressed> batch, DataOutputStream out) throws IOException {
            out.writeLong(clock.get());
            for (Addressed next; out.size() < BATCH_BYTES && (next = waiting.poll()) != null;) {
                batch.add(next);
                codec.write(next.to, next.note, out);
            }
        }

        /** Whoever waits for a lost note repeats it, or begins again. */
        private void ended(List<Addressed> batch, @Nullable Throwable failure) {
            sending.set(false);
            if (failure == null) {
                return;
            }
            boolean lacksTransactions = failure.getCause() instanceof DomainCallException known
                    && known.reason() == DomainCallException.Reason.UNSUPPORTED;
            for (Addressed lost : batch) {
                if (lost.note instanceof Note.Inquiry inquiry) {
                    send(inquiry.from(), new Note.Release(inquiry.attempt()));
                } else if (lacksTransactions && lost.note instanceof Note.Call call) {
                    refuse(lost.to, call);
                }
            }
        }
    }
}
