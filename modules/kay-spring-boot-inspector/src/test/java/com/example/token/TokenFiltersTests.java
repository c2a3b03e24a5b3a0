package com.example.token;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.AuthenticationFilter;
import org.springframework.security.web.authentication.AuthenticationSuccessHandler;
import org.springframework.security.web.authentication.UsernamePasswordAuthenticationFilter;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.filter.OncePerRequestFilter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.failure.Refusal;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.sse.EventStreams;

/** Futures, Monos and streams behind filters that read a token. The tests of this module have Spring Security. */
@Slow
@SpringBootTest(classes = TokenFiltersTests.Application.class,
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"server.address=127.0.0.1", "kay.ask.timeout=60s"})
@ExtendWith(OutputCaptureExtension.class)
@Timeout(120)
@Promise(page = "docs/out-of-kay.md#when-a-connection-ends", value = "Streams pass token filters")
class TokenFiltersTests {

    private static final String TOKEN = "Bearer ann";

    @LocalServerPort private int port;
    private final HttpClient http = HttpClient.newHttpClient();

    public record Count(int calls) {}

    @ActorType
    public static class Door {

        @Refusal(status = 409)
        public record Locked() {}

        @Key private String name;
        private int calls;

        public int knock() {
            if (calls == 3) {
                throw new RefusedException(new Locked());
            }
            return ++calls;
        }

        public List<Count> enter() {
            return List.of(new Count(knock()));
        }

        public Fate close() {
            return Fate.DIE;
        }
    }

    @RestController
    record Doors(Actors<Door> doors, ReactiveActorSystem reactive, EventStreams streams) {

        @PostMapping("/*/{name}")
        CompletableFuture<Integer> future(@PathVariable("name") String name) {
            return doors.ask(name, Door::knock);
        }

        @PutMapping("/*/{name}")
        Mono<Integer> mono(@PathVariable("name") String name) {
            return reactive.ask(doors.key(name), doors.question(Door::knock));
        }

        @DeleteMapping("/*/{name}")
        CompletableFuture<Void> close(@PathVariable("name") String name) {
            return doors.run(name, Door::close);
        }

        @GetMapping("/*/{name}")
        Flux<ServerSentEvent<Count>> stream(@PathVariable("name") String name) {
            return streams.of(reactive.subscribe(doors.key(name), Count.class, Door::enter));
        }
    }

    /** As tutorials write it: it skips the second dispatch, and stores its user nowhere. */
    static class OwnFilter extends OncePerRequestFilter {

        @Override
        protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
                throws ServletException, IOException {
            SecurityContextHolder.getContext().setAuthentication(user(request));
            chain.doFilter(request, response);
        }
    }

    @SpringBootApplication(proxyBeanMethods = false)
    @Import(Doors.class)
    static class Application {

        @Bean
        SecurityFilterChain own(HttpSecurity http) {
            return chain(http, "/own/**", new OwnFilter());
        }

        @Bean
        SecurityFilterChain stateless(HttpSecurity http) {
            http.sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS));
            return chain(http, "/stateless/**", new OwnFilter());
        }

        /** Spring Security's general filter for tokens, which keeps its user as that of a resource server does. */
        @Bean
        SecurityFilterChain bearer(HttpSecurity http) {
            AuthenticationFilter filter =
                    new AuthenticationFilter((AuthenticationManager) user -> user, TokenFiltersTests::user);
            filter.setSuccessHandler((AuthenticationSuccessHandler) (_, _, _) -> {});
            return chain(http, "/bearer/**", filter);
        }

        private static SecurityFilterChain chain(HttpSecurity http, String paths, Filter filter) {
            return http.securityMatcher(paths)
                    .csrf(csrf -> csrf.disable())
                    .authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
                    .addFilterBefore(filter, UsernamePasswordAuthenticationFilter.class)
                    .build();
        }
    }

    private static @Nullable Authentication user(HttpServletRequest request) {
        return TOKEN.equals(request.getHeader("Authorization"))
                ? UsernamePasswordAuthenticationToken.authenticated("ann", "", List.of())
                : null;
    }

    @AfterEach
    void leave() {
        http.shutdownNow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/own/", "/stateless/", "/bearer/"})
    void aUserGetsAnswersRefusalsAndTheEndOfAStream(String chain, CapturedOutput log) throws Exception {
        String door = chain + UUID.randomUUID();
        assertThat(send("POST", door, TOKEN).body()).isEqualTo("1");
        assertThat(send("PUT", door, TOKEN).body()).isEqualTo("2");

        HttpResponse<Stream<String>> stream = http.send(request("GET", door, TOKEN), BodyHandlers.ofLines());
        for (String method : List.of("POST", "PUT", "GET")) {
            assertThat(send(method, door, "Bearer wrong").statusCode()).as(method).isEqualTo(403);
            assertThat(send(method, door, TOKEN).statusCode()).as(method).isEqualTo(409);
        }
        assertThat(send("DELETE", door, TOKEN).statusCode()).isEqualTo(200);

        assertThat(stream.body()).contains("data: {\"calls\":3}", "id:kay-end");
        assertThat(stream.headers().allValues("X-Content-Type-Options")).containsExactly("nosniff");
        assertThat(stream.headers().allValues("Set-Cookie")).isEmpty();
        assertThat(log.getAll()).doesNotContain("ERROR");
    }

    private HttpRequest request(String method, String path, String token) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization", token)
                .method(method, BodyPublishers.noBody())
                .build();
    }

    private HttpResponse<String> send(String method, String path, String token)
            throws IOException, InterruptedException {
        return http.send(request(method, path, token), BodyHandlers.ofString());
    }
}
