package io.kay.town;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.example.stuck.Wallet;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.jmx.JmxEndpointsSupplier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpHeaders;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Tries each route of the reference, which {@code RoutesReferenceTest} keeps complete, so a new one is tried too. */
@Slow
@Promise(page = "docs/corrections.md", value = "Each change through an endpoint needs one of the write-roles")
class WriteRolesTests {

    private static final String REFUSAL = "management.endpoint.kay.write-roles";

    static class SignIn {

        /** Each user has the roles in their name. */
        private final List<UserDetails> users = Stream.of("SEE", "WRITE", "SEE+WRITE")
                .map(name -> User.withUsername(name).password("test").roles(name.split("\\+")).build())
                .toList();

        @Bean
        @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
        SecurityFilterChain servletRules(HttpSecurity http) {
            return http.httpBasic(Customizer.withDefaults()).csrf(csrf -> csrf.disable()).build();
        }

        @Bean
        @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
        SecurityWebFilterChain reactiveRules(ServerHttpSecurity http) {
            return http.httpBasic(Customizer.withDefaults()).csrf(csrf -> csrf.disable()).build();
        }

        @Bean
        InMemoryUserDetailsManager users() {
            return new InMemoryUserDetailsManager(users);
        }

        @Bean
        MapReactiveUserDetailsService reactiveUsers() {
            return new MapReactiveUserDetailsService(users);
        }

        @Bean
        @SuppressWarnings("deprecation") // a real hash would take most of the time of each request
        PasswordEncoder passwords() {
            return org.springframework.security.crypto.password.NoOpPasswordEncoder.getInstance();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"servlet", "reactive"})
    void eachChangeNeedsTheRole(String server, @TempDir Path data) throws Exception {
        boolean pages = server.equals("reactive"); // This module lacks the WebSockets of servlets.
        try (Town town = Town.start(List.of(SignIn.class, Wallet.Bank.class), "kay.packages=com.example.stuck",
                "spring.main.web-application-type=" + server, "kay.storage=file:" + data, "spring.jmx.enabled=true",
                "spring.jmx.unique-names=true", "management.endpoints.jmx.exposure.include=kay",
                "management.endpoints.web.exposure.include=*", "management.endpoints.access.default=unrestricted",
                "management.endpoint.kay.import.enabled=true", "management.endpoint.kay.corrections.enabled=true",
                "kay.browser.enabled=" + pages, "management.endpoint.kay.roles=SEE",
                "management.endpoint.kay.show-values=when-authorized", "management.endpoint.kay.write-roles=WRITE")) {
            List<String> routes = changingRoutes().stream().filter(one -> pages || !one.contains("browsers")).toList();
            assertThat(routes).hasSizeGreaterThan(15).allSatisfy(route -> {
                assertThat(send(town, route, "")).startsWith("403").contains(REFUSAL);
                assertThat(send(town, route, "SEE")).startsWith("403").contains(REFUSAL);
                assertThat(send(town, route, "SEE+WRITE")).matches("(?s)(20.|400|404) .*");
            });
            assertThat(send(town, "POST kay/snapshots", "WRITE")).startsWith("20");
            assertThat(send(town, "POST kay/types/Wallet/correct", "WRITE")).startsWith("403")
                    .contains("[SEE] of management.endpoint.kay.roles");
            assertThat(send(town, "POST loggers/of.another.endpoint", "SEE")).startsWith("204");
            for (String route : List.of("GET kay/access", "GET kayevents/groups")) {
                assertThat(send(town, route, "SEE")).contains("\"write\":false");
                assertThat(send(town, route, "WRITE")).contains("\"write\":true");
            }
            assertThatJmxOnlyReads(town);
        }
    }

    private static void assertThatJmxOnlyReads(Town town) {
        InvocationContext call = new InvocationContext(SecurityContext.NONE, Map.of());
        assertThat(town.context().getBean(JmxEndpointsSupplier.class).getEndpoints())
                .flatMap(endpoint -> endpoint.getOperations())
                .filteredOn(operation -> operation.getType() != OperationType.READ)
                .isNotEmpty()
                .allSatisfy(change -> assertThatThrownBy(() -> change.invoke(call)).hasMessageContaining(REFUSAL));
    }

    private static List<String> changingRoutes() throws IOException {
        return Pattern.compile("`((?!GET)[A-Z]+ kay[^`]*)`")
                .matcher(Files.readString(Path.of("../../docs/reference/routes.md")))
                .results()
                .map(route -> route.group(1).replaceAll("\\{\\w+}", "1"))
                .toList();
    }

    /** Returns the status and the body. */
    private static String send(Town town, String route, String user) throws Exception {
        String[] parts = route.split(" ", 2);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(town.url("/actuator/" + parts[1])))
                .header("Content-Type", "application/json")
                .method(parts[0], HttpRequest.BodyPublishers.ofString(parts[0].equals("POST") ? "{}" : ""));
        if (!user.isEmpty()) {
            request.header("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(user, "test", null));
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        }
    }
}
