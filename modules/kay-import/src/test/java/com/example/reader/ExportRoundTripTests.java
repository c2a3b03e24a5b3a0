package com.example.reader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

import io.kay.ActorSystem;
import io.kay.Answer;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.fixtures.Slow;
import io.kay.imports.read.ReadOptions;

/** What the endpoint exports, in each of its formats, reads as the births that made the instances. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class ExportRoundTripTests {

    private static final List<String> TEXTS = List.of("", "=1+1", "'=1+1", "''", "'", "'t Hart", "-1", "+49 30", "@a",
            "\t=1", " =1", " padded ", "007", "'007", "1234567890123456", "'1234567890123456", "1.2E+17", "#N/A",
            "Total", "a;=b,=c\n=d", "a;'=b,'c", "a,\"b\"\r\n\nc", "Zoë \uD83D\uDE00", "null", "x".repeat(20_000));
    private static final List<String> DECIMALS = List.of("1.234", "2.20", "-0.001", "1E+3", "1.2E+17", "1E-9",
            "123456789012345678.90", "-1234567890123456", "0.1234567890123456789", "1.234567890123456789E+30");
    private static final double[] DOUBLES = {1.234, -0.0, 1e21, Double.MIN_VALUE, Double.MAX_VALUE, Double.NaN,
            Double.NEGATIVE_INFINITY, 0.1 + 0.2, 100.125};

    record Pin(String name, int pin) {}

    record Numbered(String id, String note) {}

    @EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
    static class Application {

        @Bean
        SecurityFilterChain open(HttpSecurity http) {
            return http.authorizeHttpRequests(requests -> requests.anyRequest().permitAll()).build();
        }

        @Bean
        SanitizingFunction pins() {
            return SanitizingFunction.sanitizeValue().ifKeyEndsWith(".pin");
        }
    }

    private final List<Specimen.Make> births = new ArrayList<>();
    private ConfigurableApplicationContext context;

    @BeforeAll
    void fill() {
        context = new SpringApplicationBuilder(Application.class)
                .properties("server.port=0", "server.address=127.0.0.1", "kay.packages=com.example.reader",
                        "kay.workers=1", "kay.ask.timeout=1m", "management.endpoints.web.exposure.include=kay",
                        "management.endpoint.kay.show-values=always", "management.endpoint.kay.timeout=60s")
                .run();
        ActorSystem system = context.getBean(ActorSystem.class);
        Random random = new Random(1);
        String signs = ";,\t\r\n\"'' =+-@a0";
        Id<Specimen> friend = Id.none();
        for (int n = 0; n < 300; n++) {
            StringBuilder drawn = new StringBuilder();
            random.ints(5, 0, signs.length()).forEach(at -> drawn.append(signs.charAt(at)));
            births.add(birth(n, n < TEXTS.size() ? TEXTS.get(n) : drawn.toString(), friend, random));
            friend = system.findOrSpawn(births.getLast()).join();
            system.ask(friend, new Specimen.Name()).join();
        }
    }

    private static Specimen.Make birth(int n, String text, Id<Specimen> friend, Random random) {
        double ratio = n < DOUBLES.length ? DOUBLES[n] : Double.longBitsToDouble(random.nextLong());
        Instant at = n == 1 ? Instant.MAX : n == 2 ? Instant.MIN : Instant.ofEpochSecond(n * 1_000_003L, n * 1001L);
        String label = text.substring(0, Math.min(text.length(), 40));
        Specimen.Part part = new Specimen.Part(label, ratio, at, friend);
        byte[] photo = new byte[n % 5];
        random.nextBytes(photo);
        boolean none = n == 0;
        return new Specimen.Make("s%03d".formatted(n), text,
                new Specimen.Numbers(n % 2 == 0, (byte) -n, (short) n, none ? '\0' : text.charAt(0), -n,
                        n == 1 ? Long.MIN_VALUE : random.nextLong(), random.nextFloat() * 1000, ratio,
                        new BigDecimal(DECIMALS.get(n % DECIMALS.size()))),
                new Specimen.Values(Specimen.Stage.values()[n % 2], at, Duration.ofMillis(-1500L + n * 999_999L),
                        n == 1 ? LocalDate.MAX : n == 2 ? LocalDate.MIN : LocalDate.ofEpochDay(n * 41L),
                        new UUID(random.nextLong(), n), friend, new KeyAddress<>(Specimen.class, label), Answer.none()),
                photo, none ? new int[0] : new int[] {n, -n}, none ? List.of() : List.of(Long.MAX_VALUE, -1L),
                List.of(ratio, -1.234), List.of(friend), none ? List.of() : List.of(text, "=x"), List.of(part),
                Map.of((long) -n, text), none ? Map.of() : Map.of(friend, n), Map.of(text, part));
    }

    @AfterAll
    void stop() {
        context.close();
    }

    private byte[] export(String format) throws IOException {
        try (InputStream in = URI.create("http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port")
                + "/actuator/kay/types/Specimen/export." + format).toURL().openStream()) {
            return in.readAllBytes();
        }
    }

    /** A record compares its arrays by identity. */
    private static List<Object> comparable(Specimen.Make make) {
        return List.of(make.name(), make.note(), make.numbers(), make.values(), Arrays.toString(make.photo()),
                Arrays.toString(make.ints()), make.longs(), make.doubles(), make.ids(), make.tags(), make.parts(),
                make.byNumber(), make.byId(), make.byText());
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "csv?excel=true", "csv?decimal=comma", "csv?excel=true&decimal=comma",
            "csv?raw=true", "csv?raw=true&decimal=comma&excel=true", "jsonl"})
    void eachKindOfFieldComesBack(String format) throws IOException {
        Read<Specimen.Make> read = Read.of(Specimen.Make.class, export(format), ReadOptions.NONE);

        List<Specimen.Make> sorted = read.all().stream().sorted(Comparator.comparing(Specimen.Make::name)).toList();
        assertThat(sorted).hasSameSizeAs(births);
        for (int n = 0; n < sorted.size(); n++) {
            assertThat(comparable(sorted.get(n))).isEqualTo(comparable(births.get(n)));
        }
        assertThat(read.unused()).containsExactly("id", "pin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "jsonl"})
    void neitherAMaskNorAnIdIsTakenForData(String format) throws IOException {
        byte[] file = export(format + "?limit=1&fields=name,note,pin");

        assertThat(Read.of(Pin.class, file, ReadOptions.NONE).problem()).contains("column pin: is masked");
        assertThat(Read.of(Numbered.class, file, ReadOptions.NONE).problem()).contains("ids of the exported instances");
        assertThat(Read.of(Numbered.class, file, ReadOptions.NONE.withIgnore("id").withRename("name", "id")).all())
                .singleElement()
                .matches(one -> one.id().startsWith("s"));
    }

    @Test
    void anExportThatIsCutOffInsideItsLastNumberIsRefused() throws IOException {
        record Counted(String name, long count) {}
        String file = new String(export("csv?limit=2&fields=name,numbers.large"), StandardCharsets.UTF_8);

        assertThat(Read.of(Counted.class, file.substring(0, file.length() - 4),
                ReadOptions.NONE.withRename("numbers.large", "count")).problem()).startsWith("Line 3:")
                .contains("cut off");
    }
}
