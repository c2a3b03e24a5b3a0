package io.kay.internal.turn.failure;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

import io.kay.Panic;
import io.kay.internal.guard.Text;
import io.kay.internal.guard.UserCode;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.panic.ReplayedPanic;
import io.kay.internal.route.TurnTrace;
import io.kay.internal.turn.TurnState;
import io.kay.route.ContextPropagator.Scope;

/** Writes the log line of a panic, in the trace of the message that caused it. Owner only. */
final class PanicReport {

    private static final Logger LOG = LoggerFactory.getLogger(Panic.class);
    /** Where Micrometer Tracing and the OpenTelemetry agent keep the trace id. */
    private static final String[] TRACE_KEYS = {"traceId", "trace_id"};
    private static final String HINT = ". Its failure policy is panic; with the default, kay.failures.policy=undo"
            + " (builder: failurePolicy), such a mistake costs only the one request";

    private PanicReport() {}

    static void log(PanicCase recorded, TurnState turn) {
        if (recorded.evidence().cause() instanceof ReplayedPanic) {
            return;
        }
        UserCode.log(() -> {
            TurnTrace trace = turn.probe().trace();
            Scope scope = trace == null ? null : trace.resume(trace.current());
            try {
                write(recorded.panic(), wouldUndo(recorded.evidence(), turn) ? HINT : "");
            } finally {
                if (scope != null) {
                    scope.close(null);
                }
            }
        });
    }

    private static void write(Panic panic, String hint) {
        String paused = switch (panic.scope()) {
            case SYSTEM -> "the system";
            case TYPE -> "the type";
            case INSTANCE -> "the instance";
        };
        LOG.error("Panic {}: {} {} threw on {}{}; {} handles only essential messages until this is resolved by"
                + " ActorSystem.resume{}", panic.number(), panic.type(), panic.id(), panic.subject(), trace(), paused,
                hint, Text.loggable(panic.cause()));
    }

    private static String trace() {
        for (String key : TRACE_KEYS) {
            String id = MDC.get(key);
            if (id != null) {
                return " in trace " + id;
            }
        }
        return "";
    }

    /** The policy helps neither with a failure of the engine nor with an exit. */
    private static boolean wouldUndo(PanicEvidence evidence, TurnState turn) {
        return !turn.type().undoes() && evidence.kind() != PanicEvidence.Kind.OTHER
                && !ExitDetector.isCause(evidence.cause());
    }
}
