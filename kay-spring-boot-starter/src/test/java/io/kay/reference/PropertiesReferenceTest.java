package io.kay.reference;

import static io.kay.reference.Regions.code;
import static io.kay.reference.Regions.markdown;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

class PropertiesReferenceTest {

    /** The metadata has only constants. Any other default is the last sentence of the description. */
    private static final Pattern DESCRIBED_DEFAULT = Pattern.compile(" Defaults to (.+)\\.$");

    @Test
    void thePageIsWhatTheMetadataGives() throws IOException {
        List<Property> listed = Property.all()
                .stream()
                .filter(property -> !property.name().endsWith(".cache.time-to-live")) // the page names it once
                .sorted(Comparator.comparing(property -> property.name().replaceFirst("\\.enabled$", ".")))
                .toList();

        Regions.verify(new GeneratedPage("properties.md"), List.of("property", "default", "description"), listed,
                Property::name, PropertiesReferenceTest::cells);
    }

    private static List<String> cells(Property property) {
        Matcher described = DESCRIBED_DEFAULT.matcher(property.description());
        String byDefault = property.defaultValue()
                .map(value -> code(value.replace('_', '-')))
                .orElseGet(() -> described.find() ? markdown(described.group(1)) : "");
        String deprecation = property.deprecation()
                .map(found -> "**Deprecated** for " + code(found.replacement()) + ". " + markdown(found.reason()) + " ")
                .orElse("");
        String description = markdown(described.replaceFirst(""));
        for (String choice : property.choices()) {
            description = description.replaceAll("(?<=[ (])" + choice + "(?=[ ),.])", code(choice));
        }
        return List.of(code(property.name()), byDefault, deprecation + description);
    }

    /** A module that this one lacks as a test dependency, or that lacks the processor, would be left out silently. */
    @Test
    void theMetadataHasEachClassOfProperties() throws IOException {
        List<String> names = Property.all().stream().map(Property::name).toList();

        assertThat(Sources.find(Sources.with("@ConfigurationProperties"),
                "(?:@ConfigurationProperties\\(|String PREFIX = )\"(.+?)\""))
                .isNotEmpty()
                .allSatisfy(prefix -> assertThat(names).anyMatch(name -> name.startsWith(prefix + ".")));
    }

    @Test
    void eachPropertyIsDescribedWithOneDefaultAtMost() throws IOException {
        assertThat(Property.all()).allSatisfy(property -> {
            assertThat(property.description()).matches("[A-Za-z].*\\.");
            if (property.defaultValue().isPresent()) {
                assertThat(property.description()).doesNotContainPattern(DESCRIBED_DEFAULT);
            }
        });
    }

    @Test
    void aChoiceNamesAllItsValues() throws IOException {
        assertThat(Property.all())
                .filteredOn(property -> !property.choices().isEmpty())
                .filteredOn(property -> !property.name().endsWith(".access")) // Spring Boot describes those
                .isNotEmpty()
                .allSatisfy(property -> assertThat(property.description()).contains(property.choices()));
    }
}
