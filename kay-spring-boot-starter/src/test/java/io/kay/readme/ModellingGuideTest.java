package io.kay.readme;

import static io.kay.readme.GuideActors.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;

import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Window;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.annotation.EnableTransactionManagement;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.inspect.Inspector;
import io.kay.plain.Calls;

/** The application to which the guide to modelling links. Each test has its own sections and customers. */
@Slow
@Promise(page = "docs/modelling.md", value = "The application to which the guide links works as printed")
class ModellingGuideTest {

    private static final Path SOURCES = Path.of("src/test/resources/box-office");
    private static final String APPLICATION =
            """
                    package tickets;

                    import org.springframework.web.bind.annotation.*;

                    @org.springframework.boot.autoconfigure.SpringBootApplication
                    public class Application {

                        @org.springframework.beans.factory.annotation.Autowired java.util.Queue<String> refunds;

                        @io.kay.events.KayListener("refund")
                        void on(Order.Refund refund) {
                            refunds.add(refund.number());
                        }

                        @RestController
                        record Registration(io.kay.Actors<Customer> customers) {
                            record Form(String login, String email) {}

                            @PostMapping("/customers")
                            void register(@RequestBody Form form) { customers.of(form.login()).register(form.email()); }

                            @PutMapping("/customers/{login}/email")
                            void move(@PathVariable String login, @RequestBody String email) { customers.of(login).move(email); }
                        }
                    }
                    """;
    /** The only changes of its sources: time passes at once for two customers. */
    private static final Map<String, String> HASTE = Map.of(
            "Duration.ofMinutes(10)", "customer.equals(\"late\") ? Duration.ofMillis(1) : Duration.ofMinutes(10)",
            "Duration.ofDays(365)", "customer.equals(\"former\") ? Duration.ZERO : Duration.ofDays(365)");
    private static final int FREE = 0;
    private static final int HELD = 1;
    private static final int SOLD = 2;
    private static final Queue<String> refunds = new ConcurrentLinkedQueue<>();

    @TempDir static Path folder;
    @TempDir static Path data;

    private static URLClassLoader classes;
    private static ConfigurableApplicationContext context;
    private static HttpClient http;

    /** What the guide expects around it. */
    @EnableTransactionManagement
    static class Surroundings {

        @Bean
        DataSource dataSource() {
            return new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true).build();
        }

        @Bean
        JdbcClient database(DataSource source) {
            return JdbcClient.create(source);
        }

        @Bean
        JdbcTransactionManager transactions(DataSource source) {
            return new JdbcTransactionManager(source);
        }

        @Bean
        Queue<String> refunds() {
            return refunds;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        List<String> sources = new ArrayList<>();
        for (String name : List.of("Archive", "BoxOffice", "Customer", "Order", "Orders", "Section")) {
            sources.add(Files.readString(SOURCES.resolve(name + ".java")));
        }
        HASTE.forEach((slow, fast) -> sources.replaceAll(source -> source.replace(slow, fast)));
        sources.add(APPLICATION);
        Documentation.compile(sources, folder, "-parameters");
        classes = new URLClassLoader(new URL[] {folder.toUri().toURL()}, ModellingGuideTest.class.getClassLoader());
        Stream<String> properties =
                Stream.of("kay.storage=file:" + data, "spring.threads.virtual.enabled=true");
        String[] arguments = Stream
                .concat(properties, Stream.of("server.port=0", "server.shutdown=immediate", "kay.ask.timeout=1m"))
                .map(property -> "--" + property)
                .toArray(String[]::new);
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(classes);
        try {
            context = SpringApplication.run(new Class<?>[] {type("Application"), Surroundings.class}, arguments);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        context.getBean(JdbcClient.class).sql(Files.readString(SOURCES.resolve("schema.sql"))).update();
        http = HttpClient.newHttpClient();
    }

    @AfterAll
    static void stop() throws Exception {
        http.close();
        context.close();
        classes.close();
    }

    @Test
    void paidSeatsAreSoldAndEarnPointsOnceHoweverOftenCallsAreRepeated() throws Exception {
        Id<?> north = section("final/north");
        Id<?> south = section("final/south");
        assertThat(register("ada", "ada@example.com").statusCode()).isEqualTo(200);

        for (int i = 0; i < 2; i++) {
            assertThat(order("ada", "a", "final/north:0", "final/north:1", "final/south:2").join().body())
                    .contains("\"HELD\"");
        }
        assertThat(seats(north)).containsExactly(HELD, HELD, FREE, FREE);
        pay("a");
        pay("a");

        soon().until(() -> field("Customer", "ada", "points").equals(3));
        assertThat(summary("a"))
                .contains("Summary[number=a, state=SOLD, seats=[final/north/0, final/north/1, final/south/2]]");
        assertThat(seats(north)).containsExactly(SOLD, SOLD, FREE, FREE);
        assertThat(seats(south)).containsExactly(FREE, FREE, SOLD, FREE);
        pay("a");
        assertThat(field("Order", "a", "state")).hasToString("SOLD");
        assertThat(field("Customer", "ada", "points")).isEqualTo(3);
        assertThat(refunds).doesNotContain("a");
    }

    @Test
    void oneTakenSeatDeclinesAllAndIsNamed() throws Exception {
        Id<?> stalls = section("opera/stalls");
        Id<?> circle = section("opera/circle");
        assertThat(order("bob", "b1", "opera/circle:3").join().statusCode()).isEqualTo(200);

        HttpResponse<String> rival = order("cy", "b2", "opera/stalls:0", "opera/circle:2", "opera/circle:3").join();

        assertThat(rival.statusCode()).isEqualTo(409);
        assertThat(rival.body()).contains("opera/circle", "Seat 3 is not available");
        assertThat(seats(stalls)).containsOnly(FREE);
        assertThat(seats(circle)).containsExactly(FREE, FREE, FREE, HELD);
        assertThat(summary("b2")).isEmpty();
        assertThat(order("cy", "b3", "opera/stalls:4").join().statusCode()).as("no such seat").isEqualTo(409);
    }

    @Test
    void ofRivalsForOneSeatOnlyOneHoldsAnything() throws Exception {
        Id<?> front = section("gig/front");
        Id<?> back = section("gig/back");

        List<Integer> statuses = IntStream.range(0, 4)
                .mapToObj(i -> order("fan" + i, "r" + i, "gig/back:" + i, "gig/front:0"))
                .toList()
                .stream()
                .map(response -> response.join().statusCode())
                .toList();

        assertThat(statuses).containsExactlyInAnyOrder(200, 409, 409, 409);
        assertThat(seats(front)).containsExactly(HELD, FREE, FREE, FREE);
        assertThat(seats(back)).isEqualTo(statuses.stream().map(status -> status == 200 ? HELD : FREE).toList());
    }

    @Test
    void unpaidSeatsBecomeFreeAndALatePaymentIsRefunded() throws Exception {
        Id<?> pit = section("play/pit");
        assertThat(order("late", "l1", "play/pit:1").join().body()).contains("\"HELD\"");

        soon().untilAsserted(() -> assertThat(seats(pit)).containsOnly(FREE));
        assertThat(order("dee", "l2", "play/pit:1").join().statusCode()).isEqualTo(200);
        pay("l1");

        soon().until(() -> refunds.contains("l1"));
        assertThat(field("Order", "l1", "state")).hasToString("TOO_LATE");
        assertThat(seats(pit)).containsExactly(FREE, HELD, FREE, FREE);
    }

    @Test
    void anAddressIsTakenInAnyCaseUntilItsOwnerChangesIt() throws Exception {
        assertThat(register("eve", "Eve@Example.com").statusCode()).isEqualTo(200);

        assertThat(register("evelyn", "eve@example.COM").statusCode()).isEqualTo(409);
        assertThat(change("eve", "eve@example.org").statusCode()).isEqualTo(200);
        assertThat(register("evelyn", "eve@example.COM").statusCode()).isEqualTo(200);
        assertThat(change("evelyn", "EVE@example.org").statusCode()).isEqualTo(409);

        assertThat(field("Customer", "eve", "email")).isEqualTo("eve@example.org");
        assertThat(field("Customer", "evelyn", "email")).isEqualTo("eve@example.COM");
    }

    @Test
    void aCustomersOrdersAreListedOnceEachWhileNewOnesArrive() throws Exception {
        var _ = section("tour/floor", 23);
        List<String> numbers = IntStream.range(0, 21).mapToObj(i -> "t" + i).toList();
        for (int i = 0; i < numbers.size(); i++) {
            assertThat(order("tom", numbers.get(i), "tour/floor:" + i).join().statusCode()).isEqualTo(200);
        }
        assertThat(order("tim", "another's", "tour/floor:21").join().statusCode()).isEqualTo(200);

        Window<?> first = ordersOfTom(ScrollPosition.keyset());
        assertThat(order("tom", "newer", "tour/floor:22").join().statusCode()).isEqualTo(200);
        Window<?> second = ordersOfTom(first.positionAt(first.size() - 1));

        assertThat(first).hasSize(20);
        assertThat(Stream.concat(first.stream(), second.stream())).extracting("number").isEqualTo(numbers.reversed());
    }

    @Test
    void anOldOrderMovesToTheTableAndIsStillFound() throws Exception {
        var _ = section("past/box");
        JdbcClient database = context.getBean(JdbcClient.class);

        assertThat(order("former", "o", "past/box:0", "past/box:1").join().statusCode()).isEqualTo(200);

        soon().until(() -> database.sql("select customer from old_order").query(String.class).list(),
                List.of("former")::equals);
        assertThat(system().find(new KeyAddress<>(type("Order"), "o")).join()).isEmpty();
        assertThat(summary("o")).contains("Summary[number=o, state=UNPAID, seats=[past/box/0, past/box/1]]");
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(1));
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return classes.loadClass("tickets." + name);
    }

    private static ActorSystem system() {
        return context.getBean(ActorSystem.class);
    }

    private static Id<?> section(String name) throws ClassNotFoundException {
        return section(name, 4);
    }

    private static Id<?> section(String name, int seats) throws ClassNotFoundException {
        return system().findOrSpawn(Calls.birth(type("Section"), name, call("open", seats))).join();
    }

    private static Map<String, Object> state(Id<?> instance) {
        return context.getBean(Inspector.class).instance(instance).join().orElseThrow().state();
    }

    private static List<Object> seats(Id<?> section) {
        return List.copyOf((List<?>) state(section).get("seats"));
    }

    private static Object field(String type, String key, String field) throws ClassNotFoundException {
        return state(system().find(new KeyAddress<>(type(type), key)).join().orElseThrow()).get(field);
    }

    private static Optional<String> summary(String number) throws ClassNotFoundException {
        Optional<?> found = ReflectionTestUtils.invokeMethod(context.getBean(type("Archive")), "find", number);
        return found.map(Object::toString);
    }

    private static Window<?> ordersOfTom(ScrollPosition position) throws ReflectiveOperationException {
        return (Window<?>) type("Orders")
                .getMethod("findTop20ByCustomerOrderByPlacedDesc", String.class, ScrollPosition.class)
                .invoke(context.getBean(type("Orders")), "tom", position);
    }

    /** A seat is its section, a colon and its number. */
    private static CompletableFuture<HttpResponse<String>> order(String customer, String number, String... seats) {
        String json = Stream.of(seats)
                .map(seat -> "{\"section\": \"" + seat.replace(":", "\", \"number\": ") + "}")
                .collect(Collectors.joining(",", "[", "]"));
        return send(request("POST", "/customers/" + customer + "/orders", json).header("Idempotency-Key", number));
    }

    private static void pay(String number) {
        assertThat(send(request("POST", "/orders/" + number + "/payment", "")).join().statusCode()).isEqualTo(200);
    }

    private static HttpResponse<String> register(String login, String email) {
        return send(request("POST", "/customers", "{\"login\": \"%s\", \"email\": \"%s\"}".formatted(login, email)))
                .join();
    }

    private static HttpResponse<String> change(String login, String email) {
        return send(request("PUT", "/customers/" + login + "/email", email).setHeader("Content-Type", "text/plain"))
                .join();
    }

    private static HttpRequest.Builder request(String method, String path, String body) {
        int port = ((WebServerApplicationContext) context).getWebServer().getPort();
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
    }

    private static CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
