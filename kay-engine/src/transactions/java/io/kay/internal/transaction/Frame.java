package io.kay.internal.transaction;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.dispatch.plain.Creation;
import io.kay.internal.inbox.MessageVisitor;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.turn.Suspended;

/** What the runs of one handler in one attempt share: the outcomes of its calls, its time, its UUIDs and its ids. Owner only. */
public final class Frame implements KeySource.Creator {

    private final Site site;
    private List<Step> steps = List.of();
    private List<UUID> uuids = List.of();
    /** The ids that this run has spawned, and those that an undone run has left for it. */
    private List<Long> spawned = List.of();
    private List<Long> spare = List.of();
    private List<DrawnKey> keys = List.of();
    private int nextKey;
    private int nextStep;
    private int nextUuid;
    private @Nullable Instant now;
    private @Nullable Step pending;
    private @Nullable Setback setback;
    AttemptProgress progress;
    private @Nullable Returned returned;
    /** What this run of a callee has sent. It is null for a root, whose messages are in the outbox. */
    @Nullable Collection<byte[]> letters;
    /** Those of this run. */
    private @Nullable UsedRequestIds requestIds;

    /** The last run of a callee, while its unique values are being claimed. */
    record Returned(Callees.Target target, Callees.Result result, List<UniqueValues.Change> changes, int steps,
            List<Long> spawned) {}

    private record DrawnKey(Class<?> type, UUID bits) {}

    private static final class Step {

        final Object to;
        final @Nullable Object question;
        final Invocation invocation;
        @Nullable Outcome outcome;
        /** The decoded answer, if it is immutable. */
        @Nullable Object answer;

        Step(Object to, @Nullable Object question, Invocation invocation) {
            this.to = to;
            this.question = question;
            this.invocation = invocation;
        }
    }

    public Frame(Site site, AttemptProgress progress) {
        this.site = site;
        this.progress = progress;
    }

    /** Another run begins. */
    public void rewind() {
        nextStep = 0;
        nextUuid = 0;
        nextKey = 0;
        pending = null;
        setback = null;
        requestIds = null;
    }

    /** The callee has returned, and will not run again. */
    void keep(Callees.Target target, Callees.Result result, List<UniqueValues.Change> changes) {
        returned = new Returned(target, result, changes, nextStep, List.copyOf(spawned));
    }

    /** Goes back to the end of the kept run. Null if there is none, or if the call has looked for its target anew. */
    @SuppressWarnings("ReferenceEquality") // an equal target may have had another holder in between
    @Nullable
    Returned resume(Callees.Target target) {
        Returned kept = returned;
        if (kept == null || kept.target != target) {
            return null;
        }
        rewind();
        nextStep = kept.steps;
        if (!spare.isEmpty()) {
            spare.removeAll(kept.spawned);
        }
        spawned = new ArrayList<>(kept.spawned);
        return kept;
    }

    /** Whether this run has got the outcome of a call. */
    boolean hasCalled() {
        return nextStep > 0;
    }

    /** The births of this run are held back, and their ids with them. */
    void disownIds() {
        spawned = List.of();
    }

    /** Gives the outcome that an earlier run has waited for, or suspends this run. */
    @Override
    public @Nullable Object call(Object to, @Nullable Object question) {
        if (isSuspended()) {
            if (pending != null && pending.to.equals(to) && Objects.equals(pending.question, question)) {
                new Divergence(site).retried(pending.invocation);
            }
            throw Suspended.SIGNAL;
        }
        if (to instanceof Creation creation) {
            return site.domain.keys.create(creation, this);
        }
        if (nextStep == steps.size()) {
            if (progress.isFull()) {
                throw new IllegalStateException(AttemptProgress.TOO_MANY);
            }
            Invocation call = encode(to, question);
            requireNoneSent(call);
            pending = new Step(to, question, call);
            throw Suspended.SIGNAL;
        }
        Step step = steps.get(nextStep);
        if (!isSame(step, to, question)) {
            diverge(step.invocation, encode(to, question));
            throw Suspended.SIGNAL;
        }
        nextStep++;
        noteRequestId(step);
        if (step.answer != null) {
            return step.answer;
        }
        Object answer =
                Objects.requireNonNull(step.outcome).get(site.routing, site.blocks(), step.invocation);
        EncodedMessage asked = step.invocation.question();
        step.answer = asked != null && asked.type().question().isAnswerMutable() ? null : answer;
        return answer;
    }

    /** The messages of this run leave when its transaction has ended, so a call to their recipient would overtake them. */
    private void requireNoneSent(Invocation call) {
        if ((letters != null ? letters.isEmpty() : !site.turn.runner().outbox().hasWritten()) || call.audit() != null
                || (call.birth() != null && !call.isByKey())) {
            return;
        }
        Recipient called = Recipient.of(call.to(), call.suffix());
        long self = site.turn.dispatcher().id();
        MessageVisitor check = (block, at) -> {
            if (Envelope.kind(block, at) == Envelope.MESSAGE && Envelope.recipient(block, at) != self
                    && Recipient.of(block, at).mayBe(called)) {
                throw Recipient.overtaken("A call", String.valueOf(site.routing.registry().typeAnywhere(call.to())));
            }
            return true;
        };
        if (letters != null) {
            letters.forEach(letter -> check.visit(EncodedMessage.open(letter), 0));
        } else {
            site.turn.runner().call().follow();
            site.turn.runner().outbox().walkSavepoint(check);
        }
    }

    /** A callee that refuses does not remember the id. */
    private void noteRequestId(Step step) {
        EncodedMessage asked = step.invocation.question();
        if (asked != null && step.question != null && UsedRequestIds.isIn(asked)
                && Objects.requireNonNull(step.outcome).kind() == Outcome.Kind.ANSWER) {
            if (requestIds == null) {
                requestIds = new UsedRequestIds();
            }
            requestIds.note(step.invocation.to(), step.invocation.suffix(), asked, step.question);
        }
    }

    private Invocation encode(Object to, @Nullable Object question) {
        Invocation call = Invocation.of(site.routing.registry(), site.blocks(), Id.domain(site.address), to, question);
        EncodedMessage asked = call.question();
        if (question != null && asked != null) {
            asked.type().requireRequestId(question);
        }
        return call;
    }

    private boolean isSame(Step step, Object to, @Nullable Object question) {
        return (!step.invocation.isOfMutable() && step.to.equals(to) && Objects.equals(step.question, question))
                || step.invocation.isSameAs(encode(to, question));
    }

    void diverge(@Nullable Invocation before, @Nullable Invocation instead) {
        giveUp(new Divergence(site).between(before, instead));
    }

    void giveUp(Setback reason) {
        setback = reason;
    }

    /** Whether this run does not count, even if its handler has caught the signal. */
    boolean isSuspended() {
        return pending != null || setback != null;
    }

    /** The handler has ended, which it may not before it has repeated all calls. */
    void requireAllCalls() {
        if (!isSuspended() && nextStep < steps.size()) {
            diverge(steps.get(nextStep).invocation, null);
        }
    }

    @Nullable
    Setback setback() {
        return setback;
    }

    /** The call that the last run waits for. */
    @Nullable
    public Invocation pending() {
        return pending == null ? null : pending.invocation;
    }

    public void answered(Outcome outcome, AttemptProgress later) {
        Step step = Objects.requireNonNull(pending);
        step.outcome = outcome;
        steps = RareLists.with(steps, step);
        pending = null;
        progress = later;
    }

    Instant now() {
        if (now == null) {
            now = Instant.ofEpochSecond(0, site.turn.now());
        }
        return now;
    }

    UUID uuid(Supplier<UUID> fresh) {
        if (nextUuid == uuids.size()) {
            uuids = RareLists.with(uuids, fresh.get());
        }
        return uuids.get(nextUuid++);
    }

    /** A handler cannot wait for a block of numbers, so without one its transaction begins again after a pause. */
    @Override
    public UUID draw(Creation creation) {
        if (nextKey == keys.size() || keys.get(nextKey).type != creation.type().type()) {
            UUID bits = site.domain.keys.draw(creation, site.ready::add);
            if (bits == null) {
                giveUp(site.domain.keys.setback(creation));
                throw Suspended.SIGNAL;
            }
            keys = new ArrayList<>(keys);
            keys.add(nextKey, new DrawnKey(creation.type().type(), bits));
        }
        return keys.get(nextKey++).bits;
    }

    /** The id for a birth without a key. */
    long spawn(RegisteredType<?> born) {
        boolean repeats = !spare.isEmpty() && Id.type(spare.getFirst()) == born.number();
        long id = repeats ? spare.removeFirst() : site.turn.runner().outbox().ids().of(born).next();
        spawned = RareLists.with(spawned, id);
        return id;
    }

    /** Withdraws the effects of this run, but keeps its ids for the next. */
    void undoEffects() {
        site.turn.run().withdraw(spawned);
        if (!spawned.isEmpty()) {
            spawned.addAll(spare);
            spare = spawned;
            spawned = List.of();
        }
    }

    /** No run follows. */
    void close() {
        if (!spare.isEmpty()) {
            spare.forEach(id -> WriteSet.retire(site, id));
            spare = List.of();
        }
    }
}
