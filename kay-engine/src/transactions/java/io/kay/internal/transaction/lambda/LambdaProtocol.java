package io.kay.internal.transaction.lambda;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.transaction.Attempt;
import io.kay.internal.transaction.CallSource;
import io.kay.internal.transaction.Invocation;
import io.kay.internal.transaction.NoteCodec;
import io.kay.internal.transaction.Outcome;
import io.kay.internal.transaction.Setback;
import io.kay.internal.turn.Bytes;

/** What the thread of a lambda and the partition that coordinates its transaction tell each other. */
final class LambdaProtocol {

    static final String SERVICE = "transaction-lambdas/2";
    static final long NO_AGE = 0;

    /** Takes the last request of a lambda that has letters. */
    static final String SENDING_SERVICE = "transaction-sends/2";

    /** The coordinator has not taken the request, as it cannot send the letters. */
    static final Setback OTHER_BUILD = Setback.busy("a domain whose version can send its messages");

    private LambdaProtocol() {}

    /**
     * A call, or the end of the lambda.
     *
     * @param attempt for the first call, one with the number 0 that says where and with which age to begin. Its start
     *     is that of the domain which has given the age
     * @param call null at the end
     * @param keeps whether the lambda has returned, and its changes are to count
     * @param letters what the lambda itself has sent, if it keeps
     */
    record Request(Attempt attempt, long nanosLeft, long patience, @Nullable Invocation call, boolean keeps,
            List<byte[]> letters, CallSource source, boolean givesWayLate) {

        Request with(List<byte[]> sent) {
            return new Request(attempt, nanosLeft, patience, call, keeps, sent, source, givesWayLate);
        }

        boolean begins() {
            return attempt.number() == 0;
        }

        byte[] bytes(NoteCodec codec) {
            return Bytes.of(out -> {
                attempt.write(out);
                out.writeLong(nanosLeft);
                out.writeLong(patience);
                out.writeBoolean(call != null);
                if (call != null) {
                    codec.write(call, out);
                }
                out.writeBoolean(keeps);
                codec.write(source, out);
                out.writeBoolean(givesWayLate);
            });
        }

        static Request of(byte[] bytes, NoteCodec codec) {
            return Bytes.parse(bytes, in -> new Request(Attempt.read(in), in.readLong(), in.readLong(),
                    in.readBoolean() ? codec.readInvocation(in) : null, in.readBoolean(), List.of(),
                    codec.readSource(in), in.readBoolean()));
        }
    }

    /** Has an outcome after a call, a setback if the attempt has been aborted, and neither after its commit. */
    record Response(Attempt attempt, @Nullable Outcome outcome, @Nullable Setback setback) {

        byte[] bytes() {
            return Bytes.of(out -> {
                attempt.write(out);
                out.writeBoolean(outcome != null);
                if (outcome != null) {
                    NoteCodec.write(outcome, out);
                }
                out.writeBoolean(setback != null);
                if (setback != null) {
                    NoteCodec.write(setback, out);
                }
            });
        }

        static Response of(byte[] bytes) {
            return Bytes.parse(bytes,
                    in -> new Response(Attempt.read(in), in.readBoolean() ? NoteCodec.readOutcome(in) : null,
                            in.readBoolean() ? NoteCodec.readSetback(in) : null));
        }
    }
}
