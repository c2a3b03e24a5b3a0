package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationEventPublisher;

class ClusterReadinessTests {

    private final ApplicationAvailabilityBean availability = new ApplicationAvailabilityBean();
    private final ApplicationEventPublisher events =
            event -> availability.onApplicationEvent((AvailabilityChangeEvent<?>) event);
    private Optional<String> obstacle = Optional.of("Its domain has moved");
    private final ClusterReadiness readiness = new ClusterReadiness(() -> obstacle, availability, events);

    private boolean isReady() {
        readiness.check();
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
}
