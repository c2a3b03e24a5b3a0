package io.kay.town;

import static io.kay.town.Browser.card;
import static io.kay.town.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.UrlResource;

import io.kay.fixtures.Slow;
import io.kay.orders.Order;
import io.kay.query.Query;

/** 1,500 customers with one order each, from 22.42 to 37.41, and one more whose two orders are extreme. */
@Slow
class FiguresTests extends InBrowser {

    private static final BigDecimal OUTLIER = new BigDecimal("12345678901234567.89");

    private static Town town;

    @BeforeAll
    static void start() {
        town = Town.start("kay.packages=io.kay.town,io.kay.orders");
        for (int i = 0; i < 1500; i++) {
            town.system().spawn(new Order.Place("customer-" + i, BigDecimal.valueOf(2242 + i, 2), i));
        }
        town.system().spawn(new Order.Place("wholesaler", OUTLIER, Long.MAX_VALUE));
        town.system().spawn(new Order.Place("wholesaler", new BigDecimal("23.01"), Long.MAX_VALUE));
        Query.from(town.system().actors(Order.class)).count().join();
    }

    @AfterAll
    static void stop() {
        town.close();
    }

    @Test
    void theLargestGroupIsFirstAndItsSumIsExact() {
        browser.open(town.page("types/Order?by=customer&sum=price&order=price%20desc"));
        browser.sees(card("Groups"), "the 100 largest of 1,501");
        browser.sees(card("Groups") + " tbody tr",
                "wholesaler 2 12,345,678,901,234,590.90 6,172,839,450,617,295.45 23.01 12,345,678,901,234,567.89");
        browser.sees(card("Instances") + " tbody tr", OUTLIER.toString());

        browser.go("types/Order?by=-&sum=cents");
        browser.sees(card("Groups"), "all 1,502 18,446,744,073,710,675,864 ≈ 12,281,454,110,326,681.67");
    }

    @Test
    void anOutlierMovesNeitherTheMedianNorTheBars() throws IOException {
        browser.open(town.page("types/Order?colour=price&by=customer&sum=price"));
        browser.sees(card("Distribution"), "min 22.42 p50 ≈ 29.91 p99 ≈ 37.27 max ≈ 12,345,678,901,234,600");
        browser.sees(".legend", "≥ 37.2");
        browser.assertAccessible("figures");
    }

    @ParameterizedTest
    @CsvSource({"price, last-child", "cents, nth-child(20)"})
    void aBarFindsAsManyInstancesAsItCounts(String field, String which) {
        String bar = ".histogram span:" + which;
        browser.open(town.page("types/Order?colour=" + field));
        browser.sees(card("Distribution"), "p50");
        String count = String.valueOf(browser.element(bar).getDomAttribute("title")).replaceFirst(".*: ", "");

        browser.script("document.querySelector(arguments[0]).click()", bar);

        eventually(() -> assertThat(browser.text(".find output")).isEqualTo(count + " matches"));
    }

    @Test
    void theEndpointsStatisticsKeepAllDigits() throws IOException {
        assertThat(read(town.url("/actuator/kay/types/Order/statistics/price"))).contains("\"max\":" + OUTLIER);
        assertThat(read(town.url("/actuator/kay/types/Order/statistics/cents"))).contains("\"max\":" + Long.MAX_VALUE);
    }

    @Test
    void theExportForExcelHasAByteOrderMark() throws IOException {
        browser.open(town.page("types/Order"));
        browser.sees(card("Instances"), "CSV for Excel");

        assertThat(read(String.valueOf(browser.element("a[href*=excel]").getDomProperty("href"))))
                .startsWith("\uFEFFid,");
    }

    private static String read(String url) throws IOException {
        return new UrlResource(URI.create(url)).getContentAsString(StandardCharsets.UTF_8);
    }
}
