package com.example.incident;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import com.example.bank.Account;
import com.example.bank.Bank;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.support.TransactionTemplate;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.events.changes.Changed;
import io.kay.events.history.Change;
import io.kay.events.history.History;
import io.kay.events.lane.Lanes;
import io.kay.events.runtime.EventsRuntime;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.actuate.repair.CorrectionBegins;
import io.kay.spring.boot.actuate.repair.Timelines;

/** The history on PostgreSQL, in tables that the release Elm has left. */
@Slow
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Promise(page = "docs/history.md",
        value = "The history gives what is owed and has no hidden argument, and an erasure is final")
class IncidentTests {

    private static final ConditionFactory EVENTUALLY = await().atMost(Duration.ofMinutes(1));

    private final PostgreSQLContainer database =
            new PostgreSQLContainer("postgres:17").withInitScript("stored/history-elm.sql");
    private ConfigurableApplicationContext context;
    private Actors<Purse> purses;
    private History history;
    private JdbcTemplate sql;

    @SpringBootApplication(
            excludeName = "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration")
    static class Shop {}

    @BeforeAll
    void start(@TempDir Path folder) {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "Needs Docker");
        database.setPortBindings(List.of("127.0.0.1::5432"));
        database.start();
        context = run(Shop.class, "test", folder);
        purses = context.getBean(ActorSystem.class).actors(Purse.class);
        history = context.getBean(History.class);
        sql = context.getBean(JdbcTemplate.class);
    }

    @AfterAll
    void stop() {
        if (context != null) {
            context.close();
        }
        database.stop();
    }

    private ConfigurableApplicationContext run(Class<?> application, String user, Path folder) {
        return new SpringApplicationBuilder(application).bannerMode(Banner.Mode.OFF)
                .web(WebApplicationType.NONE)
                .run("--kay.storage=file:" + folder, "--kay.ask.timeout=1m", "--spring.application.version=1.4.0",
                        "--spring.data.jpa.repositories.enabled=false",
                        "--spring.datasource.url=" + database.getJdbcUrl(), "--spring.datasource.username=" + user,
                        "--spring.datasource.password=test");
    }

    private static String resource(String path) throws IOException {
        return new ClassPathResource(path).getContentAsString(UTF_8);
    }

    private static void awaitWritten(ConfigurableApplicationContext application) {
        EVENTUALLY.until(() -> application.getBean(Lanes.class).backlogs().getFirst().waiting() == 0);
    }

    private List<History.Call> calls(String owner) {
        return history.calls(Long.MAX_VALUE, Purse.class, owner, 99);
    }

    private History.Call newest(String owner, String message) {
        return EVENTUALLY
                .until(() -> calls(owner), all -> !all.isEmpty() && all.getFirst().change().message().equals(message))
                .getFirst();
    }

    /** As a lane does, with a change from another pod. */
    private void deliver(Object change) {
        ReflectionTestUtils.invokeMethod(context.getBean("kayHistoryWriter"), "write", List.of(change));
    }

    private static Changed death(String owner, Instant time) {
        return new Changed("Purse", owner, Id.none().toString(), time, Change.Kind.DIED, "Close", "", "", "{}", "", "");
    }

    @Test
    void theQueryOfTheGuideGivesWhatIsOwed() throws IOException {
        purses.of("owed-a").deposit("1", 159);
        purses.of("owed-a").deposit("1", 159);
        purses.of("owed-a").deposit("2", 203);
        purses.of("owed-b").deposit("1", 7);
        purses.of("owed-c").deposit("1", 300);
        assertThat(purses.of("owed-b").read()).isZero();
        awaitWritten(context);

        String guide = Files.readString(Path.of("../../docs/history.md")).replace("'Wallet'", "'Purse'");
        String query = guide.substring(guide.indexOf("select instance"), guide.indexOf(") to stdout"));
        assertThat(sql.query(query, (row, _) -> row.getString("customer") + "," + row.getString("cents")))
                .filteredOn(line -> line.startsWith("owed"))
                .containsExactly("owed-a,62", "owed-b,7");
        Timelines.Entry shown = context.getBean(Timelines.class)
                .read(Purse.class, "owed-b", Long.MAX_VALUE, 1, (key, value) -> key + "=" + value)
                .getFirst();
        assertThat(shown.version()).isEqualTo("1.4.0");
        assertThat(shown.arguments()).containsExactly(new Timelines.Argument("cents", "Deposit.cents=7"));
    }

    @Test
    void callerAndCalleeHaveTheArgumentsThatTheyGot() {
        purses.of("ann").give("gift", "bob", new long[] {9, 5});

        assertThat(newest("ann", "Give").arguments()).isEqualTo(Map.of("to", "bob", "amounts", List.of(9L, 5L)));
        assertThat(newest("bob", "Deposit").arguments()).isEqualTo(Map.of("cents", 5L));
        assertThat(calls("ann")).hasSize(2);
    }

    @Test
    void hiddenAndErasingArgumentsAreLeftOut() {
        purses.of("cy").secure("1", "2", Map.of("own", List.of(new Purse.Card("debit", "3"))), Optional.empty());
        assertThat(newest("cy", "Secure").arguments())
                .hasToString("{cards={own=[{label=debit, number=******}]}, hint=null}");

        purses.of("cy").forget("555");
        assertThat(newest("cy", "Forget").arguments()).isNull();
    }

    @Test
    void largeArgumentsFailNoHandler() {
        purses.of("dee").write("\"".repeat(14_000), "\"".repeat(4_900));

        assertThat(newest("dee", "Write").arguments())
                .isEqualTo(Map.of("text", Map.of(), "remark", "\"".repeat(4_900)));
    }

    @Test
    void aDeathByAnAlarmHasTheLastState() {
        purses.of("eve").deposit("1", 200);
        purses.of("eve").write("x".repeat(20_000), "");
        purses.of("eve").endSoon();

        assertThat(newest("eve", "alarm end").change().fields()).isEqualTo(
                Map.of("owner", new Change.Difference("eve", "eve", null), "balance",
                        new Change.Difference(200L, 0L, null), "note",
                        new Change.Difference(null, "x".repeat(20_000), null)));
    }

    @Test
    void aBirthHasItsArgumentsAndAnExpiryTheLastState() {
        var _ = context.getBean(ActorSystem.class).actors(Purse.Voucher.class).create(voucher -> voucher.issue(3));

        EVENTUALLY.untilAsserted(() -> assertThat(sql.queryForList("""
                select concat_ws(' ', kind, arguments, changes #>> '{cents,after}')
                from kay_history where actor_type like '%Voucher' order by seq""", String.class))
                .containsExactly("BORN {\"euros\": 3} 300", "DIED 300"));
    }

    @Test
    void anErasureIsFinalWhileTheListenerFails() {
        purses.of("gus").close();
        newest("gus", "Close");
        sql.execute("alter table kay_history add constraint stop check (false) not valid");
        purses.of("fay").close();
        purses.of("gus").write("his phone", "");
        history.erase(Purse.class, "fay");
        history.erase(Purse.class, purses.find("gus").join().orElseThrow());
        purses.of("fay").deposit("anew", 100);
        sql.execute("alter table kay_history drop constraint stop");
        awaitWritten(context);

        assertThat(calls("fay")).extracting(call -> call.change().message()).containsExactly("Deposit", "Open");
        assertThat(calls("gus")).isEmpty();
        purses.of("gus").close();
        assertThat(newest("gus", "Close").change().kind()).isEqualTo(Change.Kind.DIED);
    }

    @Test
    void anErasureWaitsForAWriterThatHasMissedIt() {
        CompletableFuture<Integer> erased = context.getBean(TransactionTemplate.class).execute(_ -> {
            deliver(death("hal", Instant.now()));
            var erasing = CompletableFuture.supplyAsync(() -> history.erase(Purse.class, "hal"));
            EVENTUALLY.until(
                    () -> erasing.isDone() || !sql.queryForList("select 1 from pg_locks where not granted").isEmpty());
            return erasing;
        });

        assertThat(erased.join()).isOne();
    }

    @Test
    void anErasureRefusesATransactionThatWouldMissTheNewestRows() {
        TransactionTemplate own =
                new TransactionTemplate(context.getBean(TransactionTemplate.class).getTransactionManager());
        deliver(death("ike", Instant.now()));

        for (String isolation : List.of("repeatable read", "serializable")) {
            own.executeWithoutResult(_ -> {
                sql.execute("set transaction isolation level " + isolation);
                assertThatThrownBy(() -> history.erase(Purse.class, "ike")).isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("READ_COMMITTED");
            });
        }

        assertThat(own.<Integer>execute(_ -> history.erase(Purse.class, "ike"))).isOne();
    }

    @Test
    void aClockThatIsAheadBringsNoErasedDeathBack() {
        history.erase(Purse.class, "ida");
        deliver(death("ida", Instant.now().plusSeconds(1)));

        assertThat(calls("ida")).isEmpty();
    }

    @Test
    void onlyTheCallsOfACorrectionNameItsOperator() {
        purses.of("kim").write("x", "");
        context.publishEvent(new CorrectionBegins("correction:2", "olga", "why").calling("Purse", "Deposit",
                List.of(new KeyAddress<>(Purse.class, "jo"), purses.find("kim").join().orElseThrow(),
                        new KeyAddress<>(Purse.class, "lee"))));
        purses.of("jo").deposit("correction:2", 100);
        purses.of("kim").deposit("correction:2", 100);
        purses.of("lee").give("correction:2", "max", new long[] {100});

        assertThat(newest("jo", "Deposit").change().operators()).containsExactly(new Change.Operator("olga", "why"));
        assertThat(newest("kim", "Deposit").change().operators()).hasSize(1);
        assertThat(newest("lee", "Give").change().operators()).isEmpty();
        assertThat(newest("max", "Deposit").change().operators()).isEmpty();
    }

    @Test
    void whatElmHasStoredOpensAndElmGoesOnWriting() throws IOException {
        String elm = resource("stored/history-elm.sql");
        sql.execute(elm.substring(elm.indexOf("insert")));
        deliver(context.getBean(EventsRuntime.class)
                .json()
                .read(Changed.class.getName(), resource("stored/change-elm.json")));

        assertThat(calls("elm")).allMatch(call -> call.version() == null && call.arguments() == null)
                .extracting(call -> call.change().fields().get("balance").after())
                .containsExactly(9L, 7L, 7L);
        assertThat(calls("elm").getLast().change().operators())
                .containsExactly(new Change.Operator("olga", "goodwill"));
    }

    @Test
    void theScriptsCanBeRepeatedAndGiveEachTableAKey() throws IOException {
        awaitWritten(context);
        sql.execute(resource("io/kay/events/history-1.sql") + resource("io/kay/events/history-2.sql"));

        assertThat(sql.queryForList("""
                select exists (select 1 from pg_index where indrelid = tablename::text::regclass and indisprimary)
                from pg_tables where schemaname = 'public'""", Boolean.class)).containsOnly(true);
    }

    @Test
    void aUserWhoMayNotAlterTablesIsRefusedUntilTheScriptIsRun(@TempDir Path folder) throws IOException {
        String inSchema = "set local search_path = clerk;";
        String grant = "grant select, insert, update, delete on all tables in schema clerk to clerk";
        sql.execute("create user clerk password 'test'; create schema clerk; grant all on schema clerk to clerk;"
                + "alter user clerk set search_path = clerk;" + inSchema + resource("stored/history-elm.sql") + grant);
        assertThatThrownBy(() -> run(Bank.class, "clerk", folder.resolve("refused")))
                .hasStackTraceContaining("can neither use nor create version 2");

        sql.execute(inSchema + resource("io/kay/events/history-2.sql") + grant);
        try (ConfigurableApplicationContext bank = run(Bank.class, "clerk", folder.resolve("bank"))) {
            History own = bank.getBean(History.class);
            bank.getBean(ActorSystem.class).actors(Account.class).of("ann").write("x");
            awaitWritten(bank);
            assertThat(own.calls(Long.MAX_VALUE, Account.class, "ann", 9)).hasSize(2)
                    .allMatch(call -> "1.4.0".equals(call.version()) && call.arguments() == null);
        }
    }
}
