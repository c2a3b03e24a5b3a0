package io.kay.inspect;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.RefusedException;
import io.kay.internal.guard.Text;
import io.kay.internal.route.Registry;
import io.kay.internal.row.RowView;
import io.kay.internal.turn.CallReport;
import io.kay.internal.turn.HandlerCall;

/**
 * A message that a watched instance has handled, sent to it alone or as part of a broadcast. A call in a transaction
 * appears when the transaction has ended. If that begins again after a conflict, its callees appear for each attempt.
 * Applying the {@code changes} of all messages in their order gives the state of the instance.
 *
 * @param number 1 for the first since the watch began; a gap counts messages dropped because they were not taken in
 *     time
 * @param at when it was handled, since the watch began
 * @param message the record; a text for an alarm, and for a change without a message, such as the resolution of a
 *     panic
 * @param outcome what happened to the instance
 * @param thrown what the handler threw, null if nothing; for a call that was {@linkplain #rolledBack rolled back}, an
 *     exception that says so
 * @param changes what the call has changed for good; for a value too large to be shown whole, that it was written to
 * @param sender who sent the message
 * @param sent up to 32 messages that the handler sent, in order for each recipient; no timers, collects or returned answer
 * @param sentCount how many it sent
 * @param undone what the handler had changed before its call was rolled back; empty for a refusal
 */
public record WatchedMessage(long number, Duration at, Object message, Outcome outcome, @Nullable Throwable thrown,
        List<FieldChange> changes, Party sender, List<SentMessage> sent, long sentCount, List<FieldChange> undone) {

    /** What happened to the instance. */
    public enum Outcome {
        /** The handler returned, and the instance is alive. */
        LIVES,
        /** The handler returned, and the instance is dead. */
        DIED,
        /** The handler threw, which may be a {@linkplain WatchedMessage#refusal refusal}. */
        PANICKED
    }

    /** {@return the text with which the handler refused, without hidden values; null if it did not refuse} */
    public @Nullable String refusal() {
        return thrown instanceof RefusedException ? Objects.requireNonNullElse(Text.message(thrown), "") : null;
    }

    /** {@return whether the handler returned, but its transaction has undone its changes and sends} */
    public boolean rolledBack() {
        return thrown instanceof CallReport.RolledBack;
    }

    static WatchedMessage of(HandlerCall seen, Registry registry) {
        CallReport call = seen.report();
        boolean returned = call.thrown() == null || call.thrown() instanceof CallReport.RolledBack;
        Outcome outcome = call.died() ? Outcome.DIED : returned ? Outcome.LIVES : Outcome.PANICKED;
        Map<String, Object> before = call.before().read();
        List<FieldChange> made = FieldChange.between(before, call.after().read(), call.after().written());
        RowView restored = call.restored();
        return new WatchedMessage(seen.number(), Duration.ofNanos(seen.nanos()), call.message(), outcome, call.thrown(),
                restored == null ? made : FieldChange.between(before, restored.read(), Set.of()),
                call.callerType() < 0 ? Party.sender(call.sender(), registry)
                        : Party.of(call.sender(), Party.typeName(call.callerType(), registry)),
                call.sent().first().stream().map(each -> SentMessage.of(each, registry)).toList(), call.sent().count(),
                restored == null ? List.of() : made);
    }
}
