package io.kay.secured;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authentication.UserDetailsRepositoryReactiveAuthenticationManager;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.fixtures.Slow;

/** The endpoint's queries, streams and exports behind Spring Security, which only this module's tests have. */
@Timeout(300)
@Slow
class SecuredRoutesTests {

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration(excludeName = { // so that WebFlux runs on Netty
            "org.springframework.boot.tomcat.autoconfigure.reactive.TomcatReactiveWebServerAutoConfiguration",
            "org.springframework.boot.tomcat.autoconfigure.actuate.web.server"
                    + ".TomcatReactiveManagementContextAutoConfiguration"})
    static class Application {

        /** Each has the role of their name. */
        private final List<UserDetails> users = Stream.of("ADMIN", "VIEWER", "GUEST")
                .map(name -> User.withUsername(name).password("{noop}test").roles(name).build())
                .toList();

        @Bean
        @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
        SecurityFilterChain servletRules(HttpSecurity http) {
            return http.securityMatcher(EndpointRequest.to("kay"))
                    .authorizeHttpRequests(requests -> requests.anyRequest().hasAnyRole("ADMIN", "VIEWER"))
                    .userDetailsService(new InMemoryUserDetailsManager(users))
                    .httpBasic(Customizer.withDefaults())
                    .build();
        }

        @Bean
        @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
        SecurityWebFilterChain reactiveRules(ServerHttpSecurity http) {
            var kay = org.springframework.boot.security.autoconfigure.actuate.web.reactive.EndpointRequest.to("kay");
            return http.securityMatcher(kay)
                    .authorizeExchange(requests -> requests.anyExchange().hasAnyRole("ADMIN", "VIEWER"))
                    .authenticationManager(new UserDetailsRepositoryReactiveAuthenticationManager(
                            new MapReactiveUserDetailsService(users)))
                    .httpBasic(Customizer.withDefaults())
                    .build();
        }
    }

    private static ConfigurableApplicationContext start(String type, String properties) {
        return new SpringApplicationBuilder(Application.class)
                .properties("server.port=0", "kay.workers=1", "spring.main.web-application-type=" + type,
                        "management.endpoints.web.exposure.include=kay", "management.endpoint.kay.timeout=60s",
                        "management.endpoint.kay.show-values=when-authorized", "management.endpoint.kay.roles=ADMIN")
                .properties(properties.split(" ", -1))
                .run();
    }

    private static String address(ConfigurableApplicationContext context, String port) {
        return "http://localhost:" + context.getEnvironment().getProperty("local." + port + ".port");
    }

    /** The status and the first two lines. */
    private static String get(String address, String user) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address));
        if (!user.isEmpty()) {
            request.header("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(user, "test", null));
        }
        HttpClient client = HttpClient.newHttpClient();
        try {
            var response = client.send(request.build(), HttpResponse.BodyHandlers.ofLines());
            return response.statusCode() + " " + response.body().limit(2).toList();
        } finally {
            client.shutdownNow();
        }
    }

    @ParameterizedTest
    @CsvSource({"servlet,/app/mvc/actuator/kay,server.servlet.context-path=/app spring.mvc.servlet.path=/mvc",
            "reactive,/app/actuator/k,spring.webflux.base-path=/app management.endpoints.web.path-mapping.kay=k",
            "servlet,/kay,management.server.port=0 management.endpoints.web.base-path=/",
            "reactive,/ops/actuator/kay,management.server.port=0 management.server.base-path=/ops"})
    void theRoutesFollowTheEndpointAndItsRoles(String type, String path, String properties) throws Exception {
        try (var context = start(type, properties)) {
            Id<Note> note = context.getBean(ActorSystem.class).trySpawn(new Note.Write("secret")).join();
            String notes = address(context, "management") + path + "/types/Note/";

            for (String route : List.of("find?shared=true", "export.csv", "instances/" + note + "/events")) {
                assertThat(get(notes + route, "")).startsWith("401");
                assertThat(get(notes + route, "GUEST")).startsWith("403");
                assertThat(get(notes + route, "ADMIN")).startsWith("200").contains("secret");
                assertThat(get(notes + route, "VIEWER")).startsWith("200").contains("******").doesNotContain("secret");
            }
            assertThat(get(notes + "column/-/events?where=text%3D'secret'", "ADMIN")).startsWith("200 [event: picture");
            assertThat(get(notes + "column/-/events?where=text%3D'secret'", "VIEWER")).startsWith("403");
            assertThat(get(address(context, "server") + path.replace("/ops", "") + "/types/Note/export.csv", "ADMIN"))
                    .startsWith(properties.contains("port") ? "404" : "200");
        }
    }

    @ParameterizedTest
    @CsvSource({"reactive,management.endpoints.web.exposure.include=health",
            "servlet,management.endpoint.kay.access=none", "servlet,management.server.port=-1"})
    void withoutTheEndpointThereAreNoRoutes(String type, String property) throws Exception {
        try (var context = start(type, property)) {
            assertThat(get(address(context, "server") + "/actuator/kay/types/Note/export.csv", "ADMIN"))
                    .startsWith("404");
        }
    }
}
