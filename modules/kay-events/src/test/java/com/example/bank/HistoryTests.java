package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import brave.Tracing;
import brave.handler.SpanHandler;
import com.example.loans.Ledger;
import com.example.loans.Loan;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import io.kay.Actor;
import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Fate;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.events.history.Change;
import io.kay.events.history.History;
import io.kay.events.history.KeepHistory;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.inspect.Inspector;
import io.kay.query.Query;
import io.kay.spring.boot.actuate.repair.CorrectionBegins;
import io.kay.transaction.Transactions;

@Slow
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HistoryTests {

    private Path data;
    @AutoClose private ConfigurableApplicationContext context;
    private Actors<Account> accounts;
    private History history;

    public record Place(String hall, String row, DayOfWeek day, int number) {}

    @ActorType
    @KeepHistory("1d")
    public abstract static class Seat implements Actor<Seat> {

        public record Build(@Key Place place) implements KeyedSpawning<Seat> {}

        public record Raise(BigDecimal by) implements Message<Seat> {}

        @Key
        abstract Place place();

        abstract BigDecimal price();

        abstract void price(BigDecimal value);

        abstract int raises();

        abstract void raises(int value);

        @Spawn
        void build(Build build) {}

        @Receive
        Fate raise(Raise raise) {
            price(price().add(raise.by()));
            raises(raises() + 1);
            if (place().number() == 13) {
                throw new RefusedException("Unlucky");
            }
            return place().number() == 7 ? Fate.DIE : Fate.LIVE;
        }
    }

    static class Traces {

        @Bean
        Tracing tracing() {
            return Tracing.newBuilder().addSpanHandler(new SpanHandler() {}).build();
        }

        @Bean
        Tracer tracer(Tracing tracing) {
            return new BraveTracer(tracing.tracer(), new BraveCurrentTraceContext(tracing.currentTraceContext()));
        }

        @Bean
        BravePropagator propagator(Tracing tracing) {
            return new BravePropagator(tracing);
        }

        @Bean
        ObservationRegistry observations(Tracer tracer, BravePropagator propagator) {
            ObservationRegistry registry = ObservationRegistry.create();
            registry.observationConfig()
                    .observationHandler(new ObservationHandler.FirstMatchingCompositeObservationHandler(
                            new PropagatingReceiverTracingObservationHandler<>(tracer, propagator),
                            new DefaultTracingObservationHandler(tracer)));
            return registry;
        }
    }

    @EnableScheduling
    static class Jobs {

        @Bean
        ApplicationRunner seed(Actors<Account> accounts) {
            return _ -> accounts.of("seed").write("seeded");
        }
    }

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        data = folder;
        // So these tests also show that H2 upgrades the tables of Elm.
        new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:mem:history;DB_CLOSE_DELAY=-1", "sa", ""))
                .execute(new ClassPathResource("stored/history-elm.sql").getContentAsString(StandardCharsets.UTF_8)
                        .replace("jsonb", "varchar(65536)"));
        context = application().sources(Traces.class).run("--kay.tracing.enabled=true");
        accounts = context.getBean(ActorSystem.class).actors(Account.class);
        history = context.getBean(History.class);
    }

    private SpringApplicationBuilder application() {
        return Bank.builder()
                .properties("kay.packages=com.example.bank,com.example.loans")
                .properties("kay.snapshot.directory=" + data,
                        "spring.datasource.url=jdbc:h2:mem:history;DB_CLOSE_DELAY=-1", "kay.ask.timeout=1m");
    }

    private List<Change> awaitNewest(Object account, String message) {
        return await().until(() -> history.of(Account.class, account, 100),
                found -> !found.isEmpty() && found.getFirst().message().equals(message));
    }

    @Test
    @Promise(page = "docs/history.md", value = "The history has each change once")
    void eachChangeIsRecordedOnceAndNothingElse() {
        Account ann = accounts.of("ann");
        ann.transfer("rent", "bob", 300);
        ann.transfer("rent", "bob", 300);
        assertThatThrownBy(() -> ann.transfer("car", "bob", 5000)).isInstanceOf(RefusedException.class);
        ann.write("");
        ann.forward("bob", "cy", 7);
        ann.chargeIn(Duration.ZERO);

        List<Change> changes = awaitNewest("ann", "alarm fee");
        assertThat(changes).extracting(Change::message).containsExactly("alarm fee", "Forward", "Transfer", "Open");
        assertThat(changes.get(2).requestId()).isEqualTo("rent");
        assertThat(changes.get(2).fields())
                .isEqualTo(Map.of("balance", new Change.Difference(1000L, 700L, null), "recent",
                        new Change.Difference(List.of(), List.of(-300L), 0), "partners",
                        new Change.Difference(Map.of(), Map.of("bob", -300L), null)));
        assertThat(awaitNewest("bob", "Remit")).extracting(Change::message)
                .containsExactly("Remit", "Book", "Book", "Open");
        awaitNewest("cy", "Book");
        List.of("ann", "bob", "cy")
                .forEach(name -> assertThat(Bank.replay(history, name)).isEqualTo(accounts.of(name).state()));
    }

    /** The calls of a loan that has been closed, the oldest first. */
    private List<History.Call> closed(String number, Consumer<Loan> calls) {
        calls.andThen(Loan::close).accept(context.getBean(ActorSystem.class).actors(Loan.class).of(number));
        return await().until(() -> history.calls(Long.MAX_VALUE, Loan.class, number, 100),
                found -> !found.isEmpty() && found.getFirst().change().kind() == Change.Kind.DIED).reversed();
    }

    private static String brief(History.Call call) {
        return call.change().fields().toString().replaceAll("Difference|before=|after=|, at=null", "");
    }

    @Test
    void aChangeOfOnlyThePresenceOrTheZoneIsRecorded() {
        List<History.Call> calls = closed("1", loan -> {
            loan.agree(0, Instant.EPOCH.atZone(ZoneOffset.UTC), new Loan.Guarantor());
            loan.agree(0, Instant.EPOCH.atZone(ZoneOffset.UTC), new Loan.Guarantor());
            loan.agree(0, Instant.EPOCH.atZone(ZoneId.of("GMT")), null);
            loan.agree(0, null, null);
        });

        assertThat(calls).map(HistoryTests::brief)
                .containsExactly("{number=[null, 1], paid=[null, {}], parts=[null, []], scans=[null, []]}",
                        "{due=[null, 1970-01-01T00:00Z], guarantor=[null, {}], rate=[null, 0]}",
                        "{due=[1970-01-01T00:00Z, 1970-01-01T00:00Z[GMT]], guarantor=[{}, null]}",
                        "{due=[1970-01-01T00:00Z[GMT], null]}",
                        "{number=[1, 1], paid=[{}, {}], parts=[[], []], rate=[0, null], scans=[[], []]}");
        assertThat(calls.get(1).arguments())
                .hasToString("{due=1970-01-01T00:00Z, guarantor={name=null, passport=******}, rate=0}");
    }

    @Test
    void ofCollectionsWithNullAndBytesOnlyTheChangedPartIsRecorded() {
        History.Call second = closed("2", loan -> {
            loan.file(Date.from(Instant.EPOCH), 2030);
            loan.file(Date.from(Instant.EPOCH), 2031);
        }).get(2);

        assertThat(brief(second)).isEqualTo(
                "{paid=[{}, {2031=null}], parts=[[2030], [2031], at=1], scans=[[], [{pixels=AQ==}, null], at=2]}");
        assertThat(second.arguments()).containsEntry("on", "1970-01-01T00:00:00Z");
    }

    @Test
    void ofLargeCollectionsOnlyTheChangedPartIsRecorded() {
        Ledger ledger = context.getBean(ActorSystem.class).actors(Ledger.class).of("large");
        ledger.book(0, 5000);
        ledger.book(5000, 5001);
        ledger.changeNothing();
        ledger.cancel(List.of(2200, 2000));
        ledger.cancel(List.of(4900, 0));

        List<History.Call> calls = await().until(() -> history.calls(Long.MAX_VALUE, Ledger.class, "large", 3),
                found -> found.size() == 3 && found.get(1).change().message().equals("Cancel")).reversed();

        assertThat(brief(calls.get(0))).isEqualTo("{entries=[[], [{cents=5000, payer=******}], at=5000],"
                + " open=[[], [5000], at=5000], sums=[{}, {day 5000=5000}]}");
        assertThat(calls.get(1).change().fields()).containsEntry("open",
                new Change.Difference(LongStream.rangeClosed(2000, 2200).boxed().toList(),
                        LongStream.range(2001, 2200).boxed().toList(), 2000));
        assertThat(brief(calls.get(1))).contains("{cents=2100, payer=******}").doesNotContain("Ann");
        assertThat(brief(calls.get(2)))
                .isEqualTo("{entries=[null, null], open=[null, null], sums=[{day 0=0, day 4902=4902}, {}]}");
    }

    @Test
    void aBroadcastIsRecordedForEachInstanceThatKeepsIt() {
        ActorSystem system = context.getBean(ActorSystem.class);
        List<Place> places = IntStream.range(0, 40)
                .mapToObj(i -> new Place(i < 20 ? "a b" : "a", i < 20 ? "c" : "b c", DayOfWeek.MONDAY, i % 20))
                .toList();
        places.forEach(place -> system.findOrSpawn(new Seat.Build(place)).join());
        system.send(system.all(Seat.class), new Seat.Raise(new BigDecimal("1.50")));

        await().untilAsserted(() -> assertThat(places).allSatisfy(place -> assertThat(history.of(Seat.class, place, 9))
                .hasSize(place.number() == 13 ? 1 : 2)
                .filteredOn(change -> change.kind() != Change.Kind.BORN)
                .allSatisfy(change -> {
                    assertThat(change.kind()).isEqualTo(place.number() == 7 ? Change.Kind.DIED : Change.Kind.CHANGED);
                    assertThat(change.fields())
                            .hasSize(place.number() == 7 ? 6 : 2) // a death also has the four parts of the key
                            .containsAllEntriesOf(Map.of("price",
                                    new Change.Difference(0L, new BigDecimal("1.50"), null),
                                    "raises", new Change.Difference(0L, 1L, null)));
                })));
    }

    @Test
    void aChangeHasItsTraceButNoHiddenValue() {
        String trace =
                Observation.createNotStarted("request", context.getBean(ObservationRegistry.class)).observe(() -> {
                    accounts.of("dee").secure(Bank.MARKER);
                    return context.getBean(Tracer.class).currentSpan().context().traceId();
                });

        Change change = awaitNewest("dee", "Secure").getFirst();
        assertThat(change.traceId()).hasSizeGreaterThan(15).isEqualTo(trace);
        assertThat(change.fields()).containsOnlyKeys("mail", "cards");
        assertThat(rows()).contains("debit").doesNotContain(Bank.MARKER);
    }

    @Test
    void theChangeOfACalleeHasTheTraceOfItsCaller() {
        String trace =
                Observation.createNotStarted("request", context.getBean(ObservationRegistry.class)).observe(() -> {
                    accounts.of("caller").transfer("fare", "callee", 5);
                    return context.getBean(Tracer.class).currentSpan().context().traceId();
                });

        assertThat(awaitNewest("callee", "Book").getFirst().traceId()).hasSizeGreaterThan(15).isEqualTo(trace);
    }

    private String rows() {
        return context.getBean(JdbcTemplate.class).queryForList("select * from kay_history").toString();
    }

    @Test
    void noKeyOrValueMakesAHandlerFail() {
        String name = "'\"\0\\".repeat(500);
        accounts.of(name + 1).write("\"".repeat(14_000));
        accounts.of(name + 2).write("\"".repeat(100_000));

        assertThat(awaitNewest(name + 1, "Write")).hasSize(2)
                .first()
                .extracting(change -> change.fields().get("note").after())
                .isEqualTo("\"".repeat(14_000));
        assertThat(awaitNewest(name + 2, "Write").getFirst().fields()).containsEntry("note",
                new Change.Difference(null, null, null));
    }

    @Test
    void anErasureLeavesNothingOfThePast() {
        accounts.of("eve").write("her phone");
        accounts.of("eve").forget(false);
        assertThat(awaitNewest("eve", "Forget")).extracting(Change::kind).containsExactly(Change.Kind.ERASED);
        assertThat(rows()).doesNotContain("her phone");

        accounts.of("eve").forget(true);
        await().untilAsserted(() -> assertThat(rows()).doesNotContain("eve"));
    }

    @Test
    void theHistoryOutlivesItsInstance() {
        accounts.of("fay").book("bank", 5);
        accounts.of("fay").close();
        Change death = awaitNewest("fay", "Close").getFirst();

        String route = "kay/types/Account/history?";
        assertThat(Bank.get(context, route + "key=fay")).contains("\"kind\":\"DIED\"", "\"before\":1000,\"after\":1005")
                .isEqualTo(Bank.get(context, route + "id=" + death.id()));
        assertThat(Bank.get(context, route + "key=fay&limit=1&before=" + death.number())).contains("Book")
                .doesNotContain("Close", "Open");
        assertThat(List.of("", "id=x", "key=fay&before=x", "key=fay&limit=0"))
                .allSatisfy(wrong -> assertThat(Bank.get(context, route + wrong)).startsWith("400"));
        assertThatThrownBy(() -> history.of(Account.class, 7, 1)).hasMessageContaining("its key as a String");
        assertThat(history.erase(Account.class, death.id())).isEqualTo(3);
        assertThat(history.of(Account.class, "fay", 1)).isEmpty();
    }

    @Test
    void aCorrectionNamesItsOperator() {
        context.publishEvent(new CorrectionBegins("correction:2", "olga", "why").calling("Account", "Transfer",
                List.of(new KeyAddress<>(Account.class, "ida"))));
        accounts.of("ida").transfer("correction:2", "jo", 1);

        assertThat(awaitNewest("ida", "Transfer").getFirst().operators())
                .containsExactly(new Change.Operator("olga", "why"));
    }

    @Test
    void changesExpire() {
        accounts.of("gus").write("old");
        awaitNewest("gus", "Write");
        context.getBean(JdbcTemplate.class)
                .update("update kay_history set changed_at = changed_at - interval '1' day * case kind when 'BORN' then 91 else 89 end where instance = 'gus'");
        SmartLifecycle expiry = context.getBean("kayHistoryExpiry", SmartLifecycle.class);
        expiry.stop();
        expiry.start();

        await().untilAsserted(() -> assertThat(history.of(Account.class, "gus", 9)).extracting(Change::message)
                .containsExactly("Write"));
    }

    @Test
    @Promise(page = "docs/tables.md", value = "A read-only start runs nothing")
    void aReadOnlyStartShowsAllAndRunsNothing(@TempDir Path folder) {
        String own = "--kay.snapshot.directory=" + folder;
        try (ConfigurableApplicationContext first =
                application().web(WebApplicationType.NONE).run(own, "--kay.name=other")) {
            ActorSystem system = first.getBean(ActorSystem.class);
            Actors<Account> all = system.actors(Account.class);
            all.of("hal").secure("x");
            await().until(() -> first.getBean(History.class).of(Account.class, "hal", 9).size() == 2);
            system.timer("interest")
                    .sendEvery(Duration.ofMillis(5), all.all(), all.message(account -> account.book("bank", 1)));
        }
        try (ConfigurableApplicationContext copy = application().sources(Jobs.class)
                .run(own, "--kay.name=other", "--kay.read-only=true",
                        "--management.endpoint.kay.access=unrestricted",
                        "--management.endpoint.kay.show-values=never")) {
            ActorSystem system = copy.getBean(ActorSystem.class);
            Actors<Account> all = system.actors(Account.class);

            assertThat(Query.from(all).where(Account__Fields.MAIL.is("hal@example.com")).count().join()).isOne();
            assertThatThrownBy(() -> all.of("hal").write("x")).hasMessageContaining("kay.read-only");
            assertThatThrownBy(() -> all.send("hal", account -> account.write("x")))
                    .hasMessageContaining("kay.read-only");
            assertThatThrownBy(
                    () -> system.sendAfter(Duration.ZERO, all.all(), all.message(account -> account.write("x"))))
                    .hasMessageContaining("kay.read-only");
            assertThatThrownBy(() -> copy.getBean(Transactions.class).run(() -> all.of("hal").write("x")))
                    .hasMessageContaining("kay.read-only");
            assertThatThrownBy(() -> copy.getBean(History.class).erase(Account.class, "hal"))
                    .hasMessageContaining("kay.read-only");
            assertThat(Bank.get(copy, "kay/types/Account/history?key=hal&limit=999")).contains("Secure", "******")
                    .doesNotContain("example.com");
            assertThat(Bank.get(copy, "kay/types/Account/keys/hal")).startsWith("200");
            assertThat(Bank.get(copy, "kay/access")).contains("\"write\":false");
            assertThat(Bank.get(copy, "health")).doesNotContain("DOWN", "DEGRADED");
            assertThat(copy.getBeansOfType(ScheduledTaskHolder.class)).isEmpty();
            assertThat(copy.getBean(Inspector.class).system().types()).allMatch(type -> type.counters().handled() == 0);
            assertThat(system.panics()).isEmpty();
        }
    }
}
