package io.kay.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** The alert rules and the dashboard. */
@Slow
@Promise(page = "docs/watching.md#set-up-alerts",
        value = "Each alert fires on its trouble, and the dashboard's meters exist")
class MonitoringFilesTest {

    private static final Path FILES = Path.of("../monitoring");

    private final String rules = Files.readString(FILES.resolve("alerts.yml"));
    private final String dashboard = Files.readString(FILES.resolve("dashboard.json"));

    MonitoringFilesTest() throws IOException {}

    @Test
    void eachMeterThatTheyNameExists(@TempDir Path folder) throws IOException, ClassNotFoundException {
        PrometheusMeterRegistry prometheus = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        for (Meter meter : MeteredApplications.meters(folder)) {
            Meter.Id id = meter.getId();
            switch (id.getType()) {
                case COUNTER -> Counter.builder(id.getName()).baseUnit(id.getBaseUnit()).register(prometheus);
                case TIMER -> prometheus.timer(id.getName());
                default -> Gauge.builder(id.getName(), () -> 0)
                        .baseUnit(meter instanceof TimeGauge ? "seconds" : id.getBaseUnit())
                        .register(prometheus);
            }
        }

        assertThat(Sources.find(List.of(rules, dashboard), "\\b(kay_(?!manual)\\w+)")).hasSizeGreaterThan(12)
                .isSubsetOf(Sources.find(List.of(prometheus.scrape()), "(?m)^(kay_\\w+)"));
    }

    @Test
    void eachAlertHasATestAndAPageOfTheManual() throws IOException {
        assertThat(Sources.find(List.of(Files.readString(FILES.resolve("alerts-test.yml"))), "- alertname: (\\w+)"))
                .containsExactlyElementsOf(Sources.find(List.of(rules), "- alert: (\\w+)"));
        assertThat(Stream.of(rules.split("- alert:")).skip(1)).isNotEmpty()
                .allSatisfy(alert -> assertThat(
                        Path.of("..", alert.replaceFirst("(?s).*/(docs/[\\w-]+)\\.html.*", "$1.md"))).exists());
    }

    @Test
    void theDashboardLeavesOutTheTypesOfKayByDefault() {
        JsonNode json = JsonMapper.shared().readTree(dashboard);
        String hidden = json.at("/templating/list/2/current/value").asString();

        assertThat(Sources.find(Sources.with("(?m)^@ActorType"), "(?:ActorType\\(name|NAME|TYPE) = \"(\\w+)\""))
                .contains("KayBooking", "KayEventLane")
                .allMatch(type -> type.matches(hidden));
        assertThat(List.of("Wallet", "Kayak")).noneMatch(type -> type.matches(hidden));
        assertThat(json.findValuesAsString("expr")).filteredOn(query -> query.contains("by (type)"))
                .isNotEmpty()
                .allMatch(query -> query.contains("type!~\"${own:raw}\""));
    }

    @Test
    void promtoolPassesTheRulesAndReadsTheQueriesOfTheDashboard(@TempDir Path folder) throws IOException {
        assumeTrue(System.getenv("CI") != null || Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(bin -> Files.exists(Path.of(bin, "promtool"))), "needs promtool");
        List<Map<String, String>> queries = JsonMapper.shared()
                .readTree(dashboard)
                .findValues("expr")
                .stream()
                .map(query -> Map.of("record", "panel" + Integer.toHexString(query.hashCode()), "expr",
                        query.asString().replace("$__rate_interval", "1m")))
                .toList();
        JsonMapper.shared()
                .writeValue(folder.resolve("panels.yml"),
                        Map.of("groups", List.of(Map.of("name", "panels", "rules", queries))));

        assertThat(promtool("test", FILES.resolve("alerts-test.yml"))).contains("SUCCESS");
        assertThat(promtool("check", folder.resolve("panels.yml"))).contains(queries.size() + " rules found");
    }

    private static String promtool(String command, Path file) throws IOException {
        Process process =
                new ProcessBuilder("promtool", command, "rules", file.toString()).redirectErrorStream(true).start();
        String output = process.inputReader().readAllAsString();
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
        return output;
    }
}
