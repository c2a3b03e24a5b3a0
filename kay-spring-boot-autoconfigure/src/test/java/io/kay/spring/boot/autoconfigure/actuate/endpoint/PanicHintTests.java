package io.kay.spring.boot.autoconfigure.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.kay.city.Enter;
import io.kay.city.Explode;
import io.kay.city.RunningCity;
import io.kay.fixtures.Slow;

/** What the log says about the endpoint when handlers throw. */
@ExtendWith(OutputCaptureExtension.class)
class PanicHintTests {

    private static final Pattern REQUEST = Pattern.compile("POST (\\S+) with (\\{.*?})");

    private static void panic(RunningCity city, int panics) {
        city.system().send(city.system().spawn(Enter.at(1)), new Explode("x"));
        await().until(() -> city.system().panics().size() == panics);
    }

    @Test
    @Slow
    void theRequestThatResolvesAPanicIsLoggedOnceUntilItIsSent(CapturedOutput output) throws Exception {
        try (RunningCity city = new RunningCity("kay.failures.policy=panic", "kay.panic.scope=instance",
                "management.endpoint.kay.access=unrestricted", "management.endpoints.web.base-path=/ops")) {
            panic(city, 1);
            await().until(() -> REQUEST.matcher(output).find());
            panic(city, 2);
            panic(city, 3);

            MatchResult request = REQUEST.matcher(output).results().findFirst().orElseThrow();
            assertThat(request.group(1)).isEqualTo("/ops/kay/panics/1");
            assertThat(city.post(request.group(1), request.group(2)).statusCode()).isEqualTo(200);
            assertThat(city.system().panics()).hasSize(2);
            panic(city, 3);

            await().until(() -> REQUEST.matcher(output).results().count() > 1);
            assertThat(REQUEST.matcher(output).results().map(next -> next.group(1))).containsExactly(
                    "/ops/kay/panics/1", "/ops/kay/panics/4");
        }
    }

    @Test
    @Slow
    void underThePolicyUndoTheRequestKeepsTheMessage(CapturedOutput output) {
        try (RunningCity city = new RunningCity("kay.failures.types.Car.keep-order=true",
                "management.endpoint.kay.access=unrestricted")) {
            city.system().send(city.system().spawn(Enter.at(1)), new Explode("x"));

            await().until(() -> REQUEST.matcher(output).find());
            assertThat(REQUEST.matcher(output).results().map(request -> request.group(2)))
                    .containsOnly("{\"action\": \"retry-message\"}");
        }
    }

    @Test
    @Slow
    void whoMayOnlyReadLearnsWhatItTakesToResolve(CapturedOutput output) throws Exception {
        try (RunningCity city = new RunningCity("kay.failures.policy=panic")) {
            panic(city, 1);

            await().until(() -> output.toString().contains("GET /actuator/kay/panics/1 shows"));
            assertThat(output).contains("if management.endpoint.kay.access=unrestricted");
        }
    }

    @Test
    void anEndpointThatIsNotExposedIsNotNamed(CapturedOutput output) throws Exception {
        try (RunningCity city = new RunningCity("kay.failures.policy=panic",
                "management.endpoints.web.exposure.include=health")) {
            panic(city, 1);

            await().until(() -> output.toString().contains("until this is resolved by ActorSystem.resume"));
            assertThat(output).doesNotContain("panics/1");
        }
    }
}
