package io.kay.internal.turn;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.Origin;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Routing;
import io.kay.internal.route.SentMessages;
import io.kay.internal.route.Tracing;
import io.kay.internal.route.TurnTrace;
import io.kay.internal.sample.RecipientSampler;
import io.kay.internal.sample.Sampling;
import io.kay.internal.sample.Second;
import io.kay.internal.sample.Thinning;
import io.kay.message.Block;
import io.kay.message.MessageKind;
import io.kay.message.TraceContext;

/**
 * Times the handler calls of one partition, counts their recipients, and learns for a watch who sent a message and what its
 * handler sends. While nobody looks, a batch of calls costs a few checks of one field. Owner only.
 */
public final class CallProbe {

    private static final int EXACT_CALLS = 256;
    private static final int KINDS = MessageKind.values().length;

    private final Mailbox mailbox;
    private final int ownOrigin;
    private final int subjects;
    private final Sampling sampling;
    private final TimeSource time;
    private final @Nullable TurnTrace trace;
    /** The worker of this turn; null if nobody looked when it began, and tracing is off. */
    private @Nullable Runner runner;
    private @Nullable Thinning thinning;
    private @Nullable Thinning edges;
    /** Of the message that is read; unknown and 0 for a call that does not follow directly from an inbox. */
    private int sender;
    private int callerType = -1;
    private long queuedSince;
    /** Whether the run is a callee's, and whether its call has had one before. */
    private boolean callee;
    private boolean repeated;
    /** Of a single run that somebody has addressed; else none. */
    private long addressed = Id.none().bits();
    /** The running call, if it is timed. */
    private Second.@Nullable Handler timed;
    private int weight;
    private long began;
    /** Of the running or last call, if it is watched. */
    private @Nullable SentMessages sent;
    private boolean recording;
    private @Nullable RecipientSampler recipients;
    /** The messages of the running calls, and the first of them; null for other calls. */
    private @Nullable MessageBatch batch;
    private int first;

    /** How many calls of the running batch came before its last one. */
    private int earlier;

    CallProbe(Mailbox mailbox, Routing routing, TimeSource time) {
        this.mailbox = mailbox;
        this.ownOrigin = Origin.ofType(mailbox.type().number());
        this.subjects = Math.max(routing.registry().messages().size(), mailbox.type().definition().alarms().size());
        this.sampling = routing.sampling();
        this.time = time;
        Tracing tracing = routing.tracing();
        this.trace = tracing == null ? null
                : new TurnTrace(tracing, mailbox.type().name(), routing.registry().messages());
    }

    /** Null unless contexts travel with messages. */
    @Nullable
    public TurnTrace trace() {
        return trace;
    }

    /** Learns whether somebody looks. Between two handlers. */
    void update(Runner worker) {
        if (sampling.isOn() || trace != null) {
            if (trace != null) {
                trace.begin(worker.outbox());
            }
            runner = worker;
            timed = null;
            batch = null;
            recording = false;
        } else if (runner != null) {
            runner = null;
        }
        worker.outbox().origin(runner == null ? Origin.UNKNOWN : ownOrigin);
    }

    public boolean isOn() {
        return runner != null;
    }

    /** Says whether timers or handlers send from now on. */
    public void timersSend(boolean timers) {
        if (runner != null) {
            runner.outbox().origin(timers ? Origin.TIMER : ownOrigin);
        }
    }

    /** The next message of a block is read. */
    public void reads(Block block) {
        if (runner != null) {
            sender = Origin.of(block, block.readOffset());
            queuedSince = block.filledSince();
            sent = null;
            if (trace != null) {
                trace.reads(block.trace());
            }
        }
    }

    /** The context of the message that is read, whose call must wait or has been suspended. */
    public CallContext postpone() {
        return context(sender, -1, trace == null ? null : trace.ofMessage());
    }

    /** The same for a pass over many instances that goes on in a later turn. Each of its calls gets a span of its own. */
    public CallContext postponeAll() {
        return runner == null ? CallContext.NONE
                : new CallContext(sender, -1, trace == null ? null : trace.ofMessage(), null);
    }

    /** The context of a call that runs later. */
    public CallContext context(int from, int fromType, @Nullable TraceContext parent) {
        return runner == null ? CallContext.NONE
                : new CallContext(from, fromType, parent, trace == null || parent == null ? null : trace.takeSpan());
    }

    /** The runs until {@link #endReading} belong to a call that has waited. */
    public void resume(CallContext call) {
        if (runner != null) {
            sender = call.sender();
            callerType = call.callerType();
            queuedSince = 0;
            if (trace != null) {
                trace.useSpan(call.span());
                trace.reads(call.trace());
            }
        }
    }

    /** The same for a callee. It runs again for each call that it makes, and if it turns out to need its lock alone. */
    public void resumeCallee(CallContext call, boolean hasRun) {
        if (runner != null) {
            resume(call);
            repeated = hasRun;
        }
    }

    /** No inbox is read any longer. */
    public void endReading() {
        resume(CallContext.NONE);
    }

    /** Counts a collect for the flow. Within a domain it travels as an operation, which no block describes. */
    public void collects(short tag) {
        Second second = sampling.current();
        if (second != null && mailbox.index() == 0 && sender != Origin.UNKNOWN) {
            second.of(new Second.Edge(sender, ownOrigin, mailbox.type().number(), MessageKind.COLLECT, tag))
                    .add(1, 0, 1);
        }
    }

    /** Counts a call of a transaction for the flow, as it travels in no block. Its caller may be in any domain. */
    public void called(CallContext call, EncodedMessage message) {
        boolean birth = message.type().codec().kind() == MessageCodec.Kind.SPAWNING;
        count(call.callerType() < 0 ? call.sender() : Origin.ofType(call.callerType()),
                birth ? MessageKind.SPAWNING : MessageKind.QUESTION, message.type().tag(), message.size());
    }

    /** Counts the message that is read for the flow, as its sender has left it out. */
    public void receives(MessageKind kind, short tag, int bytes) {
        count(sender, kind, tag, bytes);
    }

    private void count(int from, MessageKind kind, short tag, int bytes) {
        Second second = sampling.current();
        if (second == null || from == Origin.UNKNOWN) {
            return;
        }
        if (edges == null) {
            edges = new Thinning(subjects, EXACT_CALLS);
        }
        int standsFor = edges.weight(second, tag, 1);
        if (standsFor > 0) {
            second.of(new Second.Edge(from, ownOrigin, mailbox.type().number(), kind, tag)).add(1, bytes, standsFor);
        }
    }

    /** The running handler is none of the application's, so it is not timed. */
    public void leaveOut() {
        if (runner != null) {
            timed = null;
        }
    }

    /** The calls that follow are for the messages of a batch from one on. Only {@link #earlier} tells how many. */
    void receives(MessageBatch messages, int from) {
        batch = messages;
        first = from;
    }

    private RecipientSampler recipients() {
        if (recipients == null) {
            recipients = new RecipientSampler(mailbox.type().number(), mailbox.lane());
        }
        return recipients;
    }

    /** Calls of one handler follow. Returns whether they are traced, or rare enough to be timed, one by one. */
    boolean before(Way way, int subject, long recipient, boolean watched) {
        boolean traced = trace != null && way != Way.ALARM && trace.beforeCall((short) subject);
        Second second = sampling.current();
        earlier = 0;
        callee = way == Way.CALLEE;
        if (second == null || runner == null) {
            return traced;
        }
        addressed = batch == null && way.addressed && way != Way.BIRTH ? recipient : Id.none().bits();
        if (watched) {
            runner.publishSent(); // so all blocks until the end of the call hold only its messages
            sent = new SentMessages();
            recording = true;
            runner.outbox().tap().recordTo(sent);
        }
        if (thinning == null) {
            thinning = new Thinning(subjects * KINDS, EXACT_CALLS);
        }
        weight = thinning.weight(second, source(way.kind, subject), 1);
        if (weight > 0) {
            timed = new Second.Handler(mailbox.type().number(), way.kind, subject);
            began = time.nanoTime();
        }
        return weight == 1 || traced;
    }

    @SuppressWarnings("EnumOrdinal") // never stored
    private static int source(MessageKind kind, int subject) {
        return subject * KINDS + kind.ordinal();
    }

    void earlier(int calls) {
        earlier = calls;
    }

    /** What is sent from now on is not the handler's. */
    void stopRecording() {
        if (recording && runner != null) {
            recording = false;
            runner.publishSent();
            runner.outbox().tap().recordTo(null);
        }
    }

    /**
     * The runs have ended. Does nothing if none was announced. The time of each counts, but a call counts once: a
     * callee with its first run, and any other with its last.
     *
     * @param suspended whether the last of them waits for a call or a lock, and will run again
     */
    void after(@Nullable Throwable thrown, boolean suspended) {
        Second second = sampling.current();
        boolean mayRunAgain = suspended || callee;
        int calls = earlier + ((callee ? repeated : suspended) ? 0 : 1);
        if (timed != null && second != null) {
            long took = time.nanoTime() - began;
            long waited = queuedSince == 0 ? 0 : Math.max(0, began - queuedSince);
            second.of(timed).add(earlier + 1, calls, took, waited, weight);
        }
        for (int i = 0; batch != null && second != null && i < calls; i++) {
            recipients().called(second, batch.recipient(first + i));
        }
        if (addressed != Id.none().bits() && second != null && calls > 0) {
            recipients().called(second, addressed);
        }
        addressed = Id.none().bits();
        callee = false;
        timed = null;
        batch = null;
        stopRecording();
        if (trace != null) {
            trace.afterCall(thrown, mayRunAgain);
        }
    }

    /** The {@link Origin} of the last call's message. */
    int sender() {
        return sender;
    }

    int callerType() {
        return callerType;
    }

    /** What the last call has sent, if it was watched. */
    SentMessages takeSent() {
        SentMessages taken = sent == null ? new SentMessages() : sent;
        sent = null;
        return taken;
    }
}
