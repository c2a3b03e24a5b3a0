package io.kay.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.Bean;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.async.WebAsyncUtils;
import org.springframework.web.servlet.AsyncHandlerInterceptor;
import org.springframework.web.servlet.handler.MappedInterceptor;

import io.kay.ActorSystem;
import io.kay.RefusedException;
import io.kay.city.Enter;
import io.kay.city.RunningCity;
import io.kay.city.Where;
import io.kay.fixtures.Slow;

@Slow
class WebMvcFutureJoinerTests {

    private static RunningCity city;

    @BeforeAll
    static void start() {
        city = new RunningCity(new Class<?>[] {Answers.class}, "spring.main.web-application-type=servlet",
                "spring.threads.virtual.enabled=true");
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /value   | REQUEST | 200 | 7.0
            /entity  | REQUEST | 201 | [{"@type":"spot","x":7.0}]
            /list    | REQUEST | 200 | [{"@type":"spot","x":7.0}]
            /nothing | ASYNC   | 200 | ''
            /foreign | ASYNC   | 200 | other
            /slow    | ASYNC   | 200 | late
            """)
    void onlyAPromptAnswerOfKaySavesTheSecondDispatch(String path, String dispatch, int status, String body)
            throws Exception {
        HttpResponse<String> response = city.get(path);

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.body()).isEqualTo(body);
        assertThat(response.headers().firstValue("Dispatch")).hasValue(dispatch);
    }

    @Test
    void theRequestWaitsForAnAnswerThatIsStillToCome() {
        await().untilAsserted(() -> assertThat(city.get("/soon").headers().firstValue("Dispatch")).hasValue("REQUEST"));
    }

    @Test
    void aFailureStaysAProblemDetail() throws Exception {
        HttpResponse<String> response = city.get("/refused");

        assertThat(response.statusCode()).isEqualTo(422);
        assertThat(response.body()).contains("No wheels");
    }

    @Test
    void springsTimeoutEndsARequestWithoutAnAnswer() throws Exception {
        assertThat(city.get("/never").statusCode()).isEqualTo(503);
    }

    /** JSON names the type only if the converter is told the declared one. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    interface Place {}

    @JsonTypeName("spot")
    record Spot(double x) implements Place {}

    @RestController
    record Answers(ActorSystem system) {

        @Bean
        static MappedInterceptor dispatches() {
            return new MappedInterceptor(null, new AsyncHandlerInterceptor() {

                @Override
                public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
                    response.setHeader("Dispatch", request.getDispatcherType().name());
                    return true;
                }

                @Override
                public void afterConcurrentHandlingStarted(HttpServletRequest request, HttpServletResponse response,
                        Object handler) {
                    if (request.getAttribute("answer") instanceof Runnable answer) {
                        answer.run();
                    }
                }
            });
        }

        @GetMapping("/value")
        CompletableFuture<Double> value() {
            CompletableFuture<Double> answer = system.ask(system.spawn(Enter.at(7)), new Where());
            answer.join();
            return answer;
        }

        @GetMapping("/soon")
        CompletableFuture<String> soon() {
            return value().<String>newIncompleteFuture().completeOnTimeout("soon", 10, TimeUnit.MILLISECONDS);
        }

        @GetMapping("/list")
        CompletableFuture<List<Place>> list() {
            return value().thenApply(x -> List.of(new Spot(x)));
        }

        @GetMapping("/entity")
        CompletableFuture<ResponseEntity<List<Place>>> entity() {
            return list().thenApply(ResponseEntity.status(201)::body);
        }

        @GetMapping("/nothing")
        CompletableFuture<Void> nothing() {
            return value().thenAccept(_ -> {});
        }

        @GetMapping("/foreign")
        CompletableFuture<String> foreign() {
            return CompletableFuture.completedFuture("other");
        }

        @GetMapping("/refused")
        CompletableFuture<String> refused() {
            return value().thenCompose(_ -> CompletableFuture.failedFuture(new RefusedException("No wheels")));
        }

        @GetMapping("/slow")
        CompletableFuture<String> slow(HttpServletRequest request) {
            CompletableFuture<String> answer = value().newIncompleteFuture();
            request.setAttribute("answer", (Runnable) () -> answer.complete("late"));
            return answer;
        }

        @GetMapping("/never")
        CompletableFuture<String> never(HttpServletRequest request) {
            WebAsyncUtils.getAsyncManager(request).getAsyncWebRequest().setTimeout(1L);
            return value().newIncompleteFuture();
        }
    }
}
