package com.example.correction;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Year;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.web.client.RestClient;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.hidden.Hidden;
import io.kay.imports.correction.Correction;
import io.kay.spring.boot.actuate.repair.CorrectionBegins;

@Slow
@ExtendWith(OutputCaptureExtension.class)
@DirtiesContext
@SpringBootTest(classes = CorrectionTests.Application.class, webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
                "server.address=127.0.0.1", "kay.failures.policy=undo", "kay.ask.timeout=1m",
                "spring.security.user.name=olga", "spring.security.user.password=pw",
                "management.endpoints.web.exposure.include=kay", "management.endpoint.kay.access=unrestricted",
                "management.endpoint.kay.show-values=always",
                "management.endpoint.kay.corrections.enabled=true"})
class CorrectionTests {

    private static final String ADJUST = "Wallet/correct?handler=adjust&reason=a+bug&name=";

    @LocalServerPort private int port;
    @Autowired private Actors<Wallet> wallets;
    @Autowired private Actors<Coupon> coupons;
    @Autowired private Application application;

    @SpringBootApplication(exclude = DataSourceAutoConfiguration.class)
    static class Application {

        /** Runs once, when a correction has found its recipients and has not called them yet. */
        final Queue<Runnable> beforeTheCalls = new ConcurrentLinkedQueue<>();

        @EventListener(CorrectionBegins.class)
        void onCorrection() {
            Optional.ofNullable(beforeTheCalls.poll()).ifPresent(Runnable::run);
        }

        @Bean
        SecurityFilterChain security(HttpSecurity http) {
            return http.authorizeHttpRequests(all -> all.anyRequest().authenticated())
                    .httpBasic(Customizer.withDefaults())
                    .csrf(csrf -> csrf.disable())
                    .build();
        }

        @Bean
        @SuppressWarnings("deprecation") // a real one would take most of the time of each request
        PasswordEncoder passwords() {
            return org.springframework.security.crypto.password.NoOpPasswordEncoder.getInstance();
        }
    }

    public record Payment(BigDecimal amount, double rate, @Hidden long card) {}

    public static class Fee {
        public BigInteger points;
        @Hidden public long card;
    }

    @ActorType
    @SuppressWarnings("UnusedVariable")
    public static class Wallet {

        @Key private String customer;
        private long balance;
        @Hidden private String pin = "";

        @Correction
        public void adjust(long cents, @RequestId(keep = "30d") String request,
                @MaxLength(40) Optional<String> note) {
            balance += cents;
            if (balance < 0) {
                throw new RefusedException("Too little");
            }
        }

        @Correction
        public void reset(@RequestId String request, @Hidden String secret) {
            pin = secret;
        }

        @Correction
        public void refund(@RequestId String request, Payment payment, List<Payment> earlier) {
            throw new IllegalStateException("A bug");
        }

        @Correction
        public void charge(@RequestId String request, @Nullable Long cents, Year year, Fee fee) {
            balance -= cents == null ? 1 : cents;
        }

        public Fate close() {
            return Fate.DIE;
        }

        public long deposit(long cents) {
            balance += cents;
            return balance;
        }
    }

    @ActorType
    public static class Coupon {

        @Spawn
        public void issue() {}

        @Correction
        public Fate revoke(@RequestId String request) {
            return Fate.DIE;
        }
    }

    private String post(String route, String file) {
        return RestClient.builder()
                .requestFactory(new JdkClientHttpRequestFactory()) // the default client gives up after ten seconds
                .build()
                .post()
                .uri(URI.create("http://127.0.0.1:" + port + "/actuator/kay/types/" + route))
                .headers(headers -> headers.setBasicAuth("olga", "pw"))
                .contentType(MediaType.valueOf("text/csv"))
                .body(file.getBytes(StandardCharsets.UTF_8))
                .exchange((_, response) -> response.getStatusCode().value() + " "
                        + response.bodyTo(String.class).replace("\"", ""));
    }

    /** Returns the route of the real run after a dry run. */
    private String checked(String route, String file) {
        return route + "&seen=" + post(route + "&dryRun=true", file).replaceFirst(".*seen:([^}]+)}.*", "$1");
    }

    private List<Long> deposit(long cents, String... customers) {
        return Stream.of(customers).map(customer -> wallets.of(customer).deposit(cents)).toList();
    }

    @Test
    @Promise(page = "docs/history.md", value = "A correction changes each instance once")
    void aFileChangesEachInstanceOnce(CapturedOutput log) {
        deposit(100, "ann", "bob", "cy");
        String file = "\uFEFFCents;Customer;Remark\r\n-30;ann;\r\n\r\n5;bob;x\r\n-500;cy;\r\n";

        assertThat(post(ADJUST + "one&dryRun=true", file)).contains("200 {outcome:CHECKED,recipients:3",
                "unusedColumns:[Remark]");
        assertThat(deposit(0, "ann", "bob")).containsOnly(100L);
        assertThat(post(ADJUST + "one", file)).contains("422", "done:2,failed:1,unknown:0", "line:5", "Too little",
                "applied:2,repeated:0,refused:1,sums:{cents:-25}");
        assertThat(post(ADJUST + "one", file)).contains("422", "done:2,failed:1,unknown:0", "line:5", "Too little",
                "applied:0,repeated:2,refused:1,sums:{}");
        assertThat(post(ADJUST + "one", "customer,cents\nann,1")).contains("failed:1", "used with other values");
        assertThat(deposit(0, "ann", "bob", "cy")).containsExactly(70L, 105L, 100L);
        assertThat(log).contains("\"olga\" calls Wallet.adjust on 3 instances, as correction:one. The reason: a bug");
    }

    @Test
    void theValuesOfAFormGoToOneInstanceASearchOrAColumn() {
        deposit(9000, "dee", "eve");

        assertThat(post(ADJUST + "a&value=cents=1&key=dee", "")).startsWith("200");
        String search = checked(ADJUST + "b&value=cents=10&where=balance%3E8000", "");
        assertThat(post(search + "&atMost=1", "")).contains("400", "more than 1 instances");
        assertThat(post(search, "")).contains("done:2");
        assertThat(post(ADJUST + "c&value=cents=100&rename=who=customer", "who\neve\n")).contains("done:1");
        assertThat(deposit(0, "dee", "eve")).containsExactly(9011L, 9110L);
    }

    @Test
    @Promise(page = "docs/corrections.md#check-it", value = "A correction changes only the instances of its check")
    void aSearchChangesOnlyTheInstancesOfItsCheck() {
        deposit(4711, "ned", "ola");
        deposit(1, "pia");
        String search = ADJUST + "moving&value=cents=5&where=balance%3D4711";
        String stale = checked(search, "");
        deposit(-4710, "ned");
        deposit(4710, "pia");

        assertThat(post(stale, "")).startsWith("409").contains("Nothing is changed", "Check again");
        assertThat(post(search + "&atMost=2", "")).startsWith("400").contains("dryRun=true", "seen=");
        assertThat(deposit(0, "ned", "ola", "pia")).containsExactly(1L, 4711L, 4711L);
        assertThat(post(checked(search, ""), "")).contains("applied:2");
        assertThat(deposit(0, "ned", "ola", "pia")).containsExactly(1L, 4716L, 4716L);
    }

    @Test
    @Promise(page = "docs/corrections.md#check-it",
            value = "A correction changes no instance that appears after its check")
    void aRunReachesNoInstanceThatAppearsAfterItsPlan() {
        deposit(4242, "tom", "val");
        application.beforeTheCalls.add(() -> {
            wallets.of("val").close();
            deposit(4242, "val", "wim");
        });
        assertThat(post(checked(ADJUST + "plan&value=cents=5&where=balance%3D4242", ""), "")).contains("applied:1",
                "failed:1");
        assertThat(deposit(0, "tom", "val", "wim")).containsExactly(4247L, 4242L, 4242L);

        application.beforeTheCalls.add(() -> wallets.of("wim").close());
        assertThat(post(checked(ADJUST + "plan&value=cents=5&key=wim", ""), "")).contains("applied:0", "failed:1");
        assertThat(wallets.find("wim").join()).isEmpty();
    }

    @Test
    void aKeyKeepsItsBlanks() {
        deposit(1, "xia", " xia", " ");

        assertThat(List.of(post(ADJUST + "blank&value=cents=5&key=%20xia", ""),
                post(ADJUST + "blank&value=cents=7&key=%20", ""))).allMatch(answer -> answer.contains("applied:1"));
        assertThat(deposit(0, "xia", " xia", " ")).containsExactly(1L, 6L, 8L);
    }

    @Test
    void aRowThatTheCheckHasLeftOutIsNotCalledOnceItsInstanceLives() {
        deposit(1, "quin", "rex");
        String file = "customer\nquin\nrex\nsue\n";
        String stale = checked(ADJUST + "late&value=cents=5&skipBadRows=true", file);
        wallets.of("rex").close();
        deposit(1, "sue");

        assertThat(post(stale, file)).startsWith("409");
        assertThat(deposit(0, "quin", "sue")).containsOnly(1L);
    }

    @Test
    void aValueInBothTheFormAndTheFileIsAnError() {
        deposit(1, "hal");
        String both = ADJUST + "both&value=cents=500";

        assertThat(List.of(post(both, "customer, CENTS\nhal,7"), post(both, "{\"customer\":\"hal\",\"cents\":7}"),
                post(both + "&skipBadRows=true", "customer,cents\nhal,7"),
                post(both + "&rename=owed=cents", "customer,owed\nhal,7"),
                post(both + "&value=note=a", "customer,note\nhal,b")))
                .allSatisfy(answer -> assertThat(answer).contains("REJECTED", "in both the form and the file"));
        assertThat(post(both + "&ignore=cents", "customer,cents,request\nhal,7,x")).contains("applied:1");
        assertThat(deposit(0, "hal")).containsExactly(501L);
    }

    @Test
    void theCheckSumsUpAllNewCallsAndShowsTheFirst() {
        String[] customers = IntStream.range(0, 200).mapToObj(i -> "c" + i).toArray(String[]::new);
        deposit(1, customers);
        post(ADJUST + "sum&value=cents=1&key=c0", "");

        assertThat(post(ADJUST + "sum&dryRun=true&value=cents=9000000000000000001",
                "customer\n" + String.join("\n", customers)))
                .contains("known:1,sample:[{line:3,recipient:c1,values:{cents:9000000000000000001}}", "recipient:c5",
                        "sums:{cents:1791000000000000000199}")
                .doesNotContain("recipient:c6");
    }

    @Test
    void numbersInRecordsAreSummedUnlessTheyAreHidden() {
        deposit(1, "ida", "jo");
        String refund = "Wallet/correct?handler=refund&name=n&reason=r";
        String file = """
                customer,payment.amount,payment.rate,payment.card,earlier
                ida,19.90,0.1,4711,"[{""amount"":1,""rate"":1,""card"":4711}]"
                jo,0.10,0.2,4711,[]""";

        assertThat(post(refund + "&dryRun=true", file)).doesNotContain("4711")
                .contains("payment.card:******", "sums:{payment.amount:20.00,payment.rate:0.3}");
        assertThat(post(refund, file)).contains("failed:2,unknown:0,applied:0,repeated:0,refused:0");
    }

    @Test
    void anAbsentValueIsInNoSampleAndNoSum() {
        deposit(10, "lea", "max");
        String charge = "Wallet/correct?handler=charge&reason=r&name=";
        String file = "customer,cents,year,fee.points,fee.card\nlea,,,,\nmax,5,2030,7,4711\n";

        assertThat(post(charge + "f&dryRun=true", file)).contains("recipient:lea,values:{}",
                "values:{cents:5,year:2030,fee.points:7,fee.card:******}", "sums:{cents:5,fee.points:7}");
        assertThat(post(charge + "f", file)).contains("applied:2");
        assertThat(post(charge + "g&key=max&value=cents=", "")).contains("applied:1");
        assertThat(deposit(0, "lea", "max")).containsExactly(9L, 4L);
    }

    @Test
    void aSuccessorWithTheSameKeyCountsAsRepeated() {
        deposit(1, "kim");
        post(ADJUST + "heir&value=cents=5&key=kim", "");
        wallets.of("kim").close();
        deposit(1, "kim");

        assertThat(post(ADJUST + "heir&value=cents=5&key=kim", "")).contains("applied:0,repeated:1");
        assertThat(deposit(0, "kim")).containsExactly(1L);
    }

    @Test
    void aFileWithProblemsChangesNothing() {
        deposit(1, "fay", "gus");
        String file = "customer,cents\nfay,1\nnobody,1\nfay,1\ngus,much\n";

        assertThat(post(ADJUST + "d", file)).contains("REJECTED", "problemCount:3", "names no living Wallet",
                "also in line 2", "much");
        assertThat(deposit(0, "fay")).containsExactly(1L);
        assertThat(post(ADJUST + "d&skipBadRows=true", file)).contains("recipients:1,done:1");
        assertThat(post(ADJUST + "e", "customer,cents\n" + "fay,1\n".repeat(100_001))).contains("400",
                "more than 100000");
        assertThat(deposit(0, "fay", "gus")).containsExactly(2L, 1L);
    }

    @Test
    void aTextBeyondItsBoundChangesNothing() {
        deposit(1, "uma");
        String file = "customer,cents,note\numa,1," + "x".repeat(40);

        assertThat(post(ADJUST + "bound", file + "x")).contains("REJECTED", "note", "problemCount:1");
        assertThat(post(ADJUST + "bound&dryRun=true", file)).contains("CHECKED");
        assertThat(deposit(0, "uma")).containsExactly(1L);
    }

    @Test
    void idsNameInstancesWithoutAKey() {
        Id<Coupon> coupon = coupons.create(Coupon::issue);
        String revoke = "Coupon/correct?handler=revoke&name=x&reason=y";

        assertThat(post(revoke, "id\n" + coupons.all())).contains("REJECTED");
        assertThat(post(revoke, "id\n" + coupon)).contains("done:1");
        assertThat(post(revoke + "&id=" + coupon, "")).contains("names no living Coupon");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            handler=deposit&name=n&reason=r&key=ann                          | 400 | with @Correction: [
            handler=adjust&name=n&key=ann                                    | 400 | reason is
            handler=adjust&name=n&reason=a%0Ab&key=ann                       | 400 | visible characters
            handler=adjust&name=n&reason=r&key=ann                           | 400 | cents has no value
            handler=adjust&name=n&reason=r&key=ann&value=cents=x             | 400 | detail:cents
            handler=adjust&name=n&reason=r&key=ann&value=request=x           | 400 | [cents, note]
            handler=adjust&name=n&reason=r&key=ann&where=balance%3E0         | 400 | leave one of them out
            handler=adjust&name=n&reason=r&value=cents=1&where=              | 422 | the file is empty
            handler=adjust&name=n&reason=r&value=cents=1&where=pin=%22x%22   | 403 | masked
            handler=adjust&name=n&reason=r&value=cents=1&key=ann&dryrun=true | 400 | dryRun
            handler=reset&name=n&reason=r&key=ann&value=secret=x             | 400 | secret is hidden
            """)
    void aWrongRequestIsExplained(String parameters, String status, String text) {
        assertThat(post("Wallet/correct?" + parameters, "")).startsWith(status).contains(text);
    }
}
