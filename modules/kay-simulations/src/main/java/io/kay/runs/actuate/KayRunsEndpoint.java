package io.kay.runs.actuate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

import io.kay.runs.Reading;
import io.kay.runs.Run;
import io.kay.runs.RunStatus;
import io.kay.spring.boot.actuate.repair.Audit;
import io.kay.spring.boot.actuate.repair.Problem;
import io.kay.spring.boot.autoconfigure.actuate.endpoint.KayEndpointProperties;

/**
 * Shows and holds the runs of this process at {@code /actuator/kayruns}. A paragraph that begins with a method and a path
 * is a row of {@code docs/reference/routes.md}.
 */
@WebEndpoint(id = KayRunsEndpoint.ID, defaultAccess = Access.READ_ONLY)
class KayRunsEndpoint {

    static final String ID = "kayruns";

    record All(boolean write, List<One> runs) implements OperationResponseBody {}

    record One(String name, long tick, RunStatus.State state, String reason, String driver, boolean drives,
            List<Curve> curves, int maskedCurves) {}

    record Curve(String series, List<Long> ticks, List<Number> values) {}

    record Changed(long tick, RunStatus.State state) implements OperationResponseBody {}

    private final Supplier<List<Run>> runs;
    private final KayEndpointProperties values;
    private final Sanitizer sanitizer;
    private final RunActions actions;
    private final Predicate<SecurityContext> writable;

    KayRunsEndpoint(Supplier<List<Run>> runs, KayEndpointProperties values, Sanitizer sanitizer, RunActions actions,
            Predicate<SecurityContext> writable) {
        this.runs = runs;
        this.values = values;
        this.sanitizer = sanitizer;
        this.actions = actions;
        this.writable = writable;
    }

    /** {@code GET kayruns}: Lists the open runs of this process, each with its tick, its state and its thinned curves. */
    @ReadOperation
    All all(SecurityContext user) {
        boolean shown = values.showValues().isShown(user, values.roles());
        return new All(writable.test(user), runs.get().stream().map(run -> describe(run, shown)).toList());
    }

    /**
     * {@code POST kayruns}: {@code pause} holds the {@code run} of that name after its tick, {@code step} takes one tick,
     * and {@code resume} lets it go on.
     */
    @WriteOperation
    WebEndpointResponse<OperationResponseBody> change(SecurityContext user, String action, String run) {
        try {
            RunStatus after = actions.apply(action, named(run), Audit.user(user));
            return new WebEndpointResponse<>(new Changed(after.tick(), after.state()));
        } catch (Problem problem) {
            return problem.response();
        }
    }

    private Run named(String name) {
        List<Run> open = runs.get();
        return open.stream()
                .filter(run -> run.status().name().equals(name))
                .findFirst()
                .orElseThrow(() -> Problem.notFound("No run " + Problem.quote(name) + " is open; the open ones are "
                        + open.stream().map(run -> Problem.quote(run.status().name())).toList()));
    }

    /** The name of a series may be a value too, as the key of a group is. So a masked curve is only counted. */
    private One describe(Run run, boolean shown) {
        Map<String, List<Reading>> recorded = run.curves();
        RunStatus status = run.status();
        List<Curve> curves = new ArrayList<>();
        recorded.forEach((series, readings) -> {
            Number last = readings.getLast().value();
            if (last.equals(sanitize(status.name() + "." + series, last, shown))) {
                curves.add(new Curve(series, readings.stream().map(Reading::tick).toList(),
                        readings.stream().map(Reading::value).toList()));
            }
        });
        String reason = status.state() == RunStatus.State.FAILED
                ? String.valueOf(sanitize(status.name() + ".failure.exceptionMessage", status.reason(), shown))
                : status.reason();
        return new One(status.name(), status.tick(), status.state(), reason, status.driver(), status.drives(), curves,
                recorded.size() - curves.size());
    }

    private @Nullable Object sanitize(String key, Object value, boolean shown) {
        try {
            return sanitizer.sanitize(new SanitizableData(null, key, value), shown);
        } catch (RuntimeException _) { // of the application's function, which may have meant to hide it
            return SanitizableData.SANITIZED_VALUE;
        }
    }
}
