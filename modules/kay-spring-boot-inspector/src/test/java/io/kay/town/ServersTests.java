package io.kay.town;

import static io.kay.town.Browser.card;
import static io.kay.town.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;
import static org.springframework.security.config.Customizer.withDefaults;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

import io.kay.Id;
import io.kay.fixtures.Slow;

/** The page wherever actuator can be: it draws a picture, reads a stream and changes something. */
@Slow
class ServersTests extends InBrowser {

    /**
     * With Tomcat's cache a page that leaves can break the next request; see "Streams" in docs/reference/endpoint.md.
     */
    private static final String WEBFLUX = "spring.main.web-application-type=reactive server.tomcat.processor-cache=0 ";
    private static final String OWN_PORT = "management.server.port=0 management.server.address=127.0.0.1 ";
    private static final String USER = "spring.security.user.name=ann spring.security.user.password=secret"
            + " management.endpoint.kay.show-values=when-authorized ";

    static class DefaultSecurity {}

    static class CookieSecurity {

        @Bean
        SecurityFilterChain chain(HttpSecurity http) {
            return http.authorizeHttpRequests(requests -> requests.requestMatchers(EndpointRequest.to("kay", "kayui"))
                    .authenticated()
                    .anyRequest()
                    .permitAll()).formLogin(withDefaults()).csrf(csrf -> csrf.spa()).build();
        }
    }

    static Stream<Arguments> open() {
        return Stream.of(
                argumentSet("MVC, own port, other paths", "/ops/see/it",
                        OWN_PORT + "management.server.base-path=/ops management.endpoints.web.base-path=/"
                                + " management.endpoints.web.path-mapping.kayui=see/it"
                                + " management.endpoints.web.path-mapping.kay=data"),
                argumentSet("MVC, servlet path", "/api/actuator/kayui", "spring.mvc.servlet.path=/api"),
                argumentSet("WebFlux, own port", "/actuator/kayui", WEBFLUX + OWN_PORT));
    }

    static Stream<Arguments> secured() {
        return Stream.of(
                argumentSet("MVC, context path", "/town/actuator/kayui", DefaultSecurity.class,
                        "server.servlet.context-path=/town"),
                argumentSet("MVC, own port, token in a cookie", "/actuator/kayui", CookieSecurity.class, OWN_PORT),
                argumentSet("WebFlux, base path", "/town/actuator/kayui", DefaultSecurity.class,
                        WEBFLUX + "spring.webflux.base-path=/town"));
    }

    @ParameterizedTest
    @MethodSource("open")
    void itWorksAtActuatorsPortAndPathWithItsHeaders(String path, String properties) throws Exception {
        try (Town town = Town.start((Town.PANIC + " " + properties.trim()).split(" "))) {
            HttpResponse<String> script = get(town.url(path + "/main.js"), "Accept", "*/*");
            for (HttpResponse<String> file : List.of(script, get(town.url(path), "Accept", "*/*"))) {
                assertThat(file.headers().firstValue("Content-Security-Policy").orElseThrow())
                        .contains("default-src 'none'", "frame-ancestors 'none'")
                        .doesNotContain("unsafe-", "*");
                assertThat(file.headers().firstValue("X-Content-Type-Options")).contains("nosniff");
            }
            String tag = script.headers().firstValue("ETag").orElseThrow();
            assertThat(get(town.url(path + "/main.js"), "If-None-Match", tag).statusCode()).isEqualTo(304);
            assertThat(get(town.url(path + "/answers.d.ts"), "Accept", "*/*").statusCode()).isEqualTo(404);

            browser.open(town.url(path + "/"));
            use(town);
        }
    }

    @ParameterizedTest
    @MethodSource("secured")
    void itWorksBehindSpringSecurityWithCsrfProtection(String path, Class<?> security, String properties)
            throws Exception {
        try (Town town = Town.start(List.of(security), (Town.PANIC + " " + USER + properties).trim().split(" "))) {
            assertThat(get(town.url(path + "/main.js"), "Accept", "*/*").statusCode()).isIn(302, 401);
            browser.open(town.url(path));
            browser.element("#username").sendKeys("ann");
            browser.enter("#password", "secret");
            eventually(() -> assertThat(browser.address()).doesNotContain("login"));
            browser.open(town.url(path));
            browser.sees("header", "ann");

            assertThat(browser.script("""
                    return fetch('kay/panics', {method: 'POST', headers: {'Content-Type': 'application/json'},
                        body: '{"action": "skip-message"}'}).then(response => response.status);
                    """)).as("without the token").isEqualTo(403L);
            use(town);
        }
    }

    private static void use(Town town) {
        Id<Car> car = town.car(1);
        browser.go("types/Car?id=" + car);
        browser.seesPictureOf("1 instance");
        browser.sees(card("Instance"), "speed 29");
        town.system().send(car, new Car.Drive(-1));
        browser.sees(card("Messages"), "Drive", "threw");
        skipThePanic();
        assertThat(town.system().panics()).isEmpty();
    }

    private static HttpResponse<String> get(String url, String... headers) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(URI.create(url)).headers(headers).build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }
}
