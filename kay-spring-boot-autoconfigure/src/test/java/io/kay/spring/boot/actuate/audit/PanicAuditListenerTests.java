package io.kay.spring.boot.actuate.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

import io.kay.Id;
import io.kay.ResumeAction;
import io.kay.city.Car;
import io.kay.city.Enter;
import io.kay.city.Explode;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;

class PanicAuditListenerTests {

    private final List<AuditEvent> events = new CopyOnWriteArrayList<>();
    private final Engine engine = new ActorSystemBuilder().workers(1)
            .failurePolicy(FailurePolicy.PANIC)
            .actorType(Car.class)
            .panicListener(new PanicAuditListener(
                    event -> events.add(((AuditApplicationEvent) event).getAuditEvent())))
            .start();
    private Id<Car> car = Id.none();

    @BeforeEach
    void panic() {
        car = engine.spawn(Enter.at(7));
        engine.send(car, new Explode("confidential"));
        await().until(() -> events.size() == 1 && engine.isPanicked());
    }

    @AfterEach
    void stop() {
        SecurityContextHolder.clearContext();
        engine.close();
    }

    @Test
    void aPanicIsAnEventWithoutValues() {
        AuditEvent event = events.getFirst();

        assertThat(event.getType()).isEqualTo(PanicAuditListener.PANIC);
        assertThat(event.getPrincipal()).isEmpty();
        assertThat(event.getData()).containsEntry("panic", 1L)
                .containsEntry("type", "Car")
                .containsEntry("id", car.toString())
                .containsEntry("scope", "SYSTEM")
                .containsEntry("message", Explode.class.getName())
                .containsEntry("exception", "java.lang.IllegalStateException");
        assertThat(event.getData().toString()).doesNotContain("confidential");
    }

    @Test
    void aResumeNamesTheUserForWhomItIsCalled() {
        SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("grace", ""));

        PanicAuditListener.callAs("ada", () -> engine.resume(1, ResumeAction.KILL_INSTANCE)).join();

        assertResumedBy("ada");
    }

    @Test
    void aResumeNamesTheUserOfSpringSecurityOtherwise() {
        SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("grace", ""));

        engine.resume(1, ResumeAction.KILL_INSTANCE).join();

        assertResumedBy("grace");
    }

    @Test
    void aResumeNamesNobodyIfTheUserIsUnknown() {
        engine.resume(1, ResumeAction.KILL_INSTANCE).join();

        assertResumedBy("");
    }

    private void assertResumedBy(String principal) {
        await().until(() -> events.size() == 2);
        AuditEvent event = events.getLast();
        assertThat(event.getType()).isEqualTo(PanicAuditListener.RESUME);
        assertThat(event.getPrincipal()).isEqualTo(principal);
        assertThat(event.getData()).containsEntry("panic", 1L)
                .containsEntry("id", car.toString())
                .containsEntry("action", "kill-instance");
    }
}
