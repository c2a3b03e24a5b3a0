package io.kay.internal.transaction;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Fate;
import io.kay.World;
import io.kay.internal.dispatch.SingleCalls;
import io.kay.internal.guard.Invariants;
import io.kay.internal.guard.UserCode;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.MessageType;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.Rows;
import io.kay.internal.row.StateBefore;
import io.kay.internal.row.StateField;
import io.kay.internal.turn.AnswerCopy;
import io.kay.internal.turn.UndoableCall;
import io.kay.message.Block;

/**
 * Lets a root that only sets unique values run once. When its claims suspend it, its state, effects and answer are
 * kept. Later runs take the usual way up to this dispatcher, which puts those back instead of calling the handler. Only
 * types with unique values have one. Owner only.
 */
final class KeptRuns extends SingleCalls {

    private final Site site;
    private final InstanceStore store;
    /** What the running job has kept, until it is put back. */
    private @Nullable Run offered;
    /** The row before a run was put back. The generated dispatcher knows only what a handler has overwritten. */
    private byte @Nullable [] overwritten;
    // The last call.
    private int handler;
    private @Nullable Answer<?> handle;
    private @Nullable Object question;
    private @Nullable Object answer;
    private boolean dies;

    /** A run that has returned, and was taken out of its row. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Run(long id, int handler, @Nullable Answer<?> handle, byte[] before, StateBefore.Image state,
            UndoableCall.Held effects, @Nullable Object answer, boolean dies) {}

    KeptRuns(Site site) {
        super(site.turn.type().definition(), site.turn.dispatcher());
        this.site = site;
        this.store = site.store;
    }

    void offer(@Nullable Run run) {
        offered = run;
    }

    /** Whether the run that has just returned can be kept. The rollback would close a new companion. */
    boolean canKeep() {
        Object asked = question;
        Object given = answer;
        if (asked != null && given != null) { // it may be a view of the state
            MessageType message = site.routing.registry().messages().of(asked);
            answer = UserCode.call(() -> AnswerCopy.of(site.routing.blocks(), message, given)).value();
        }
        return (given == null || answer != null) && !store.tails().hasChangedCompanions();
    }

    /** Rolls the last run back, and returns all that it has done. */
    Run take(int row) {
        byte[] before = site.turn.rowBefore(row);
        UndoableCall.Held effects = site.turn.runner().call().hold();
        StateBefore after = store.tails().kept().keep(store.chunk(row), store.offset(row));
        try {
            site.turn.undo(row);
            return new Run(store.id(row), handler, handle, before, after.image(), effects, answer, dies);
        } finally {
            store.tails().kept().forget(after);
        }
    }

    /** Begins a call, and returns whether a kept run has taken its place. */
    private boolean replays(int called, @Nullable Answer<?> given, @Nullable Object asked) {
        Run run = offered;
        offered = null;
        handler = called;
        handle = given;
        question = asked;
        answer = null;
        if (run == null || run.id != id() || run.handler != called || !Objects.equals(run.handle, given)) {
            return false;
        }
        restore(run, store.find(run.id));
        site.turn.runner().call().putBack(run.effects);
        answer = run.answer;
        dies = run.dies;
        return true;
    }

    private void restore(Run run, int row) {
        byte[] was = site.turn.rowBefore(row);
        byte[] wanted = run.state.row();
        for (StateField field : store.layout().fields()) {
            int end = field.offset() + field.size();
            // The engine moves its own alarms without a lock, such as that of the idle time.
            if (field.kind() == FieldKind.ALARM
                    && Arrays.equals(run.before, field.offset(), end, wanted, field.offset(), end)) {
                System.arraycopy(was, field.offset(), wanted, field.offset(), field.size());
            }
        }
        overwritten = was;
        store.touchForRollback(row);
        run.state.redo(store.chunk(row), store.offset(row), store.tails());
        store.alarms().include(row);
        site.turn.watermark().raise();
    }

    @Override
    public void at(MemorySegment chunk, long row) {
        overwritten = null;
        super.at(chunk, row);
    }

    @Override
    public void leave() {
        question = null;
        answer = null;
        super.leave();
    }

    @Override
    public void before(MemorySegment image) {
        if (overwritten == null) {
            super.before(image);
        } else {
            image.copyFrom(MemorySegment.ofArray(overwritten));
        }
    }

    @Override
    protected void returned(World world, boolean died) {
        dies = died;
    }

    @Override
    public void spawn(int called, Block block, int offset, World world) {
        if (!replays(called, null, null)) {
            super.spawn(called, block, offset, world);
        }
    }

    @Override
    public int receive(int called, Block block, int[] payloads, int[] rows, Rows in, int from, int to, World world) {
        assert to == from + 1 : Invariants.broken("handlers that may call run one at a time");
        reach(from, rows, in);
        return !replays(called, null, null) ? super.receive(called, block, payloads, rows, in, from, to, world)
                : dies ? from : to;
    }

    @Override
    public int broadcast(int called, Object message, MemorySegment chunk, long row, int count, World world) {
        at(chunk, row);
        return !replays(called, null, null) ? super.broadcast(called, message, chunk, row, count, world) : dies ? 0 : 1;
    }

    @Override
    public @Nullable Object answer(int called, Object asked, World world) {
        if (!replays(called, null, asked)) {
            answer = super.answer(called, asked, world);
        }
        return answer;
    }

    @Override
    public Fate answerLater(int called, Object asked, Answer<?> given, World world) {
        return replays(called, given, null) ? fate() : super.answerLater(called, asked, given, world);
    }

    @Override
    public Fate alarm(int alarm, World world) {
        return replays(type.handled().size() + alarm, null, null) ? fate() : super.alarm(alarm, world);
    }

    private Fate fate() {
        return dies ? Fate.DIE : Fate.LIVE;
    }
}
