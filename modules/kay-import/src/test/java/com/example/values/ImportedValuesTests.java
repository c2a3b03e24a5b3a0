package com.example.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Currency;
import java.util.Set;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.imports.ImportResult;
import io.kay.imports.Imports;
import io.kay.value.ConvertedBy;
import io.kay.value.GeneratedKey;

class ImportedValuesTests {

    public interface PatternText {

        static String toStored(Pattern pattern) { return pattern.pattern(); }

        static Pattern fromStored(String text) { return Pattern.compile(text); }
    }

    public static class Tag {
        public String name;
    }

    @ActorType
    @ConvertedBy(PatternText.class)
    public static class Rule {

        @Key @GeneratedKey private long id;
        private String received;

        @Spawn
        public void add(@Nullable String note, LocalDateTime since, Pattern subject, Currency[] currencies) {
            received = Arrays.deepToString(new Object[] {note, since, subject, currencies});
        }

        public String received() { return received; }
    }

    @ActorType
    public static class Remark {

        @Spawn
        public void make(@Nullable String text, Set<Tag> tags) {}
    }

    @AutoClose private final ActorSystem system = start();

    private static ActorSystem start() {
        ActorSystemBuilder builder = new ActorSystemBuilder().actorType(Rule.class).actorType(Remark.class);
        Imports.addTo(builder);
        return builder.start();
    }

    private ImportResult into(Class<?> type, String file) {
        return Imports.of(system).into(type).from(new ByteArrayInputStream(file.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void theHandlerGetsPresentAndAbsentValues() {
        into(Rule.class, "id;note;since;subject;currencies\n1;a;2030-01-31 12:00:00;b+;{EUR,USD}\n2;;;;\n").orThrow();

        assertThat(system.actors(Rule.class).of(1L).received()).isEqualTo("[a, 2030-01-31T12:00, b+, [EUR, USD]]");
        assertThat(system.actors(Rule.class).of(2L).received()).isEqualTo("[null, null, null, []]");
    }

    @Test
    void aListWithoutBracketsNeedsItsSeparator() {
        String file = "id;currencies\n1;EUR, USD\n";
        assertThat(into(Rule.class, file).toString()).contains("option listSeparator");

        Imports.of(system)
                .into(Rule.class)
                .listSeparator(',')
                .from(new ByteArrayInputStream(file.getBytes(StandardCharsets.UTF_8)))
                .orThrow();

        assertThat(system.actors(Rule.class).of(1L).received()).endsWith("[EUR, USD]]");
    }

    @Test
    void aGeneratedKeyNeedsItsColumn() {
        assertThat(into(Rule.class, "note,currencies\na,\n").toString()).contains("an import generates no keys");
    }

    @Test
    void theRecordKnowsRowsByTheirValues() {
        String row = """
                {"text": null, "tags": [{"name": "a"}, {"name": "b"}, {"name": "c"}, {"name": "d"}, {}]}
                """;
        into(Remark.class, row).orThrow();

        assertThat(into(Remark.class, row + row).toString()).contains("1 born, 1 existed");
        assertThat(into(Remark.class, "[" + row + "," + row + "," + row + "]").toString())
                .contains("1 born, 2 existed");
        assertThatThrownBy(() -> into(Remark.class, row.replace("null", "\"\"") + row))
                .hasMessageContaining("other rows");
    }
}
