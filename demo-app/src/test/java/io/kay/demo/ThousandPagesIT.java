package io.kay.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Effort;
import io.kay.fixtures.Slow;

/** A hundred pages at a time, or a thousand with {@code -Dtest.effort=10}. One in five never reads. */
@Slow
class ThousandPagesIT {

    private static final int PAGES = Effort.count(100, 100);
    /** These come first, as a server opens some things once, such as files of classes. */
    private static final int FIRST_PAGES = 10;
    /** The pages watch tiles of this size: 256 cover the city. */
    private static final int LEVEL = 4;
    private static final int TICKS = 20;
    private static final int FRAMES = 10;
    private static final int QUEUE_LIMIT = 512 << 10;

    /**
     * All pages have one address. No more than a thousand are allowed, so the first ones must leave nothing. Silent pages may
     * stay: nobody asks them for a sign of life. A machine with much else to do may take its time.
     */
    private static final List<String> SETTINGS = List.of("--city.cars=20000", "--city.buses=200",
            "--kay.ask.timeout=3m", "--kay.browser.pages=" + PAGES, "--kay.browser.pages-per-address=" + PAGES,
            "--kay.browser.new-pages-per-minute=" + 2 * PAGES, "--kay.browser.queue-limit=" + QUEUE_LIMIT + "B",
            "--kay.browser.hello-timeout=5m", "--kay.browser.ping=1h", "--kay.browser.grace=1s",
            "--management.endpoint.kaybrowsers.access=read-only",
            "--management.endpoints.web.exposure.include=kay,kaybrowsers,metrics");

    @TempDir Path directory;

    @Test
    void aThousandPagesHoldUpNobodyAndLeaveNothing() throws Exception {
        Path log = directory.resolve("city.log");
        try (CityProcess city = new CityProcess(log, SETTINGS)) {
            visit(city, FIRST_PAGES);
            Leftovers before = Leftovers.of(city);

            visit(city, PAGES);

            city.await(() -> Leftovers.of(city).areWithin(before));
        }
        assertThat(Files.readString(log)).doesNotContain("ERROR", "Exception");
    }

    /** Returns when the pages have seen the city drive on, and have left. */
    private static void visit(CityProcess city, int count) throws Exception {
        try (Crowd crowd = new Crowd(city.client().base(), LEVEL)) {
            crowd.join(count);
            List<HeadlessPage> readers = crowd.pages().stream().filter(HeadlessPage::reads).toList();
            List<Integer> silent =
                    crowd.pages().stream().filter(page -> !page.reads()).map(HeadlessPage::domain).toList();
            city.await(() -> domains(city, "?(@.traffic.replaced > 0)").containsAll(silent)); // they are sent no more

            int frame = readers.stream().mapToInt(HeadlessPage::frame).max().orElseThrow();
            double tick = tick(city);
            city.await(() -> readers.stream().allMatch(page -> page.frame() > frame + FRAMES));
            city.await(() -> tick(city) > tick + TICKS);

            assertThat(readers).allMatch(page -> page.cars() > 0);
            assertThat(city.client().get("/api/conservation").<Boolean>get("$.holds")).isTrue();
            assertThat(domains(city, "*")).hasSize(count);
            assertThat(domains(city, "?(@.queuedBytes > " + QUEUE_LIMIT / 2 + ")")).isEmpty();
            crowd.leave();
            city.await(() -> domains(city, "*").isEmpty());
        }
    }

    private static double tick(CityProcess city) {
        return city.client().get("/api/statistics").number("$.tick");
    }

    /** Those of some pages, chosen by a JSON path. */
    private static List<Integer> domains(CityProcess city, String which) {
        return city.client().get("/actuator/kaybrowsers").get("$.pages[" + which + "].domain");
    }
}
