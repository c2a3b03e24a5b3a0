package io.kay.internal.turn;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.World;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.dispatch.SingleCalls;
import io.kay.internal.extension.CallRecorder;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.StoredElements;
import io.kay.internal.row.Tails;
import io.kay.message.Block;

/** Shows a recorder what each handler of one partition has changed. Owner only. */
public final class RecordedCalls extends SingleCalls {

    private final TurnState turn;
    private final CallRecorder recorder;
    private int running;
    private @Nullable String noted;
    private Supplier<@Nullable Object> message = () -> null;

    public RecordedCalls(TurnState turn, Dispatcher handlers, CallRecorder recorder) {
        super(turn.type().definition(), handlers);
        this.turn = turn;
        this.recorder = recorder;
    }

    @Override
    protected void beforeRecord(int handler, Object record) {
        message = () -> record;
    }

    @Override
    protected void beforePayload(int handler, Block block, int offset) {
        message = () -> type.handled().get(handler).read(block, offset);
    }

    @Override
    protected void beforeCall(int handler) {
        running = handler;
        noted = recorder.note(handler, message);
    }

    @Override
    protected void returned(World world, boolean dies) {
        recorder.returned(new Returned(turn.store(), turn.store().find(id()), dies), world);
    }

    @Override
    protected void afterCall() {
        message = () -> null;
        noted = null;
    }

    private final class Returned implements CallRecorder.Call {

        private final MemorySegment chunk;
        private final long offset;
        private final Tails tails;
        private final byte[] was;
        private final byte[] is;
        private final Function<StateField, Object> values;
        private final boolean dies;

        Returned(InstanceStore store, int row, boolean dies) {
            this.chunk = store.chunk(row);
            this.offset = store.offset(row);
            this.tails = store.tails();
            this.was = turn.rowBefore(row);
            this.is = store.layout().copy(chunk, offset);
            this.values = StateReader.fields(store.layout(), chunk, offset, tails);
            this.dies = dies;
        }

        @Override
        public Id<?> id() {
            return new Id<>(handlers.id());
        }

        @Override
        public int handler() {
            return running;
        }

        @Override
        public @Nullable Object message() {
            return message.get();
        }

        @Override
        public @Nullable String noted() {
            return noted;
        }

        @Override
        public boolean dies() {
            return dies;
        }

        @Override
        public boolean isWritten(int number) {
            StateField field = type.layout().fields().get(number);
            int end = field.offset() + field.size();
            return (field.hasTail() && tails.isChanged(chunk, offset, field))
                    || !Arrays.equals(was, field.offset(), end, is, field.offset(), end);
        }

        @Override
        public Object before(int number) {
            StateField field = type.layout().fields().get(number);
            Object large = StoredElements.ifLargeBefore(tails, chunk, offset, field);
            return large != null ? large : StateReader.fieldsBefore(was, chunk, offset, tails).apply(field);
        }

        @Override
        public Object after(int number) {
            StateField field = type.layout().fields().get(number);
            Object large = StoredElements.ifLarge(tails, chunk, offset, field);
            return large != null ? large : values.apply(field);
        }

        @Override
        public CallRecorder.Part written(int number) {
            StateField field = type.layout().fields().get(number);
            return tails.hasPages(chunk, offset, field) && !field.mayBeAbsent()
                    ? new WrittenElements(tails, chunk, offset, field).part()
                    : new CallRecorder.Part(before(number), after(number), 0);
        }
    }
}
