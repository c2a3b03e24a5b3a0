package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.Id;

class ExportFormatTests {

    private static final ExportFormat EXCEL = ExportFormat.csv(new Parameters(Map.of("excel", List.of("true"))));
    private static final ExportFormat WITH_COMMA =
            ExportFormat.csv(new Parameters(Map.of("decimal", List.of("comma"))));

    private static String line(ExportFormat format, Object value) {
        String line = new String(format.line(Id.none(), List.of("v"), List.of(value)), StandardCharsets.UTF_8);
        return line.substring(Id.none().toString().length() + 2, line.length() - 2);
    }

    @Test
    void noSeparatorUncoversAFormulaAndTheTextCanBeRestored() {
        Random random = new Random(1);
        String signs = ";,\t\r\n\"' =+-@a";
        for (int i = 0; i < 5000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(6, 0, signs.length()).forEach(at -> text.append(signs.charAt(at)));
            Map.of(ExportFormat.CSV, "[;\t\r\n]", WITH_COMMA, "[,;\t\r\n]").forEach((format, separator) -> {
                String quoted = line(format, text.toString()).substring(1);
                String cell = quoted.substring(1, quoted.length() - 1).replace("\"\"", "\"");

                assertThat(cell).doesNotContainPattern("^ *[-=+@]|" + separator + "[ \"]*[-=+@]");
                assertThat(cell.replaceAll("(^|" + separator + ")'", "$1")).isEqualTo(text.toString());
            });
        }
    }

    @Test
    void excelGetsAByteOrderMarkAndLosesNoDigit() {
        assertThat(EXCEL.head(List.of("v"))).startsWith(0xEF, 0xBB, 0xBF, 'i', 'd');
        assertThat(ExportFormat.CSV.head(List.of("v"))).startsWith('i', 'd');
        assertThat(Stream.of(Long.MAX_VALUE, new BigDecimal("19.99"), "007", "Zoë").map(value -> line(EXCEL, value)))
                .containsExactly(",\"'9223372036854775807\"", ",19.99", ",\"'007\"", ",\"Zoë\"");
    }

    @Test
    void aRawRowWhoseApostropheLooksLikeProtectionHasNoQuotesAroundItsId() {
        ExportFormat raw = ExportFormat.csv(new Parameters(Map.of("raw", List.of("true"))));

        assertThat(Stream.of("'=1", "a;'=1", "it's")
                .map(text -> new String(raw.line(Id.none(), List.of("v"), List.of(text)), StandardCharsets.UTF_8)))
                .containsExactly("0.0.0.0,\"'=1\"\r\n", "0.0.0.0,\"a;'=1\"\r\n", "\"0.0.0.0\",\"it's\"\r\n");
    }

    @Test
    void aDecimalCommaComesWithSemicolons() {
        assertThat(WITH_COMMA.head(List.of("v"))).asString().isEqualTo("id;v\r\n");
        assertThat(line(WITH_COMMA, new BigDecimal("-19.90"))).isEqualTo(";-19,90");
    }
}
