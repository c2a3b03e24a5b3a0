package io.kay.repository.visits;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import io.kay.ActorSystem;
import io.kay.fixtures.Slow;
import io.kay.repository.visits.Visits.Named;
import io.kay.scroll.PositionTokens;
import io.kay.scroll.WindowModel;

@Slow
class PageableTests {

    @EnableAutoConfiguration
    @RestController
    static class Application {

        private final Visits visits;

        Application(Visits visits) {
            this.visits = visits;
        }

        /** Does not block, so that it also suits WebFlux. */
        @GetMapping("/visits")
        CompletableFuture<List<Named>> page(Pageable page) {
            return CompletableFuture.supplyAsync(() -> visits.findAll(page, Named.class).getContent());
        }

        @GetMapping("/windows")
        CompletableFuture<WindowModel<Visits.Seen>> window(@RequestParam(required = false) String after, Sort sort) {
            return visits.findTop3By(PositionTokens.parse(after), sort).thenApply(WindowModel::of);
        }
    }

    /** The last case has Spring Boot's own support, whose property must hold. */
    @ParameterizedTest
    @CsvSource({"servlet, false, size", "reactive, false, size", "servlet, true, rows"})
    void aControllerTakesAPageableOrAPosition(String stack, boolean withModule, String size) throws Exception {
        List<String> excluded = ImportCandidates.load(AutoConfiguration.class, null)
                .getCandidates()
                .stream()
                .filter(name -> name.matches(".*\\.(security|jdbc)\\..*") || (!withModule && name.contains("DataWeb")))
                .toList();
        try (var context = new SpringApplicationBuilder(Application.class)
                .properties("spring.main.web-application-type=" + stack, "server.address=127.0.0.1", "server.port=0",
                        "server.shutdown=immediate", "spring.main.banner-mode=off", "logging.level.root=warn",
                        "kay.ask.timeout=60s", "spring.data.web.pageable.size-parameter=rows",
                        "spring.autoconfigure.exclude=" + String.join(",", excluded))
                .run()) {
            Visit.four(context.getBean(ActorSystem.class));
            String base = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port") + "/visits?";

            assertThat(get(base + "page=1&sort=seen,desc&" + size + "=2"))
                    .isEqualTo("200 [{\"name\":\"first\"},{\"name\":\"before\"}]");
            assertThat(get(base + "sort=prize")).startsWith("400").contains("Did you mean 'price'?");
            assertScrolls(base.replace("/visits", "/windows"));
        }
    }

    private static void assertScrolls(String base) throws Exception {
        String first = get(base + "sort=seen");
        assertThat(withoutTimes(first))
                .startsWith("200 {\"content\":[{\"name\":\"before\"},{\"name\":\"first\"},{\"name\":\"last\"}]");
        String next = first.replaceAll(".*\"next\":\"([\\w-]+)\"}", "$1");

        assertThat(withoutTimes(get(base + "sort=seen&after=" + next)))
                .isEqualTo("200 {\"content\":[{\"name\":\"af%er\"}],\"next\":null}");
        assertThat(get(base + "sort=seen,desc&after=" + next)).startsWith("400").contains("another order");
        assertThat(get(base + "sort=seen&after=" + next.substring(0, 30))).startsWith("400").contains("is damaged");
        assertThat(get(base + "sort=price")).startsWith("400").contains("'price', which its result leaves out");
    }

    private static String withoutTimes(String json) {
        return json.replaceAll(",\"seen\":\"[^\"]+\"", "");
    }

    private static String get(String uri) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            var answer =
                    client.send(HttpRequest.newBuilder(URI.create(uri)).build(), HttpResponse.BodyHandlers.ofString());
            return answer.statusCode() + " " + answer.body();
        }
    }
}
