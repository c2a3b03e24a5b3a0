package io.kay.internal.dispatch.plain;

import java.lang.foreign.MemorySegment;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.Alarm;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.internal.message.QuestionCodec;
import io.kay.internal.message.schema.DeepValues;
import io.kay.internal.row.ValueCodec;
import io.kay.message.Block;

/** Counts the calls of one partition's plain handlers, so that what a call was given stops working when it ends. Owner only. */
public final class CallScope {

    /** Stands in a text field that the handler can only assign. The field is stored if it holds anything else afterwards. */
    public static final String UNREAD = new String(new char[0]);

    long call;

    public void end() {
        call++;
    }

    void require(long given, String field) {
        if (given != call) {
            throw kept(field);
        }
    }

    public static IllegalStateException kept(String field) {
        return new IllegalStateException(
                field + " was used after the call that it belongs to; keep a copy of its content instead");
    }

    /** The alarm of a row follows the dispatcher to the next instance. The result does not. */
    public Alarm alarm(Alarm ofRow, String field) {
        return new ScopedAlarm(this, call, ofRow, field);
    }

    private record ScopedAlarm(CallScope scope, long call, Alarm ofRow, String field) implements Alarm {

        private Alarm current() {
            scope.require(call, field);
            return ofRow;
        }

        @Override
        public void at(Instant time) {
            current().at(time);
        }

        @Override
        public void after(Duration delay) {
            current().after(delay);
        }

        @Override
        public void cancel() {
            current().cancel();
        }

        @Override
        public boolean isSet() {
            return current().isSet();
        }

        @Override
        public Instant due() {
            return current().due();
        }
    }

    /** Whether a mutable value would be stored as other bytes than the stored one. Its class need not have {@code equals}. */
    public static <T> boolean differs(ValueCodec<T> codec, @Nullable T value, @Nullable T stored) {
        if (value == null || stored == null) {
            return value != null || stored != null;
        }
        byte[] before;
        try {
            before = codec.encode(stored);
        } catch (IllegalArgumentException _) { // a value from before the limit of nesting can still be read
            return DeepValues.unlimited(() -> !Arrays.equals(codec.encode(value), codec.encode(stored)));
        }
        return !Arrays.equals(codec.encode(value), before);
    }

    /** Whether two immutable values are known to be stored alike. A user's {@code equals} may omit a field. */
    public static boolean isSame(@Nullable Object value, @Nullable Object stored) {
        return value == null ? stored == null
                : (value.getClass().getClassLoader() == null || value instanceof Id) && !(value instanceof Optional)
                        && value.equals(stored);
    }

    /** Copies an answer, which may contain views. */
    public static <R> @Nullable R copy(QuestionCodec<?, R> codec, @Nullable R answer) {
        if (answer == null || !codec.isAnswerMutable()) {
            return answer;
        }
        int bound = codec.answerBound(answer);
        if (bound > LargeAnswers.SMALL_BYTES) {
            return LargeAnswers.copy(codec, answer, bound);
        }
        Block bytes = new Block(MemorySegment.ofArray(new byte[bound]));
        var _ = codec.writeAnswer(answer, bytes, 0);
        return codec.readAnswer(bytes, 0);
    }

    /** Whether an exception has a record that may contain views. Its asker reads that after the call. */
    public static boolean carriesViews(Throwable thrown) {
        Record reason = thrown instanceof RefusedException refusal ? refusal.reason() : null;
        return reason != null && Arrays.stream(reason.getClass().getRecordComponents())
                .map(RecordComponent::getType)
                .anyMatch(type -> type.isInterface() || type.isArray() || type == Optional.class
                        || (type.isRecord() && type != Id.class));
    }
}
