package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.Instance;
import io.kay.internal.extension.Listing;
import io.kay.internal.inspect.diagnosis.InstanceView;
import io.kay.internal.route.MessageSample;
import io.kay.message.MessageKind;
import io.kay.spring.boot.actuate.endpoint.DiagnosisDescriptor.Verdict;

/** The verdicts that depend on load or on a failure to read. */
class CausesTests {

    private static final Instance<?> CAR = new Instance<>(Id.parse("0.1.5.1"), new TreeMap<>());

    private final InstanceView idle =
            new InstanceView(CAR, false, false, Listing.of(List.of()), Listing.of(List.of()), null);

    private Causes.Conclusion withTasks(Listing<?> tasks) {
        return new Causes(Instant.EPOCH, 0).conclude("Car", idle, Map.of("tasks", tasks), false);
    }

    @Test
    void aPartThatWasNotReadIsNamed() {
        assertThat(withTasks(Listing.of(List.of())).verdict()).isEqualTo(Verdict.OK);
        assertThat(withTasks(Listing.unread("busy"))).isEqualTo(new Causes.Conclusion(Verdict.UNKNOWN,
                "It is unknown whether it is stuck, as not all could be read (tasks)."));
    }

    private static String summaryOf(Listing<InstanceView.Waiting> waiting) {
        InstanceView view = new InstanceView(CAR, false, false, waiting, Listing.of(List.of()), null);
        Causes causes = new Causes(Instant.EPOCH, 0);
        causes.seen(view);
        return causes.conclude("Car", view, Map.of("waiting", waiting), false).summary();
    }

    private static Listing<InstanceView.Waiting> waitingFor(int seconds) {
        return Listing.of(List.of(new InstanceView.Waiting(MessageKind.MESSAGE, false,
                Instant.EPOCH.minusSeconds(seconds), new MessageSample("Drive", null))));
    }

    @Test
    void aBacklogIsACauseAndAMessageOnItsWayIsNone() {
        assertThat(summaryOf(waitingFor(1))).isEqualTo("It is not stuck; 1 message waits.");
        assertThat(summaryOf(waitingFor(300)))
                .isEqualTo("It is not paused, but its partition is behind by up to 5 min; 1 message waits.");
        assertThat(summaryOf(new Listing<>(0L, List.of(), "too many")))
                .isEqualTo("It is not paused, but its partition has more messages than can be searched.");
    }

    @Test
    void aMachineWithoutTheRouteDoesNotMeanThatTheInstanceIsAbsent() {
        DiagnosisDescriptor answer = ClusterDiagnosis.unanswered(new Target.Diagnosis("Car", "B-AR17", true), 3,
                ProblemDescriptor.of(KayEndpointException.notFound("There is nothing at this path")));

        assertThat(answer.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(answer.summary()).contains("domain 3 has not answered");
        assertThat(answer.parts().values()).singleElement().extracting(Listing::unknown).asString().contains("version");
    }
}
