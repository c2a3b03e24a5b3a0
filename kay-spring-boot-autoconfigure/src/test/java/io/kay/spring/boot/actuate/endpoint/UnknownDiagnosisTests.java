package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.Instance;
import io.kay.diagnosis.InstanceView;
import io.kay.diagnosis.Listing;
import io.kay.spring.boot.actuate.endpoint.DiagnosisDescriptor.Verdict;

/** What was not read never counts as well. */
class UnknownDiagnosisTests {

    private final InstanceView idle = new InstanceView(new Instance<>(Id.parse("0.1.5.1"), new TreeMap<>()),
            false, false, Listing.of(List.of()), Listing.of(List.of()));

    private Causes.Conclusion withTasks(Listing<?> tasks) {
        return new Causes(Instant.EPOCH, 0).conclude("Car", idle, Map.of("tasks", tasks), false);
    }

    @Test
    void aPartThatWasNotReadIsNamed() {
        assertThat(withTasks(Listing.of(List.of())).verdict()).isEqualTo(Verdict.OK);
        assertThat(withTasks(Listing.unread("busy"))).isEqualTo(new Causes.Conclusion(Verdict.UNKNOWN,
                "It is unknown whether it is stuck, as not all could be read (tasks)."));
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
