package io.kay.internal.transaction;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyTakenException;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.dispatch.plain.CallingWorld;
import io.kay.internal.dispatch.plain.OnlineMigration;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.NoRoom;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.Throttled;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateBefore;
import io.kay.internal.turn.Answers;
import io.kay.internal.turn.Ending;
import io.kay.internal.turn.Suspended;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.Way;
import io.kay.internal.turn.run.TurnParts;
import io.kay.message.Block;
import io.kay.transaction.Missing;
import io.kay.transaction.Taken;

/** Runs the handlers that are called on one partition, and undoes each run. Owner only. */
public final class Callees {

    private final Site site;
    private final TurnState turn;
    private final InstanceStore store;
    private final TurnParts parts;
    private final UniqueValues unique;
    private @Nullable Run running;

    /**
     * The instance that a call meets.
     *
     * @param born whether it has no row, as the attempt creates it
     * @param state what earlier calls of the attempt have made of it; null if there were none
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Target(long id, byte[] key, boolean born, StateBefore.@Nullable Image state) {

        boolean needsBirth() {
            return born && state == null;
        }
    }

    /**
     * How a run has ended.
     *
     * @param outcome null if it is suspended
     * @param writes null if it has no effect
     */
    record Result(@Nullable Outcome outcome, @Nullable WriteSet writes) {}

    public Callees(Site site, TurnParts parts, UniqueValues unique) {
        this.site = site;
        this.turn = site.turn;
        this.store = site.store;
        this.parts = parts;
        this.unique = unique;
    }

    /** The caller {@linkplain Frame#undoEffects takes the ids back} unless it keeps the write set. */
    Result run(Invocation call, Target target, Frame frame, boolean readOnly, boolean ofHandler) {
        Frame.Returned kept = frame.resume(target);
        if (kept != null) {
            return claim(kept.result(), kept.changes(), frame);
        }
        Run run = new Run(call, target, frame, readOnly, ofHandler);
        Result result = runHandler(run, frame);
        if (result.writes() == null || run.uniqueChanges.isEmpty()) {
            return result;
        }
        frame.keep(target, result, run.uniqueChanges);
        return claim(result, run.uniqueChanges, frame);
    }

    /** A result counts once its unique values are claimed, for which the handler need not run again. */
    private Result claim(Result result, List<UniqueValues.Change> changes, Frame frame) {
        try {
            unique.claim(changes, frame);
            return result;
        } catch (Suspended _) {
            return new Result(null, null);
        } catch (RuntimeException | OutOfMemoryError thrown) {
            return new Result(switch (thrown) {
                case RefusedException refusal -> Outcome.refused(refusal);
                case HandlerFailedException failure -> Outcome.failed(failure);
                case IllegalStateException _ when frame.progress.isFull() ->
                    Outcome.text(Outcome.Kind.ILLEGAL, AttemptProgress.TOO_MANY);
                default -> Outcome.unavailable(thrown);
            }, null);
        }
    }

    private Result runHandler(Run run, Frame frame) {
        running = run;
        frame.rewind();
        try {
            return run.succeed();
        } catch (Throwable thrown) { // any of them: the caller is told
            return run.fail(thrown);
        } finally {
            cutShort();
        }
    }

    /** Undoes the run that is under way, also if its thread never returns. Returns whether there is one. */
    public boolean cutShort() {
        Run run = running;
        if (run != null) {
            var _ = turn.run().withdraw(List.of());
            running = null;
            run.rollBack();
        }
        return run != null;
    }

    /** The class of the message that a callee is handling; null if none runs. */
    @Nullable
    public Class<?> runningMessage() {
        EncodedMessage message = running == null ? null : running.call.message();
        return message == null ? null : message.type().codec().type();
    }

    private final class Run {

        private final Invocation call;
        private final Target target;
        private final Frame frame;
        private final boolean readOnly;
        private final boolean ofHandler;
        private final CalleeWorld world;
        private List<UniqueValues.Change> uniqueChanges = List.of();
        private int row = InstanceStore.NONE;
        /** The state to which the row must return; null if undoing the last handler call is enough. */
        private @Nullable StateBefore stored;
        private boolean dirty;
        private boolean dies;
        private boolean changed;
        /** Whether it is a first use that has only read, and so leaves no instance. */
        private boolean unused;
        /** Whether it is a first use whose call claims the unique values in place of its birth. */
        private boolean callClaims;

        Run(Invocation call, Target target, Frame frame, boolean readOnly, boolean ofHandler) {
            this.call = call;
            this.target = target;
            this.frame = frame;
            this.readOnly = readOnly;
            this.ofHandler = ofHandler;
            this.world = new CalleeWorld(site, frame, parts);
        }

        Result succeed() {
            ((CallingWorld) turn.world()).standIn(world);
            enter();
            Outcome outcome = handle();
            frame.requireAllCalls();
            requireNotSuspended();
            if (call.message() != null) {
                turn.run().keepTentatively(row, dies);
            }
            if (unused) {
                return new Result(outcome, null);
            }
            if (readOnly && (changed || world.emits || !world.writes.isEmpty())) {
                return new Result(Outcome.text(Outcome.Kind.ILLEGAL,
                        turn.type().name() + " changes or sends something for "
                                + Objects.requireNonNull(runningMessage()).getSimpleName() + ", but "
                                + Outcome.ONLY_READS),
                        null);
            }
            if (changed || target.needsBirth()) {
                world.writes.changes.add(new WriteSet.Change(target.id, target.key, target.born, dies, takeState()));
            }
            turn.runner().call().moveActionsTo(world.writes.actions);
            return new Result(outcome, world.writes.isEmpty() && world.writes.actions.isEmpty() ? null : world.writes);
        }

        /** A tentative birth gets the last row, which no index of keys knows: its key may still belong to another row. */
        private void enter() {
            store.settle();
            turn.time().expire();
            turn.run().savepoint();
            row = target.born ? store.spawn(target.id) : store.find(target.id);
            store.touch(row);
            EncodedMessage message = call.message();
            if (message == null) {
                moveToRow();
            } else {
                turn.run().begin(Way.CALLEE, row, message);
            }
            dirty = true;
            if (!isOneStep()) {
                stored = store.tails().kept().keep(store.chunk(row), store.offset(row));
            }
            KeyFormat format = turn.type().keyFormat();
            if (target.state != null) {
                target.state.restore(store.chunk(row), store.offset(row), store.tails());
            } else if (target.born && format != null) {
                format.write(target.key, store.chunk(row), store.offset(row), store.tails());
            }
        }

        /** Whether nothing but one handler changes the row. A request id may have its table compacted first. */
        private boolean isOneStep() {
            EncodedMessage question = call.question();
            return !target.born && target.state == null && question != null && !call.migrates()
                    && question.type().codec().requestIdName() == null;
        }

        private void moveToRow() {
            turn.dispatcher().at(store.chunk(row), store.offset(row));
        }

        private Outcome handle() {
            Invocation.Audit audit = call.audit();
            if (call.migrates()) {
                return migrate(Objects.requireNonNull(call.question()).type());
            }
            if (audit != null) {
                return Outcome.id(Outcome.Kind.ID, unique.audit(row, audit, frame) ? target.id : Id.none().bits());
            }
            if (target.needsBirth()) {
                spawn(Objects.requireNonNull(call.birth()));
            }
            EncodedMessage question = call.question();
            if (question == null) {
                changed = true;
                turn.run().returned(row, false);
                return Outcome.id(Outcome.Kind.ID, target.id);
            }
            MessageType asked = question.type();
            int ofBirth = world.writes.letters.size();
            turn.runner().call().moveActionsTo(world.writes.actions);
            int actionsOfBirth = world.writes.actions.size();
            moveToRow();
            Object decoded = question.decode(site.routing.blocks());
            Object answer = asked.codec().requestIdName() == null ? answer(asked, decoded)
                    : parts.requests().call(row, asked, decoded, () -> answer(asked, decoded));
            changed = dies || turn.hasChanged(row);
            if (!changed && target.needsBirth()) {
                turn.runner().call().moveActionsTo(world.writes.actions);
                unused = !parts.requests().takes(turn.type().handler(asked.tag())) && !world.emits
                        && world.writes.letters.size() == ofBirth
                        && world.writes.actions.size() == actionsOfBirth
                        && !(frame.hasCalled() && frame.progress.hasWritten())
                        && parts.firstUse()
                                .isImplicit(() -> Objects.requireNonNull(call.birth()).decode(site.routing.blocks()))
                        && parts.firstUse().needsNoInstance(asked, answer, target.id);
            }
            return Outcome.answer(site.blocks(), question, answer, ofHandler);
        }

        /** The cleared mark is a part of the write set, so it counts exactly if the migration does. */
        private Outcome migrate(MessageType asked) {
            OnlineMigration migration = OnlineMigration.of(turn.type().definition())
                    .stream()
                    .filter(each -> asked.codec().type().isInstance(each.call()))
                    .findFirst()
                    .orElseThrow();
            long mark = store.offset(row) + migration.distanceOfMark(store.layout());
            if (store.chunk(row).get(RowAccess.BYTE, mark) == 0) {
                turn.run().returned(row, false);
                return Outcome.id(Outcome.Kind.ID, target.id);
            }
            moveToRow();
            Object answer = answer(asked, migration.call());
            store.chunk(row).set(RowAccess.BYTE, mark, (byte) 0);
            changed = true;
            return Outcome.answer(site.blocks(), asked, answer);
        }

        private void spawn(EncodedMessage birth) {
            Block block = site.routing.blocks().acquire(birth.size());
            try {
                birth.copyTo(block, 0);
                moveToRow();
                turn.dispatcher().spawn(turn.type().handler(birth.type().tag()), block, 0, world);
            } finally {
                site.routing.blocks().release(block);
            }
            callClaims = unique.exist() && call.question() != null
                    && parts.firstUse().isImplicit(() -> birth.decode(site.routing.blocks()));
            returned(true);
        }

        private Object answer(MessageType asked, Object question) {
            int handler = turn.type().handler(asked.tag());
            Object answer;
            if (turn.type().definition().answersLater(handler)) {
                dies = turn.dispatcher().answerLater(handler, question, CalleeWorld.HANDLE, world) == Fate.DIE;
                answer = world.givenAnswer(asked.question().mayAnswerNull());
            } else {
                answer = Answers.present(turn.dispatcher().answer(handler, question, world), turn.type(), asked);
            }
            turn.run().returned(row, dies);
            returned(false);
            return answer;
        }

        private void returned(boolean born) {
            requireNotSuspended();
            if (store.tails().hasChangedCompanions()) {
                throw world.cannot("a new External");
            }
            if (born && callClaims) {
                return;
            }
            for (UniqueValues.Change change : unique.changes(row, born || callClaims, dies)) {
                uniqueChanges = RareLists.with(uniqueChanges, change);
            }
        }

        private void requireNotSuspended() {
            if (frame.isSuspended()) {
                throw Suspended.SIGNAL;
            }
        }

        /** The new state is kept as a panic keeps an old one. So the rollback records the difference, however large the instance is. */
        private StateBefore.Image takeState() {
            if (stored == null && !store.tails().isAnyChanged(store.chunk(row), store.offset(row))) {
                return store.tails().kept().image(store.chunk(row), store.offset(row));
            }
            StateBefore after = store.tails().kept().keep(store.chunk(row), store.offset(row));
            try {
                restoreRow();
                return after.image();
            } finally {
                store.tails().kept().forget(after);
            }
        }

        private void restoreRow() {
            StateBefore before = stored;
            if (before != null) {
                store.tails().kept().forget(before);
                store.touchForRollback(row);
                before.image().restore(store.chunk(row), store.offset(row), store.tails());
                stored = null;
            } else if (dirty) {
                turn.undo(row);
            }
            dirty = false;
        }

        void rollBack() {
            world.end();
            ((CallingWorld) turn.world()).standIn(null);
            restoreRow();
            turn.dispatcher().leave();
            if (target.born && row != InstanceStore.NONE) {
                store.unspawn(row, false);
            }
        }

        Result fail(Throwable thrown) {
            boolean limited = thrown instanceof Throttled || NoRoom.is(thrown);
            if (!limited) {
                frame.requireAllCalls();
            }
            EncodedMessage message = call.message();
            turn.run().threw(frame.isSuspended() ? Suspended.SIGNAL : thrown, target.id, call::message);
            if (frame.isSuspended()) {
                return new Result(null, null);
            }
            return new Result(limited || message == null ? Outcome.unavailable(thrown) : outcomeOf(thrown, message),
                    null);
        }

        private Outcome outcomeOf(Throwable thrown, EncodedMessage message) {
            Throwable passed = passedOn(thrown);
            if (Ending.Thrown.of(passed, message.type()).refuses()) {
                return Outcome.refused(Ending.refusal(passed));
            }
            return Outcome.failed(thrown instanceof HandlerFailedException nested ? nested
                    : parts.failures().callee(thrown, target.id, message.type()));
        }
    }

    /**
     * Turns an exception about a handler's callee into a refusal, with the same HTTP status. The handler's own caller
     * would take the exception for one about the handler's instance.
     */
    static Throwable passedOn(Throwable thrown) {
        return switch (thrown) {
            case NoSuchInstanceException _ -> new RefusedException(new Missing(String.valueOf(thrown.getMessage())));
            case KeyTakenException _ -> new RefusedException(new Taken("key"));
            default -> thrown;
        };
    }
}
