package io.kay.spring.boot.actuate.endpoint;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.internal.extension.Listing;

/**
 * Whether and why an instance is stuck. The sentences contain no values of the application.
 *
 * @param summary one sentence, with the first cause
 * @param id null if no instance with the key was seen
 * @param nextDomain the one to ask instead, as it has taken the key over; null if there is none
 * @param time when it was read
 * @param causes the gravest first
 * @param parts by name. A module's part is absent if the type cannot have it, and the subscribers if there are none
 */
record DiagnosisDescriptor(Verdict verdict, String summary, String type, @Nullable String id, @Nullable Object key,
        @Nullable Integer nextDomain, Instant time, List<Cause> causes, Map<String, Listing<?>> parts)
        implements OperationResponseBody {

    enum Verdict {
        /** It handles no messages. */
        STUCK,
        /** It goes on, but something has failed or is late. */
        DELAYED,
        /** All parts were read, and none has a cause. */
        OK,
        /** There is no such instance, and none is about to be born. */
        ABSENT,
        /** No cause was found, but not all was read. */
        UNKNOWN
    }

    enum Kind {
        PANIC, HELD, TYPE_PAUSED, SYSTEM_PAUSED, PAUSED, SLOW_HANDLER, LOCKED, BIRTH, PARKED, BACKLOG, MODULE;

        boolean stops() {
            return compareTo(SLOW_HANDLER) <= 0;
        }
    }

    /**
     * One reason.
     *
     * @param text a clause that follows "because"
     * @param panic its number in the domain
     */
    record Cause(Kind kind, String text, @Nullable Instant since, @Nullable String messageClass,
            @Nullable String exception, @Nullable Object exceptionMessage, @Nullable Long panic,
            @Nullable Integer domain) {

        Cause(Kind kind, String text, @Nullable Instant since) {
            this(kind, text, since, null, null, null, null, null);
        }
    }

    /**
     * A message that waits.
     *
     * @param ageMillis an upper bound, unless {@code sinceStart}
     * @param sinceStart whether it is older than the start of its domain, from which its age then counts
     */
    record WaitingMessage(String messageClass, String kind, boolean byKey, long ageMillis, boolean sinceStart,
            @WithNulls @Nullable Object message) {}

    record ParkedEntry(String id, String messageClass, long ageMillis, int attempts, @Nullable Instant nextRetry,
            String exception, @Nullable Object exceptionMessage, @WithNulls @Nullable Object message) {}

    /** An alarm that is set. One that is masked is listed whether it is set or not. */
    record Alarm(String name, Object due) {}

    record Timer(String messageClass, Instant due, @Nullable Long periodMillis) {}

    /**
     * A subscription to the instance.
     *
     * @param subscription its number, as text because JavaScript would round it
     * @param domain that of the subscriber; on a pod, its front
     * @param present whether the instance will be told of its end
     */
    record Subscriber(String subscription, int domain, boolean present) {}

    record DeadLetter(String messageClass, long ageMillis, @WithNulls @Nullable Object message) {}
}
