package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationEventPublisher;

class ProbesTests {

    private final ApplicationAvailabilityBean availability = new ApplicationAvailabilityBean();
    private final ApplicationEventPublisher events =
            event -> availability.onApplicationEvent((AvailabilityChangeEvent<?>) event);
    private Optional<String> obstacle = Optional.of("Its domain has moved");
    private Optional<String> end = Optional.empty();
    private final Probes probes = new Probes(() -> obstacle, () -> end, availability, events);

    private boolean isReady() {
        probes.check();
        return availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC;
    }

    @Test
    void aMachineIsReadyOnlyWhileItServesWhateverSpringDeclares() {
        for (int i = 0; i < 2; i++) {
            AvailabilityChangeEvent.publish(events, this, ReadinessState.ACCEPTING_TRAFFIC);
            assertThat(isReady()).isFalse();
        }
        obstacle = Optional.empty();
        assertThat(isReady()).isTrue();
    }

    @Test
    void aStartAndARefusalOfTheApplicationAreNotOverruled() {
        obstacle = Optional.empty();
        assertThat(isReady()).isFalse();
        AvailabilityChangeEvent.publish(events, this, ReadinessState.REFUSING_TRAFFIC);
        assertThat(isReady()).isFalse();
    }

    @Test
    void aRefusalThatTheApplicationAddsOutlastsThatOfKay() {
        AvailabilityChangeEvent.publish(events, this, ReadinessState.ACCEPTING_TRAFFIC);
        assertThat(isReady()).isFalse();
        AvailabilityChangeEvent.publish(events, this, ReadinessState.REFUSING_TRAFFIC);

        obstacle = Optional.empty();

        assertThat(isReady()).isFalse();
    }

    @Test
    void onlyAnEndBreaksTheLivenessAndNobodyMendsIt() {
        AvailabilityChangeEvent.publish(events, this, LivenessState.CORRECT);
        probes.check();
        assertThat(availability.getLivenessState()).isEqualTo(LivenessState.CORRECT);

        obstacle = Optional.empty();
        end = Optional.of("It has stopped");
        for (int i = 0; i < 2; i++) {
            AvailabilityChangeEvent.publish(events, this, LivenessState.CORRECT);
            AvailabilityChangeEvent.publish(events, this, ReadinessState.ACCEPTING_TRAFFIC);
            assertThat(isReady()).isFalse();
            assertThat(availability.getLivenessState()).isEqualTo(LivenessState.BROKEN);
        }
    }
}
