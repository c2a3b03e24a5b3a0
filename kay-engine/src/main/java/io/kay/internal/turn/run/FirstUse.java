package io.kay.internal.turn.run;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.plain.LargeAnswers;
import io.kay.internal.dispatch.plain.PlainDefinition;
import io.kay.internal.emit.SubscriptionNumbers;
import io.kay.internal.guard.Invariants;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.message.QuestionCodec;
import io.kay.internal.route.BirthPair;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowImage;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.turn.Ending;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.UndoableCall;
import io.kay.internal.turn.UndoneBirth;
import io.kay.message.Block;

/**
 * Makes the birth at a first use depend on the call that it came with, for classes without a {@code @Spawn} method. If
 * that call is refused, fails or only reads, no instance stays. While it is suspended, the instance is unborn again, so that no
 * commit has it. Owner only.
 */
public final class FirstUse {

    private final TurnState turn;
    private final InstanceStore store;
    private final MessageTypes messages;
    /** Null until the first birth has shown it. */
    private @Nullable Boolean applies;
    /** Whether the last birth by key was that of a first use. */
    private boolean awaitsCall;
    /** Whether the call of a newborn runs. The other fields then describe its birth. */
    private boolean open;
    private boolean onlyRead;
    private long id;
    private int offset;
    private UndoableCall.@Nullable Held effects;

    FirstUse(TurnState turn, MessageTypes messages) {
        this.turn = turn;
        this.store = turn.store();
        this.messages = messages;
    }

    /** A replay of a journal must find each instance that an earlier release has left. */
    public void keepAllBirths() {
        applies = false;
    }

    /** The handler of a birth by key is about to run. */
    void bears(Block block, int at) {
        awaitsCall = isAt(block, at);
    }

    /** During a birth: whether it is that of a first use. Its call then claims the unique values. */
    public boolean awaitsCall() {
        return awaitsCall;
    }

    /** Whether the handler that has just returned is the first call of an instance that stays. */
    public boolean keeps(long instance) {
        return open && id == instance && !onlyRead;
    }

    /** The birth at an offset has returned, and is about to be kept. Its only effect can be a row of history. */
    public void born(Block block, int at) {
        if (!awaitsCall) {
            return;
        }
        UndoableCall call = turn.runner().call();
        begin(block, at, call.isOpen() && turn.runner().outbox().hasWritten() ? call.hold() : null);
    }

    /** Whether the birth at an offset is that of a first use. */
    boolean isAt(Block block, int at) {
        return !Boolean.FALSE.equals(applies) && BirthPair.isAt(block, at) && isImplicit(block, at);
    }

    boolean isImplicit(Block block, int at) {
        return applies != null ? applies
                : isImplicit(() -> messages.of(Envelope.tag(block, at))
                        .untyped()
                        .read(block, at + Envelope.size(Envelope.SPAWN)));
    }

    /** Whether a birth by key is that of a first use. */
    public boolean isImplicit(Supplier<Object> birth) {
        if (applies == null) {
            ActorTypeDefinition<?> type = turn.type().definition();
            applies = type instanceof PlainDefinition plain
                    && plain.firstUse(Objects.requireNonNull(type.key()).of(birth.get())) != null;
        }
        return applies;
    }

    /**
     * Whether the handler that has just answered has only read a newborn. That counts only under the policy undo.
     * A subscription needs its instance.
     */
    boolean hasOnlyRead(int row, Block block, int at, Object answer) {
        if (!open || !turn.undoes()
                || SubscriptionNumbers.isOfSubscription(Envelope.asker(block, at), Envelope.number(block, at))) {
            return false;
        }
        onlyRead = !turn.runner().call().hasEffects() && !(turn.isEnlisted() && turn.hooks().haveCalleesWritten())
                && !turn.hasChanged(row) && needsNoInstance(messages.of(Envelope.tag(block, at)), answer, id);
        return onlyRead;
    }

    /** A {@code void} method is called to have the instance, and an answer with its id would lead nowhere. */
    public boolean needsNoInstance(MessageType asked, Object answer, long instance) {
        QuestionCodec<Object, Object> codec = asked.question();
        int bound = codec.answerBound(answer);
        if (turn.isVoid(codec) || bound > LargeAnswers.SMALL_BYTES) {
            return false;
        }
        Block bytes = new Block(MemorySegment.ofArray(new byte[bound]));
        int end = codec.writeAnswer(answer, bytes, 0);
        return IntStream.rangeClosed(0, end - Long.BYTES).noneMatch(from -> bytes.getLong(from) == instance);
    }

    /** The birth does not count. Its row is removed by the caller. */
    void takeBack() {
        UndoableCall.Held held = close();
        if (held != null) {
            turn.runner().call().drop(held);
        }
    }

    private void begin(Block block, int at, UndoableCall.@Nullable Held held) {
        open = true;
        onlyRead = false;
        id = Envelope.recipient(block, at);
        offset = at;
        if (held != null) {
            effects = held;
            UndoableCall call = turn.runner().call();
            call.whenKept(() -> call.precede(held));
        }
    }

    /** Gives a new row the birth that the running job has taken back, and returns whether there is one. */
    public boolean resumes(int row, Block block, int at) {
        UndoneBirth birth = turn.isEnlisted() ? turn.hooks().undoneBirth() : null;
        if (birth == null) {
            return false;
        }
        assert birth.id() == store.id(row) : Invariants.broken("a job has one birth");
        store.touchForRollback(row);
        turn.dispatcher().at(store.chunk(row), store.offset(row));
        birth.state().restore(store.chunk(row), store.offset(row), store.tails());
        store.alarms().include(row);
        turn.hooks().forgetBirth();
        begin(block, at, birth.effects());
        return true;
    }

    /** Where the last birth lies in its block. */
    public int offset() {
        return offset;
    }

    /** The call is suspended and undone. Returns the birth that is to be taken back too, if there is one. */
    public @Nullable UndoneBirth suspend() {
        if (!open) {
            return null;
        }
        int row = store.find(id);
        MemorySegment chunk = store.chunk(row);
        StateLayout layout = store.layout();
        List<byte[]> contents = layout.fields()
                .stream()
                .filter(StateField::hasTail)
                .map(field -> InstanceBytes.value(chunk, store.offset(row), field, store.tails()))
                .map(value -> value.toArray(RowAccess.BYTE))
                .toList();
        return new UndoneBirth(id, RowImage.exact(layout, layout.copy(chunk, store.offset(row)), contents), close());
    }

    /** The offset of the birth that depends on the running call, or else the given one of that call. */
    int withBirth(int call) {
        return open ? offset : call;
    }

    /**
     * The call has thrown. If it is parked, so is its birth: an instance that stayed would show fields that only the call
     * assigns. A panic needs its instance.
     */
    public void failed(Ending ending) {
        if (!open || ending == Ending.HELD || ending == Ending.PANICKED) {
            confirm();
            return;
        }
        takeBack();
        int row = store.find(id);
        if (row != InstanceStore.NONE) {
            store.remove(row); // its tombstone remembers the refusal of a request
        }
    }

    /** The instance stays. */
    public void confirm() {
        UndoableCall.Held held = close();
        if (held != null) {
            turn.runner().call().release(held, turn.dispatcher());
        }
    }

    private UndoableCall.@Nullable Held close() {
        UndoableCall.Held held = effects;
        open = false;
        if (held != null) {
            effects = null;
            turn.runner().call().precede(null);
        }
        return held;
    }
}
