package io.kay.internal.transaction;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

import io.kay.internal.route.Tracing;
import io.kay.internal.turn.Bytes;
import io.kay.internal.turn.CallContext;
import io.kay.message.Step;
import io.kay.message.TraceContext;

/** Whether a lambda or a handler makes a call, and in which trace or {@linkplain Step#mark step}. */
public record CallSource(boolean lambda, @Nullable TraceContext trace) {

    static final CallSource UNTRACED_HANDLER = new CallSource(false, null);

    /** As for the context of a message. */
    private static final int MAX_TRACE_BYTES = 8 << 10;

    static CallSource ofHandler(CallContext caller, @Nullable Step step) {
        if (step != null) {
            return new CallSource(false, step.mark());
        }
        return caller.inner() == null ? UNTRACED_HANDLER : new CallSource(false, caller.inner());
    }

    /** On the thread of the lambda. */
    public static CallSource ofLambda(@Nullable Tracing tracing) {
        return new CallSource(true, tracing == null ? null : tracing.capture());
    }

    public void write(DataOutputStream out) throws IOException {
        byte[] text = trace == null ? Bytes.NONE : trace.text().getBytes(StandardCharsets.UTF_8);
        out.writeBoolean(lambda);
        Bytes.write(out, text.length > MAX_TRACE_BYTES ? Bytes.NONE : text);
    }

    public static CallSource read(DataInputStream in) throws IOException {
        boolean lambda = in.readBoolean();
        String text = new String(Bytes.read(in), StandardCharsets.UTF_8);
        return new CallSource(lambda, text.isEmpty() ? null : new TraceContext(text, null));
    }
}
