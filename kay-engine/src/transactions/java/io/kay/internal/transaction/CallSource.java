package io.kay.internal.transaction;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.route.Tracing;
import io.kay.internal.turn.Bytes;
import io.kay.internal.turn.CallContext;
import io.kay.message.Step;
import io.kay.message.TraceContext;

/** Whether a lambda or a handler makes a call, in which trace or {@linkplain Step#mark step}, and after which messages. */
public record CallSource(boolean lambda, @Nullable TraceContext trace, Precedence precedence) {

    static final CallSource HOUSEKEEPING = new CallSource(false, null, Precedence.NONE);

    /** As for the context of a message. */
    private static final int MAX_TRACE_BYTES = 8 << 10;

    static CallSource ofHandler(CallContext caller, @Nullable Step step, Precedence precedence) {
        return new CallSource(false, step != null ? step.mark() : caller.inner(), precedence);
    }

    CallSource including(long sentBefore) {
        return new CallSource(lambda, trace, precedence.including(sentBefore));
    }

    /** On the thread of the lambda. */
    public static CallSource ofLambda(@Nullable Tracing tracing, TimeSource time) {
        return new CallSource(true, tracing == null ? null : tracing.capture(),
                new Precedence(Precedence.Of.ALL, time.sequence()));
    }

    void write(DataOutputStream out, TimeSource time) throws IOException {
        byte[] text = trace == null ? Bytes.NONE : trace.text().getBytes(StandardCharsets.UTF_8);
        out.writeBoolean(lambda);
        Bytes.write(out, text.length > MAX_TRACE_BYTES ? Bytes.NONE : text);
        precedence.write(out, time);
    }

    static CallSource read(DataInputStream in, TimeSource time) throws IOException {
        boolean lambda = in.readBoolean();
        String text = new String(Bytes.read(in), StandardCharsets.UTF_8);
        return new CallSource(lambda, text.isEmpty() ? null : new TraceContext(text, null), Precedence.read(in, time));
    }
}
