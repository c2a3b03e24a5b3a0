package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.session.MapSession;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.ReactiveMapSessionRepository;
import org.springframework.session.config.annotation.web.http.EnableSpringHttpSession;
import org.springframework.session.config.annotation.web.server.EnableSpringWebSession;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** A page ends with its HTTP session, whoever stores that and however it ends. */
@Slow
@Promise(page = "SECURITY.md#pages", value = "A page is closed at a sign-out")
class BrowserSessionEndTests {

    @EnableSpringHttpSession
    static class ServletStore {

        @Bean
        MapSessionRepository sessions() {
            return new MapSessionRepository(new ConcurrentHashMap<>());
        }
    }

    @EnableSpringWebSession
    static class ReactiveStore {

        @Bean
        ReactiveMapSessionRepository sessions() {
            return new ReactiveMapSessionRepository(new ConcurrentHashMap<>());
        }
    }

    @ParameterizedTest
    @CsvSource({"MVC, false", "MVC, true", "WEBFLUX_ON_TOMCAT, false", "WEBFLUX_ON_NETTY, true"})
    void onlyThePagesOfTheEndedSessionAreClosed(Server server, boolean springSession) throws Exception {
        Class<?> store = server == Server.MVC ? ServletStore.class : ReactiveStore.class;
        List<String> endings = new ArrayList<>(List.of(BoardApplication.SIGN_OUT, BoardApplication.NEW_ID));
        if (springSession || server != Server.MVC) { // Tomcat looks for idle sessions once a minute
            endings.add(BoardApplication.EXPIRE);
        }
        try (BoardApplication application = new BoardApplication(server, springSession ? List.of(store) : List.of(),
                "kay.browser.session-check=20ms", "kay.browser.tickets=true");
                TestPage other = TestPage.greeted(application.address(), Map.of("Cookie", signIn(application)));
                TestPage withoutSession = application.page()) {
            for (String ending : endings) {
                String cookie = signIn(application);
                String ticket = post(application, "/kay/browser/ticket", cookie).body();
                try (TestPage page = TestPage.greeted(application.address(), Map.of("Cookie", cookie));
                        TestPage byTicket =
                                new TestPage(application.address(), Map.of()).withTicket(ticket).greet("", 0)) {
                    post(application, ending, cookie);

                    await(ending).until(() -> page.closed.isDone() && byTicket.closed.isDone());
                    assertThat(List.of(page.closed.join(), byTicket.closed.join())).containsOnly(4012);
                }
            }
            assertThat(other.closed).isNotDone();
            assertThat(withoutSession.closed).isNotDone();
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aPageWhoseSessionCannotBeCheckedMustReconnect(CapturedOutput output) throws Exception {
        try (BoardApplication application =
                new BoardApplication(Server.MVC, List.of(FailingStore.class), "kay.browser.session-check=20ms");
                TestPage page = TestPage.greeted(application.address(), Map.of("Cookie", signIn(application)))) {
            application.context.getBean(FailingStore.class).fails = true;

            await().until(page.closed::isDone);
            assertThat(page.closed.join()).isEqualTo(4012);
            assertThat(output).contains("HTTP sessions failed with java.lang.IllegalStateException")
                    .doesNotContain("cannot read session");
        }
    }

    @EnableSpringHttpSession
    static class FailingStore extends MapSessionRepository {

        volatile boolean fails;

        FailingStore() {
            super(new ConcurrentHashMap<>());
        }

        @Override
        public @Nullable MapSession findById(String id) {
            if (fails && Thread.currentThread().isVirtual()) { // the handshake may still look the session up
                throw new IllegalStateException("cannot read session " + id);
            }
            return super.findById(id);
        }
    }

    private static String signIn(BoardApplication application) throws Exception {
        HttpResponse<String> response = post(application, BoardApplication.SIGN_IN, "other=1");
        return response.headers().firstValue("Set-Cookie").orElseThrow().split(";", -1)[0];
    }

    private static HttpResponse<String> post(BoardApplication application, String path, String cookie)
            throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI address = URI.create("http://localhost:" + application.address().getPort() + path);
            return client.send(HttpRequest.newBuilder(address)
                    .headers("Cookie", cookie, BoardApplication.USER, "Ada")
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .build(), BodyHandlers.ofString());
        }
    }
}
