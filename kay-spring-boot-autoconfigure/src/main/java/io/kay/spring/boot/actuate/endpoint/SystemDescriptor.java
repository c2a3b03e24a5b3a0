package io.kay.spring.boot.actuate.endpoint;

import java.time.Instant;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.inspect.WorkerView;
import io.kay.spring.boot.release.Release;

/**
 * An actor system as JSON. Ids are strings as written by {@code Id.toString()}, durations are numbers whose name
 * contains the unit, times are ISO 8601.
 *
 * @param state {@code NEW}, {@code RUNNING}, {@code PANICKED}, {@code STOPPING} or {@code STOPPED}
 * @param started when the workers were started, absent before that
 * @param allocatedBytes off-heap memory allocated for instances and messages
 * @param deadToNobody messages sent to ids that belong to no actor type
 * @param instances live instances of all types, without parked messages
 */
public record SystemDescriptor(String name, String state, @Nullable Instant started, long allocatedBytes,
        long deadToNobody, long instances, List<TypeSummaryDescriptor> types,
        List<Worker> workers, List<PanicDescriptor> panics) implements OperationResponseBody {

    /** {@return the name of kay's release, with a plus if this build has later changes} */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public String release() {
        return Release.NAME;
    }

    /** {@return the commit of kay that this process runs, or {@code unknown}} */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public String commit() {
        return Release.COMMIT;
    }

    /**
     * One worker.
     *
     * @param name name of its thread
     * @param parked whether it is idle and sleeps
     * @param turns number of turns it has run
     */
    public record Worker(String name, boolean parked, long turns) {

        static Worker of(WorkerView worker) {
            return new Worker(worker.name(), worker.parked(), worker.turns());
        }
    }
}
