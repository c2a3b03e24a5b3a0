package io.kay.events.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Calendar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

import com.example.listeners.Till;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.junit.jupiter.api.Test;

import io.kay.Answer;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.LimitExceededException;
import io.kay.annotation.Formerly;
import io.kay.upgrade.Backfill;

class EventJsonTests {

    enum Size {
        SMALL,
        LARGE;

        @Override
        public String toString() {
            return "a size";
        }
    }

    record Line(@Formerly("count") long pieces, @Backfill("LARGE") Size size) {}

    record Everything(boolean yes, char letter, float ratio, double nan, String text, Size size, Instant at,
            Duration lasts, LocalDate day, UUID uuid, BigDecimal price, List<Line> lines, Map<Long, Line> byNumber,
            Optional<Line> gift, Optional<String> note) {}

    record Annotated(@JsonIgnore String secret, @JsonProperty("sum") long cents) {

        public boolean isFree() {
            return cents == 0;
        }
    }

    record Single(String text) {}

    record Empty() {}

    @Formerly("Order.Paid")
    record Settled(@Formerly("cents") BigDecimal amount, List<Line> lines, @Backfill("30m") Duration within,
            @Backfill("7") Optional<Integer> priority) {}

    record Stranger(long total) {}

    record Timed(List<Optional<Calendar>> times) {}

    record Answering(Answer<Long> answer) {}

    record Pointing(Id<Till> id, Map<Id<Till>, Id<?>> ids, List<KeyAddress<Till>> tills,
            Optional<KeyAddress<Till>> till) {}

    record Addressed(long total, Id<?> customer) {}

    private final EventJson json = new EventJson();

    private Object copy(Object record) {
        String written = json.write(record);
        assertThat(written).doesNotContain("\n");
        return json.read(record.getClass().getName(), written);
    }

    private Object read(Class<?> type, String stored) {
        json.register(type);
        return json.read(type.getName(), stored);
    }

    @Test
    void aRecordIsReadAsItWasWritten() {
        Line line = new Line(Long.MAX_VALUE, Size.LARGE);
        for (Object record : List.of(new Everything(true, '\n', 0.1f, Double.NaN, "a\n\"ü\" \u2028😀", Size.LARGE,
                Instant.parse("2026-01-02T03:04:05.123456789Z"), Duration.ofNanos(-1), LocalDate.MIN, new UUID(1, 2),
                new BigDecimal("2.20"), List.of(line), Map.of(7L, line), Optional.of(line), Optional.empty()),
                new Single("one"), new Empty())) {
            assertThat(copy(record)).isEqualTo(record);
        }
    }

    @Test
    void idsAndKeysThatNameNoInstanceAreReadToo() {
        Id<Till> some = new Id<>(Id.bits(3, 2, 17, 1));
        Pointing pointing = new Pointing(Id.none(), Map.of(some, new Id<>(Id.bits(Id.EVERYWHERE, 2, Id.ALL_SLOTS, 0))),
                List.of(new KeyAddress<>(Till.class, "")), Optional.of(new KeyAddress<>(Till.class, " a ")));

        assertThat(copy(pointing)).isEqualTo(pointing);
    }

    @Test
    void annotationsAndGettersForHttpChangeNothingThatIsStored() {
        assertThat(json.writePlain(new Annotated("kept", 5))).isEqualTo("{\"secret\":\"kept\",\"cents\":5}");
        assertThat(copy(new Annotated("kept", 5))).isEqualTo(new Annotated("kept", 5));
    }

    @Test
    void renamedAndNewComponentsFollowTheirAnnotations() {
        json.register(Settled.class);

        assertThat(json.read("com.example.Order$Paid", "{\"cents\":2.20,\"lines\":[{\"count\":3}]}")).isEqualTo(
                new Settled(new BigDecimal("2.20"), List.of(new Line(3, Size.LARGE)), Duration.ofMinutes(30),
                        Optional.of(7)));
    }

    record Fresh(boolean yes, char letter, float ratio, List<Line> lines, Map<Long, Line> byNumber,
            Optional<String> note) {}

    @Test
    void aNewComponentIsNeverInvented() {
        assertThatIllegalArgumentException().isThrownBy(() -> read(Single.class, "{}"))
                .withMessageContainingAll("Single adds text", "@Nullable String text", "@Backfill");
    }

    @Test
    void newPrimitivesAndCollectionsAreFreshAndComponentsThatAreGoneAreDropped() {
        assertThat(read(Fresh.class, "{}"))
                .isEqualTo(new Fresh(false, '\0', 0, List.of(), Map.of(), Optional.empty()));
        assertThat(read(Stranger.class, "{\"total\":4,\"tip\":1}")).isEqualTo(new Stranger(4));
    }

    @Test
    void whatWouldLoseAValueIsRefusedWithTheWayOut() {
        assertThatIllegalArgumentException().isThrownBy(() -> read(Stranger.class, "{\"cents\":4}"))
                .withMessageContainingAll("Stranger drops [cents] and adds [total]", "@Formerly(\"cents\")");
        assertThatIllegalArgumentException().isThrownBy(() -> read(Stranger.class, "{\"total\":4.5}"))
                .withMessageContaining("does not fit Stranger");
        assertThatIllegalArgumentException().isThrownBy(() -> read(Addressed.class, "{\"total\":4}"))
                .withMessageContainingAll("customer", "Optional");
        json.register(Settled.class);
        assertThatIllegalArgumentException().isThrownBy(() -> json.read("com.example.BigOrder$Paid", "{}"))
                .withMessageContaining("@Formerly(\"com.example.BigOrder.Paid\")");
    }

    @Test
    void aClassThatCannotBeStoredIsRefusedWithItsComponent() {
        assertThatIllegalArgumentException().isThrownBy(() -> json.register(Timed.class))
                .withMessageContainingAll("Timed.times holds a java.util.Calendar", "@ConvertedBy");
        assertThatIllegalArgumentException().isThrownBy(() -> json.register(Answering.class))
                .withMessageContaining("Answering.answer");
        assertThatIllegalArgumentException().isThrownBy(() -> json.register(String.class))
                .withMessageContaining("Make String a record");
    }

    @Test
    void aRecordAboveTheLimitIsRefused() {
        // The header does not count, so all that earlier releases took still fits.
        UnaryOperator<String> plain = text -> json.write(new Single(text)).replaceFirst("\"#2\":\"[^\"]*\",", "");
        int fits = EventJson.MAX_CHARS - plain.apply("").length();

        assertThat(plain.apply("x".repeat(fits))).hasSize(EventJson.MAX_CHARS);
        assertThatThrownBy(() -> json.write(new Single("x".repeat(fits + 1))))
                .isInstanceOf(LimitExceededException.class)
                .hasMessageContainingAll("Single", "65537", "65536");
    }

    /** This line is format 1, and never changes. */
    @Test
    void aStoredLineIsReadAndWrittenAlike() {
        String line = "1 AAAAAAAAAAEAAAAAAAAAAg mjwaid1n com.example.Order$Paid a%3Db+c {\"note\":\"x y\"}";
        StoredEvent event = new StoredEvent(new UUID(1, 2), Instant.ofEpochMilli(Long.parseLong("mjwaid1n", 36)),
                "com.example.Order$Paid", "a=b c", "{\"note\":\"x y\"}");

        assertThat(StoredEvent.parse(line)).isEqualTo(event);
        assertThat(event.line()).isEqualTo(line);
        assertThatIllegalStateException().isThrownBy(() -> StoredEvent.parse("2" + line.substring(1)))
                .withMessageContaining("format 1");
    }

    record Whole(long value) {}

    record Small(int value) {}

    record Word(String value) {}

    record Moment(Instant value) {}

    record Rough(float value) {}

    record Fine(double value) {}

    record ByWord(Map<String, BigDecimal> value) {}

    record ByNumber(Map<Long, BigDecimal> value) {}

    record Tree(List<Tree> children, int value) {}

    record WideTree(long value, List<WideTree> children) {}

    @Test
    void aChangedComponentIsConvertedExactlyOrRefused() {
        assertThat(read(Whole.class, json.write(new Small(7)))).isEqualTo(new Whole(7));
        assertThat(read(Fine.class, json.write(new Rough(0.1f)))).isEqualTo(new Fine(0.1f));
        assertThat(read(Fine.class, json.write(new Rough(-0f)))).isEqualTo(new Fine(-0.0));
        assertThat(read(WideTree.class, json.write(new Tree(List.of(new Tree(List.of(), 2)), 1))))
                .isEqualTo(new WideTree(1, List.of(new WideTree(2, List.of()))));
        assertThatThrownBy(() -> read(Small.class, json.write(new Whole(7))))
                .hasMessageContaining("Small.value was stored as Long");

        Map.of(new Whole(1767225600000L), Moment.class, new Word("01067"), Small.class, new Small(7), Word.class,
                new Whole(Long.MAX_VALUE - 1), Fine.class, new Fine(0.123456789012), Rough.class, new Word("17"),
                Moment.class,
                new ByWord(Map.of("01", BigDecimal.ONE)), ByNumber.class).forEach((stored, type) -> {
                    assertThatThrownBy(() -> read(type, json.write(stored))).hasMessageContaining("does not fit");
                    assertThatThrownBy(() -> read(type, json.writePlain(stored))).hasMessageContaining("does not fit");
                });
    }

    @Test
    void whateverIsWrittenIsReadWithAndWithoutItsHeader() {
        for (Object record : List.of(new ByWord(Map.of("k".repeat(60_000), new BigDecimal("1.0001").pow(365))),
                new ByWord(Map.of("", new BigDecimal("1E+999999999"))), new Fine(-0.0), new Fine(Double.MIN_VALUE),
                new Rough(Float.NaN), new Rough(0.1f), new Moment(Instant.MAX), new Moment(Instant.MIN),
                new Word("\ud83d"))) {
            assertThat(copy(record)).isEqualTo(record);
            assertThat(read(record.getClass(), json.writePlain(record))).isEqualTo(record);
        }
    }

    @Test
    void aStoredLineWithJson2IsRead() throws IOException {
        StoredEvent event =
                StoredEvent.parse(Files.readString(Path.of("src/test/resources/stored/json-2.txt")).strip());

        assertThat(event.publisher()).isEqualTo(Long.parseLong("k3j9x0a7b", 36));
        assertThat(read(WideTree.class, event.json())).isEqualTo(new WideTree(1, List.of(new WideTree(2, List.of()))));
    }
}
