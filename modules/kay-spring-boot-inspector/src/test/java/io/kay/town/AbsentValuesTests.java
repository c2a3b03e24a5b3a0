package io.kay.town;

import static io.kay.town.Browser.card;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.LocalTime;
import java.time.Year;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import com.example.values.Visit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestClient;

import io.kay.Actors;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.actuate.repair.Timelines;

/** Null, times and classes in the endpoint and on the page. Visit 1 is booked, and visit 2 is not. */
@Slow
class AbsentValuesTests {

    private static final ZonedDateTime TIME = ZonedDateTime.parse("2024-07-01T09:30+02:00[Europe/Oslo]");
    private static final Set<Visit.Guest> GUESTS =
            Set.of(new Visit.Guest("Ann", "sesame", TIME.toOffsetDateTime(), Set.of(Year.of(2020)), new byte[] {1}));

    private static Town town;
    private static Actors<Visit> visits;

    /** The real history needs a database, and has its tests in kay-events. */
    static class Beans implements Timelines {

        @Bean
        SanitizingFunction secrets() {
            return SanitizingFunction.sanitizeValue().ifKeyEndsWith("secret");
        }

        @Override
        public boolean isKept(Class<?> type) {
            return true;
        }

        @Override
        public List<Entry> read(Class<?> type, Object instance, long before, int limit, Mask mask) {
            return List.of(new Entry(1, TIME.toInstant(), "1", "CHANGED", "Book", null, null,
                    List.of(new Difference("price", null, 30, null), new Difference("note", "soon", null, null)),
                    List.of(), null, List.of(new Argument("reason", null))));
        }
    }

    @BeforeAll
    static void start() {
        town = Town.start("kay.packages=com.example.values", Town.PANIC, "kay.panic.scope=instance",
                "spring.main.sources=" + Beans.class.getName());
        visits = town.system().actors(Visit.class);
        visits.of(1L).book(TIME, GUESTS, Locale.UK);
        visits.of(2L).cancel();
    }

    @AfterAll
    static void stop() {
        town.close();
    }

    private static String exactly(String route) {
        String body = RestClient.create()
                .get()
                .uri(town.url("/actuator/kay/" + route))
                .exchange((_, response) -> response.bodyTo(String.class));
        assertThat(body).doesNotContain("#present", "#rest", "sesame");
        return body;
    }

    private static String get(String route) {
        return exactly("types/Visit" + route).replace("\"", "");
    }

    @Test
    void instancesAndSearchesShowNullUnlessItIsMasked() {
        for (String route : List.of("/keys/", "/find?where=id=")) {
            assertThat(get(route + 2)).contains(
                    "{id:2,price:null,paid:null,note:null,secret:******,opens:null,starts:null,place:null,guests:");
            assertThat(get(route + 1)).contains("opens:09:30,starts:" + TIME + ",place:{city:null,rooms:[hall,attic]}");
        }
        assertThat(get("/keys/1")).contains("secret:******,came:2024-07-01T09:30+02:00,years:[2020]");
    }

    @Test
    void fieldsHaveTheNamesOfTheirClasses() {
        assertThat(get("")).contains("opens: LocalTime", "place.rooms: List", "{name:years,kind:BYTES,type:Set}",
                "{name:opens,kind:LONG,numeric:false,column:false,masked:false,type:LocalTime,nullable:true");
        assertThat(get("/conditions")).contains("type:ZonedDateTime,nullable:true");
    }

    @Test
    void figuresLeaveOutWhatIsAbsent() {
        assertThat(get("/statistics/price")).contains("count:1,notNumbers:0,min:30.0");
        assertThat(get("/top/price?order=lowest")).contains("price:30").doesNotContain("price:null");
        assertThat(get("/column/price")).contains("min:30.0");
        assertThat(get("/statistics/opens")).contains("is LocalTime, not a number", "are [id, price]");
        assertThat(get("/large")).contains("place.rooms");
    }

    @Test
    void exportsTellNullFromAnEmptyText() {
        String rows = "?where=id<3&order=id&fields=id,note,opens,starts,place";

        assertThat(exactly("types/Visit/export.csv" + rows)).contains(
                "kay:id,id,note,opens,starts,place.city,place.rooms\r\n",
                ",1,\"\",\"09:30\",\"" + TIME + "\",,\"[\"\"hall\"\",\"\"attic\"\"]\"\r\n", ",2,,,,,\r\n");
        assertThat(get("/export.jsonl" + rows)).contains("starts:" + TIME, "id:2,note:null,opens:null");
    }

    @Test
    void aPanicAndTheMessageBehindItShowTheirValues() {
        visits.of(4L).cancel();
        visits.send(4L, visit -> visit.fail(null, Year.of(2021)));
        await().until(() -> !town.system().panics().isEmpty());
        visits.send(4L, visit -> visit.book(TIME, GUESTS, Locale.UK));
        visits.send(4L, visit -> visit.fail(null, Year.of(2022)));

        assertThat(exactly("panics/" + town.system().panics().getFirst().number()))
                .contains("reason=null", "\"note\":null", "\"note\":\"late\"");
        await().untilAsserted(() -> assertThat(get("/keys/4/diagnosis"))
                .contains("time:" + TIME, "language:en-GB", "reason:null"));
    }

    @Test
    void thePageShowsThem() throws IOException {
        visits.of(3L).cancel();
        try (Browser browser = new Browser()) {
            browser.open(town.page("types/Visit?key=3&rows=all&colour=paid"));
            browser.sees(card("Instances"), "09:30 2024-07-01 09:30+02:00 [Europe/Oslo] null", "hall", "2 null null");
            browser.sees(card("Distribution"), "false 1", "true 0", "null");
            browser.sees(card("History"), "reason null", "price null → 30", "note soon → null");
            browser.sees(card("Instance"), "price null", "place.rooms null");

            visits.of(3L).book(TIME, GUESTS, Locale.UK);
            browser.sees(card("Instance"), "price 30", "attic", "Ann ****** 2024-07-01 09:30+02:00");
            visits.of(3L).cancel();
            browser.sees(card("Instance"), "price null", "place.rooms null");
            browser.sees(card("Messages"), "price null → 30", "price 30 → null");
            assertThat(browser.text(".log li")).contains("Cancel").doesNotContain("guests");
            browser.assertAccessible("values");
            assertThat(browser.errors()).isEmpty();
        }
    }
}
