package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.inspect.Party;

/**
 * The messages that an instance handled during a watch.
 *
 * <p>The recipient of a message that the instance has sent may come from a field, so it is masked under a key such as
 * {@code Car.recipient}. The sent message itself is left out if the recipient's type is unknown. An alarm has a type
 * such as {@code alarm remind}.
 *
 * @param end why the watch ended: TIME_OVER, ENOUGH, DIED, STOPPED or CLOSED
 * @param messages in the order in which they were handled
 */
public record WatchDescriptor(String type, String id, String end,
        List<Message> messages) implements OperationResponseBody {

    /**
     * A message that a watched instance has handled.
     *
     * @param number 1 for the first message since the watch began
     * @param millis when it was handled, in milliseconds since the watch began
     * @param type class name of the message, or words such as {@code alarm remind} or {@code the resolution of panic 3}
     * @param message its components, sanitized
     * @param outcome LIVES, DIED, REFUSED, PANICKED if the handler threw anything else, or ROLLED_BACK if it returned
     *     but its transaction was undone
     * @param exception class name of the exception that the handler threw, absent if none
     * @param changes fields that the call has changed for good
     * @param sender who sent the message
     * @param sent up to 32 messages that the handler sent, and its refusal: an entry of the kind {@code REFUSAL},
     *     whose {@code message} is the text
     * @param sentCount how many it sent
     * @param undone fields that the handler had changed before its call was rolled back
     */
    public record Message(long number, double millis, String type, @WithNulls @Nullable Object message,
            String outcome, @Nullable String exception, List<Change> changes, Party sender, List<Sent> sent,
            long sentCount, List<Change> undone) {

        /**
         * A message that the handler sent.
         *
         * @param type class name of the message
         * @param recipient the id, sanitized; absent for a key, a broadcast or an answer
         * @param message its components, sanitized
         */
        public record Sent(String kind, String type, Party to, @Nullable Object recipient,
                @WithNulls @Nullable Object message) {}

        /**
         * A changed field.
         *
         * @param before the old value, sanitized
         * @param after the new value, sanitized
         */
        public record Change(String field, @JsonInclude @Nullable Object before,
                @JsonInclude @Nullable Object after) {}
    }
}
