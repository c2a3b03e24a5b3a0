package io.kay.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.RestClient;

import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;
import io.kay.transaction.Transactions;

/** The guide's plain classes and properties in a web application, together with the other modules. */
@Slow
class PlainGuideTest {

    private static final String REPOSITORY = """
            package com.example;

            public interface Wallets extends io.kay.repository.KayRepository<Wallet, String> {
                record Book(java.util.List<Wallet.Entry> entries) {}

                Book findByEntriesReason(String reason);
            }
            """;

    @AutoClose private static URLClassLoader classes;
    private static ConfigurableApplicationContext context;
    private static RestClient web;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Path guide = Documentation.root().resolve("docs/plain-classes.md");
        List<String> sources = new ArrayList<>(Documentation.blocks(guide, "java"));
        sources.addAll(List.of(REPOSITORY, Files.readString(Path.of("src/test/resources/plain/Application.java"))));
        for (String other : List.of("docs/transactions.md", "docs/unique-values.md")) {
            sources.addAll(Documentation.blocks(Documentation.root().resolve(other), "java"));
        }
        Documentation.compile(sources, folder, "-parameters");
        Files.writeString(folder.resolve("application.properties"),
                Documentation.blocks(guide, "properties").getFirst().replace("file:", "file:${folder:unused}/"));
        classes = new URLClassLoader(new URL[] {folder.toUri().toURL()}, PlainGuideTest.class.getClassLoader());
        ClassLoader before = ClassUtils.overrideThreadContextClassLoader(classes);
        try {
            context = SpringApplication.run(classes.loadClass("com.example.Application"), "--folder=" + folder,
                    "--server.port=0", "--kay.ask.timeout=1m", "--management.endpoints.web.exposure.include=kay",
                    "--management.endpoint.kay.show-values=always");
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        web = RestClient.builder()
                .requestFactory(new JdkClientHttpRequestFactory())
                .baseUrl("http://localhost:" + context.getEnvironment().getProperty("local.server.port"))
                .build();
    }

    @AfterAll
    static void stop() { context.close(); }

    private static String outcome(RestClient.RequestHeadersSpec<?> request) {
        return request.exchange((_, response) -> response.getStatusCode().value() + " "
                + Objects.toString(response.bodyTo(String.class), ""));
    }

    private static String get(String path) { return outcome(web.get().uri(path)); }

    private static String post(String path) { return outcome(web.post().uri(path)); }

    @Test
    void aTimerGivesMoneyAndEachWayOfReadingSeesIt() {
        assertThat(get("/entries/ann")).startsWith("404");
        assertThat(post("/book/ann/500")).isEqualTo("200 500");
        assertThat(post("/book/ann/-5501")).startsWith("422").contains("The limit is 5000");
        post("/give/ann/bob");
        await().until(() -> get("/entries/bob"), "200 [{\"reason\":\"from ann\",\"cents\":7}]"::equals);
        String book = "{\"entries\":[{\"reason\":\"salary\",\"cents\":500},{\"reason\":\"to bob\",\"cents\":-7}]}";
        assertThat(get("/found/ann")).isEqualTo("200 [" + String.join(",", book, book, book, book) + "]");
    }

    @Test
    void onlyTheSpawnMethodCreatesAlsoFromAFile() {
        assertThat(get("/email/eve")).startsWith("404");
        assertThat(post("/join/eve")).startsWith("200");
        assertThat(post("/join/eve")).startsWith("409");
        assertThat(outcome(web.post().uri("/import").body("name,email\nkim,kim@example.org\n"))).startsWith("200");
        assertThat(get("/email/kim")).isEqualTo("200 kim@example.org");
    }

    @Test
    void aBookingPublishesAnEventAndATaskWhoseResultTheInspectorShows() {
        assertThat(post("/buy/lee")).isEqualTo("200 CONFIRMED");
        assertThat(post("/buy/max")).contains("taken");
        await().untilAsserted(() -> assertThat(get("/entries/lee")).contains("-30"));
        await().until(() -> get("/total?numbers=lee"), "200 2"::equals);
        await().untilAsserted(() -> assertThat(get("/actuator/kay/types/Hall/keys/main"))
                .contains("\"tickets\":[{\"text\":\"seat 4\",\"code\":\"******\"}]"));
        assertThat(get("/actuator/kay/types/Hall/find")).contains("lee").doesNotContain("secret");
        assertThat(get("/actuator/kay/types/Hall") + get("/actuator/kay")).contains("tickets")
                .doesNotContain("__Plain");
    }

    @Test
    void aScheduleCallsAReference() {
        await().untilAsserted(() -> assertThat(get("/entries/landlord")).contains("rent"));
    }

    @Test
    void aTransactionOfAHandlerOrAControllerIsAllOrNothing() {
        assertThat(post("/accounts/a/100")).startsWith("200");
        assertThat(post("/freezes?numbers=a,nobody")).startsWith("404");
        assertThat(post("/transfers/1/a/b")).startsWith("200");
        assertThat(post("/freezes?numbers=b")).startsWith("200");
        assertThat(post("/transfers/2/a/b")).startsWith("422")
                .contains("Account b cannot book 30", "\"mayTakeEffect\":false");
        assertThat(get("/total?numbers=a")).isEqualTo("200 70");
        assertThat(get("/total?numbers=a,b")).isEqualTo("200 100");
    }

    @Test
    void theGuidesTestPassesInItsSlice() throws Exception {
        ClassLoader before = ClassUtils.overrideThreadContextClassLoader(classes);
        Class<?> type = classes.loadClass("com.example.PaymentsTest");
        TestContext test = new TestContextManager(type).getTestContext();
        try {
            ApplicationContext slice = test.getApplicationContext();
            ReflectionTestUtils.invokeMethod(BeanUtils.instantiateClass(type), "annPaysOnce",
                    slice.getBean(ActorTestKit.class), slice.getBean(classes.loadClass("com.example.Payments")));

            AtomicInteger runs = new AtomicInteger();
            slice.getBean(Transactions.class).run(runs::incrementAndGet);
            assertThat(runs).hasValue(2);
            slice.getBean(ActorTestKit.class).transactions().run(runs::incrementAndGet);
            assertThat(runs).hasValue(4);
        } finally {
            test.markApplicationContextDirty(null);
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Test
    void aMissingOrTakenKeyHasTheSameStatusInATransactionAsOutside() {
        assertThat(get("/clubs?club=chess&member=zoe")).startsWith("404").contains("No Member has the key");
        assertThat(post("/clubs?club=chess&member=zoe")).startsWith("200");
        assertThat(post("/clubs?club=chess&member=zoe")).startsWith("409").contains("This key is taken");
        assertThat(get("/clubs?club=chess&member=zoe")).isEqualTo("200 club@example.com");
    }

    @Test
    void aRequestWithoutItsKeyIsTheMistakeOfTheClient() {
        assertThat(get("/clubs?member=zoe")).startsWith("400").contains("name is missing");
    }

    @Test
    void theInspectorSaysWhoHasLockedAnInstance() {
        post("/accounts/locked/1");

        assertThat(get("/while-locked/locked")).contains("\"LOCKED\"", "a transaction that began at Account locked it");
        assertThat(get("/actuator/kay/types/Account/keys/locked/diagnosis")).contains("It is not stuck");
    }

    @Test
    void aTakenAddressFailsItsSignUpAndItsRowOfAnImport() {
        assertThat(post("/customers/ann/Ann@example.com")).startsWith("200");
        assertThat(post("/customers/bob/ann@EXAMPLE.com")).startsWith("409")
                .contains("This email is taken", "\"name\":\"email\"");
        assertThat(outcome(web.post()
                .uri("/customers")
                .body("login,email\nc,c@example.com\nd,C@example.com\ne,ann@example.com\n")))
                .isEqualTo("200 1 born, 2 failed");
        assertThat(get("/customers/ANN@example.com")).isEqualTo("200 ann");
    }
}
