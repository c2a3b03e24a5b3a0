package io.kay.reference;

import static io.kay.reference.Regions.code;
import static io.kay.reference.Regions.markdown;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.micrometer.common.docs.KeyName;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;
import io.kay.observation.DefaultKayObservationConvention;
import io.kay.observation.KayObservationDocumentation;

@TestMethodOrder(OrderAnnotation.class)
class MetersReferenceTest {

    /** The tags whose values kay fixes. Those of the others come from the application. */
    private static final Set<String> CHOICES = Set.of("cause", "direction", "outcome", "phase", "reason");

    private final GeneratedPage page = new GeneratedPage("meters.md");

    @Test
    @Order(1) // it may rewrite the page
    @Slow
    void thePageIsWhatTheRegistriesGive(@TempDir Path folder) throws IOException, ClassNotFoundException {
        Map<String, List<Meter>> meters = MeteredApplications.meters(folder)
                .stream()
                .collect(Collectors.groupingBy(meter -> meter.getId().getName(), TreeMap::new, Collectors.toList()));
        meters.keySet().removeAll(observations().keySet());

        assertThat(meters.keySet()).as("the meters of MeteredApplications, which must switch each one on")
                .containsExactlyInAnyOrderElementsOf(namesInSources());
        Regions.verify(page, List.of("meter", "type", "tags", "description"), meters.values(),
                same -> same.getFirst().getId().getName(), MetersReferenceTest::cells);
    }

    /** For the quick tests, which start no cluster. */
    @Test
    void eachMeterOfTheSourcesHasARow() {
        assertThat(Sources.find(List.of(page.text()), "(?m)^\\| `(kay\\.[\\w.]+)` \\| (?:gauge|counter|timer)"))
                .isNotEmpty()
                .containsExactlyElementsOf(namesInSources());
    }

    /** Beside meters, the classes that use Micrometer name only the switches of features. */
    private static List<String> namesInSources() {
        return Sources.names(Sources.with("import io\\.micrometer\\.core\\."))
                .stream()
                .filter(name -> !name.endsWith(".enabled"))
                .toList();
    }

    private static List<String> cells(List<Meter> same) {
        Meter.Id id = same.getFirst().getId();
        assertThat(same).as("the descriptions of %s", id.getName())
                .extracting(meter -> meter.getId().getDescription())
                .doesNotContainNull()
                .containsOnly(id.getDescription());
        return List.of(code(id.getName()), type(same.getFirst()), tags(same), markdown(id.getDescription()));
    }

    private static String type(Meter meter) {
        String unit = meter.getId().getBaseUnit() == null ? "" : ", " + meter.getId().getBaseUnit();
        return switch (meter) {
            case Gauge _ -> "gauge" + unit;
            case FunctionCounter _ -> "counter" + unit;
            case FunctionTimer _ -> "timer";
            default -> throw new AssertionError("The reference has no word for the type of " + meter.getId());
        };
    }

    private static String tags(List<Meter> same) {
        return same.stream()
                .flatMap(meter -> meter.getId().getTags().stream())
                .collect(Collectors.groupingBy(Tag::getKey, TreeMap::new,
                        Collectors.mapping(tag -> code(tag.getValue()), Collectors.toCollection(TreeSet::new))))
                .entrySet()
                .stream()
                .map(tag -> code(tag.getKey())
                        + (CHOICES.contains(tag.getKey()) ? ": " + String.join(", ", tag.getValue()) : ""))
                .collect(Collectors.joining(", "));
    }

    @Test
    void eachObservationHasARowWithItsKeys() {
        assertThat(observations()).hasSizeGreaterThan(1)
                .allSatisfy((name, keys) -> assertThat(page.text()).contains("\n| " + code(name) + " | "
                        + keys.stream().map(Regions::code).collect(Collectors.joining(", ")) + " | "));
    }

    /** Their low-cardinality keys, by their names. */
    private static Map<String, Set<String>> observations() {
        Map<String, Set<String>> observations = new TreeMap<>();
        for (String source : Sources.with("createNotStarted\\(\"")) {
            Sources.find(List.of(source), "createNotStarted\\(\"(.+?)\"")
                    .forEach(name -> observations.put(name,
                            Sources.find(List.of(source), "lowCardinalityKeyValue\\(\"(.+?)\"")));
        }
        observations.put(new DefaultKayObservationConvention().getName(),
                Stream.of(KayObservationDocumentation.REQUEST.getLowCardinalityKeyNames())
                        .map(KeyName::asString)
                        .collect(Collectors.toCollection(TreeSet::new)));
        return observations;
    }

    @Test
    void eachHealthIndicatorAndDetailIsNamed() {
        List<String> health = Sources.with("import org\\.springframework\\.boot\\.health\\.");
        Set<String> indicators = Sources.find(health, "name = \"(kay\\w*)HealthIndicator\"");
        Set<String> details = Sources.find(health, "(?:withDetail|details\\.put|\\blist)\\(\"(\\w+)\"");

        assertThat(page.text()).contains(indicators.stream().map(name -> "\n### Indicator " + name + "\n").toList())
                .contains(details.stream().map(Regions::code).toList());
    }
}
