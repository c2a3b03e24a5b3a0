package io.kay.internal.link.endpoint;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.kay.DomainLostException;
import io.kay.Id;
import io.kay.KayException;
import io.kay.Question;
import io.kay.internal.door.Entry;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.Input;
import io.kay.internal.door.OutputGate;
import io.kay.internal.door.Policy;
import io.kay.internal.door.outside.StaleCalls;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.link.stream.DomainStreams;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.AskExpiry;
import io.kay.internal.reply.AskFuture;
import io.kay.internal.reply.PendingAsks;
import io.kay.internal.reply.SystemFuture;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.Registry;
import io.kay.internal.route.WatchedQuestion;
import io.kay.internal.turn.world.Questions;
import io.kay.message.TraceContext;

/**
 * Asks for those who know an earlier answer. The handler runs once, as for any ask, since nobody can tell on what its
 * answer depends. If that is the known one, it passes by the output gate: it shows nothing, so it needs neither a commit
 * nor a confirmed claim. Any thread.
 *
 * <p>A stream holds each answer until a commit, so a front rechecks by a call. If the call brings no outcome, the same
 * ask takes the stream, which knows how to deal with moves, failures and other builds.
 *
 * <p>A former owner would find each answer unchanged. So the gate is skipped only while the store answers, and only
 * where a lost claim is noticed without a commit: by the store's check in each second, or by a pod's table.
 *
 * <p>A question that may be stale reaches another pod by such a call too. It may change state, so it is never asked twice.
 */
public final class Rechecks implements StaleCalls {

    private final Ingress ingress;
    private final Registry registry;
    private final OutputGate gate;
    private final Questions questions;
    private final AskExpiry expiry;
    private final PendingAsks pending;
    private final Callbacks callbacks;
    private final Duration timeout;
    private final boolean claimIsChecked;
    /** Null unless the system is a front, or a domain of a pod. Set while it is built. */
    private @Nullable DomainStreams streams;

    public Rechecks(Ingress ingress, Questions questions, AskExpiry expiry, PendingAsks pending, Callbacks callbacks,
            Duration timeout, boolean claimIsChecked) {
        this.ingress = ingress;
        this.registry = ingress.routing().registry();
        this.gate = ingress.gate();
        this.questions = questions;
        this.expiry = expiry;
        this.pending = pending;
        this.callbacks = callbacks;
        this.timeout = timeout;
        this.claimIsChecked = claimIsChecked;
    }

    /** The system belongs to a pod, so it makes or serves the calls. */
    public void onPod(DomainStreams own) {
        streams = own;
        own.endpoint().calls().serve(RecheckProtocol.SERVICE, request -> serve(own, request, false));
        own.endpoint().calls().serve(RecheckProtocol.STALE_SERVICE, request -> serve(own, request, true));
    }

    /** A question to one instance. Throws whatever its user code throws. */
    public <R> WatchedQuestion<R> watched(Id<?> to, Question<?, R> question) {
        if (to.isAll()) {
            throw Questions.many(to);
        }
        return new Prepared<>(to.bits(), null, question);
    }

    /** Prepares a question that is asked again and again of whichever instance has a key. */
    public <R> WatchedQuestion<R> watched(KeyedRecipient to, Question<?, R> question) {
        return new Prepared<>(to.to(), to, question);
    }

    private final class Prepared<R> implements WatchedQuestion<R> {

        private final Input input;
        private final Object identity;

        Prepared(long to, @Nullable KeyedRecipient key, Question<?, R> question) {
            MessageType type = registry.finder().find(question.getClass());
            EncodedMessage encoded = EncodedMessage.onHeap(type, question);
            input = new Input(Envelope.QUESTION, to, type, encoded, key, false);
            identity = List.of(to, type.tag(),
                    ByteBuffer.wrap((key == null ? encoded : encoded.before(key.suffix())).payload()));
        }

        @Override
        public Object identity() {
            return identity;
        }

        @Override
        @SuppressWarnings("unchecked") // it will be completed with the question's answer type
        public CompletableFuture<R> recheck(byte[] known) {
            return (CompletableFuture<R>) ask(input, RecheckProtocol.digest(known));
        }

        @Override
        @SuppressWarnings("NullAway") // only the codec of an answer that may be null gets null
        public byte[] encode(@Nullable R answer) {
            return bytesOf(input.type(), answer);
        }

        @Override
        @SuppressWarnings("unchecked") // the codec is that of the question
        public R decode(byte[] answer) {
            return (R) input.type().question().readAnswer(EncodedMessage.open(answer), 0);
        }

        @Override
        public Executor callbacks() {
            return callbacks::run;
        }
    }

    private static byte[] bytesOf(MessageType question, Object answer) {
        byte[] bytes = new byte[question.answerBound(answer)];
        return Arrays.copyOf(bytes, question.question().writeAnswer(answer, EncodedMessage.open(bytes), 0));
    }

    // The asker

    private CompletableFuture<Object> ask(Input question, byte[] knownDigest) {
        Throwable refused = expiry.refusal(question.to(), question.type());
        if (refused != null) { // before the wait for room, as the inbox of a paused partition may stay full
            return questions.refused(refused);
        }
        // A front that does not reach the store may have an old table, which leads to a former owner.
        boolean byCall = canCall(Id.domain(question.to())) && gate.storeFailure().isEmpty();
        AskFuture answer;
        TraceContext trace;
        try (Entry entry = ingress.admit(Policy.ASK, question.to(), question.type())) {
            Throwable meanwhile = expiry.refusal(question.to(), question.type());
            if (meanwhile != null) {
                return questions.refused(meanwhile);
            }
            answer = expect(question, knownDigest);
            trace = entry.outbox().trace();
            SystemFuture.continueIn(answer, ingress.routing().tracing(), trace);
            if (!byCall) {
                entry.append(question, answer.number(), Envelope.ASKED_FROM_OUTSIDE);
            }
        }
        if (byCall) {
            call(question, knownDigest, answer, trace);
        }
        return answer;
    }

    /** Whether this is a front, and the other domain one that serves its calls. */
    @Override
    public boolean canCall(int domain) {
        return streams != null && registry.fronts().contains(registry.domain()) && !registry.fronts().contains(domain)
                && registry.others().all().contains(domain);
    }

    private void call(Input question, byte[] knownDigest, AskFuture answer, @Nullable TraceContext trace) {
        CompletableFuture<byte[]> call = Objects.requireNonNull(streams)
                .endpoint()
                .calls()
                .call(Id.domain(question.to()), RecheckProtocol.SERVICE,
                        RecheckProtocol.request(registry, question, knownDigest, trace), timeout);
        var _ = answer.handle((_, _) -> call.cancel(false));
        var _ = call
                .whenComplete((response, _) -> callbacks.run(() -> finish(null, question, answer, trace, response)));
    }

    private void finish(@Nullable Input birth, Input question, AskFuture answer, @Nullable TraceContext trace,
            byte @Nullable [] response) {
        try {
            if (response != null && response.length > 0) {
                pending.answered(answer.number(), question.type(), RecheckProtocol.asAnswer(question.type(), response),
                        0, ingress.routing());
            } else if (!answer.isDone()) {
                try (Entry entry = admit(question, trace)) {
                    if (birth == null) {
                        entry.append(question, answer.number(), Envelope.ASKED_FROM_OUTSIDE);
                    } else {
                        entry.append(birth, question, answer.number());
                    }
                }
            }
        } catch (RuntimeException | Error e) {
            var _ = pending.take(answer.number());
            callbacks.fail(answer, e);
        }
    }

    /** Asks by a call. If nobody has handled the question, it takes the stream, with its birth if it has one. */
    @Override
    public AskFuture askStale(@Nullable Input birth, Input question, Duration staleness, Duration patience) {
        KeyedRecipient key = birth == null ? question.key() : birth.key();
        Input follower = encoded(question, question.key());
        Input alone = encoded(follower, key);
        AskFuture answer;
        TraceContext trace;
        try (Entry entry = ingress.admit(Policy.ASK, question.to(), question.type())) {
            answer = expiry.expect(question.to(), question.type(), patience);
            trace = entry.outbox().trace();
            SystemFuture.continueIn(answer, ingress.routing().tracing(), trace);
        }
        int domain = Id.domain(question.to());
        CompletableFuture<byte[]> call = Objects.requireNonNull(streams)
                .endpoint()
                .calls()
                .call(domain, RecheckProtocol.STALE_SERVICE,
                        RecheckProtocol.request(registry, alone, RecheckProtocol.terms(staleness, patience), trace),
                        patience);
        var _ = answer.handle((_, _) -> call.cancel(false));
        var _ = call.whenComplete((response, failure) -> callbacks.run(() -> {
            if (!RecheckProtocol.isInDoubt(response, failure)) {
                finish(birth, follower, answer, trace,
                        birth != null && RecheckProtocol.foundNobody(response) ? null : response);
            } else if (pending.take(answer.number()) != null) {
                answer.completeExceptionally(new DomainLostException(
                        "Domain " + domain + " has not answered; the question may have been handled or not"));
            }
        }));
        return answer;
    }

    private static Input encoded(Input question, @Nullable KeyedRecipient key) {
        return new Input(Envelope.QUESTION, key == null ? question.to() : key.to(), question.type(),
                question.message() instanceof EncodedMessage bytes ? bytes
                        : EncodedMessage.onHeap(question.type(), question.message()),
                key, false);
    }

    /** Lets a question through the door in the trace of the thread on whose behalf it is asked. */
    private Entry admit(Input question, @Nullable TraceContext trace) {
        Entry entry = ingress.admit(Policy.ASK, question.to(), question.type());
        if (ingress.routing().tracing() != null) {
            entry.outbox().trace(trace);
        }
        return entry;
    }

    // The domain of the instance

    /** A domain that is about to move takes no new work, or it might never be done with the old. */
    private CompletableFuture<byte[]> serve(DomainStreams own, byte[] bytes, boolean stale) {
        RecheckProtocol.Request request = own.lock().isRefusing() ? null : RecheckProtocol.read(registry, bytes);
        if (request == null || expiry.refusal(request.question().to(), request.question().type()) != null) {
            return CompletableFuture.completedFuture(RecheckProtocol.declined());
        }
        Input question = request.question();
        AskFuture answer;
        try (Entry entry = admit(question, request.trace())) {
            answer = stale ? expectStale(request) : expect(question, request.terms());
            entry.append(question, answer.number(), Envelope.ASKED_FROM_OUTSIDE);
        } catch (KayException e) {
            return CompletableFuture.completedFuture(RecheckProtocol.declined());
        }
        return answer.handle((value, failure) -> failure != null ? RecheckProtocol.failed(failure, !stale)
                : RecheckProtocol.answered(bytesOf(question.type(), value)));
    }

    private AskFuture expectStale(RecheckProtocol.Request request) {
        AskFuture ask = expiry.expect(request.question().to(), request.question().type(), request.timeout());
        ask.allow(request.staleness());
        return ask;
    }

    private AskFuture expect(Input question, byte[] knownDigest) {
        AskFuture ask = expiry.expect(question.to(), question.type(), timeout);
        ask.skipGateFor(answer -> Arrays.equals(knownDigest,
                UserCode.call(() -> RecheckProtocol.digest(bytesOf(question.type(), answer))).value())
                && trustsClaim());
        return ask;
    }

    /**
     * Whether this process would know if it had lost the state: a former owner would find each answer unchanged for ever.
     * PostgreSQL's store checks idle claims by itself, and a pod reads its table. Other fences are checked only by commits.
     */
    public boolean trustsClaim() {
        return !gate.isRefusing() && gate.storeFailure().isEmpty()
                && (claimIsChecked || streams != null || !gate.fencesReads());
    }
}
