package io.kay.events.stored;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.IllegalArgumentException;
import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;

import io.kay.SnapshotException;
import io.kay.annotation.Formerly;
import io.kay.failure.Refusal;
import io.kay.fixtures.Promise;
import io.kay.internal.dispatch.RefusalCodecs;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.storage.migration.Backfills;
import io.kay.internal.storage.migration.SchemaMigration;
import io.kay.message.Block;
import io.kay.upgrade.Backfill;
import io.kay.value.ConvertedBy;

/**
 * One rule holds for a record that an upgrade changes, whether it waits as a message in bytes or as an event in JSON. Each record
 * below is read as each other one by both converters. {@code @Refusal} only gives it a codec.
 */
@Promise(page = "docs/reference/events.md#changing-an-event",
        value = "Waiting events are converted exactly or not at all")
class ChangedRecordsTests {

    private static final String REFUSED = "refused";

    enum Size { SMALL, LARGE }

    enum MoreSizes { HUGE, LARGE, SMALL }

    @Refusal
    record Bytes(byte value) {}

    @Refusal
    record Shorts(short value) {}

    @Refusal
    record Ints(int value) {}

    @Refusal
    record Longs(long value) {}

    @Refusal
    record Floats(float value) {}

    @Refusal
    record Doubles(double value) {}

    @Refusal
    record Truth(boolean value) {}

    @Refusal
    record Letter(char value) {}

    @Refusal
    record Digits(String value) {}

    @Refusal
    record Decimal(BigDecimal value) {}

    @Refusal
    record Moment(Instant value) {}

    @Refusal
    record Span(Duration value) {}

    @Refusal
    record Day(LocalDate value) {}

    @Refusal
    record Uuid(UUID value) {}

    @Refusal
    record Sized(Size value) {}

    @Refusal
    record Resized(MoreSizes value) {}

    @Refusal
    record IntList(List<Integer> value) {}

    @Refusal
    record LongList(List<Long> value) {}

    @Refusal
    record IntArray(int[] value) {}

    @Refusal
    record ByteArray(byte[] value) {}

    @Refusal
    record MaybeInt(Optional<Integer> value) {}

    @Refusal
    record MaybeLong(Optional<Long> value) {}

    @Refusal
    record IntMap(Map<Integer, Integer> value) {}

    @Refusal
    record LongMap(Map<Long, Long> value) {}

    @Refusal
    record TextMap(Map<String, Integer> value) {}

    @Refusal
    record Nested(Ints value) {}

    @Refusal
    record NestedWide(Longs value) {}

    @Refusal
    record Renamed(@Formerly("value") long amount) {}

    @Refusal
    record Grown(int value, @Backfill("") String note, long count, @Backfill("30m") Duration within) {}

    @Refusal
    record Invented(int value, Size size) {}

    @Refusal
    record ByteList(List<Byte> value) {}

    @Refusal
    record CharArray(char[] value) {}

    @Refusal
    record CharList(List<Character> value) {}

    static class Counter {
        long value;
        String unit = "kg";
        UUID random = UUID.randomUUID();
    }

    @ConvertedBy(Code.class)
    record Code(String text) {
        static String toStored(Code code) { return code.text; }

        static Code fromStored(String text) { return new Code(text); }
    }

    @Refusal
    record NullableLong(@Nullable Long value) {}

    @Refusal
    record Filled(@Backfill("3") long value) {}

    @Refusal
    record IntSet(Set<Integer> value) {}

    @Refusal
    record Local(LocalDateTime value) {}

    @Refusal
    record Dated(Date value) {}

    @Refusal
    record Coded(Code value) {}

    @Refusal
    record Counted(Counter value) {}

    enum Label {
        LARGE, @Formerly({"SMALL", "7"})
        S
    }

    @Refusal
    record Relabelled(Label value) {}

    @Refusal
    record Big(BigInteger value) {}

    private static final List<Record> WITH_FORMS = List.of(new Ints(7), new NullableLong(null), new Filled(7),
            new MaybeInt(Optional.empty()), new IntList(List.of(7, 7)), new IntSet(Set.of(7)),
            new Moment(Instant.EPOCH), new Local(LocalDateTime.MAX), new Dated(Date.from(Instant.EPOCH)),
            new Dated(null), new Digits("7"), new Coded(new Code("7")), new Nested(new Ints(7)),
            new Counted(new Counter()), new Sized(Size.SMALL), new Relabelled(Label.S), new Big(BigInteger.TEN),
            new Invented(7, Size.LARGE));
    private static final List<Record> STORED = List.of(new ByteList(List.of((byte) -7)),
            new CharArray(new char[] {'7', 'x'}), new CharList(List.of('7')), new Bytes((byte) -7),
            new Shorts((short) 300),
            new Ints(16_777_217), new Longs(Long.MAX_VALUE - 1), new Floats(0.1f), new Doubles(0.123456789012),
            new Truth(true), new Letter('7'), new Digits("01234"), new Decimal(new BigDecimal("7")),
            new Moment(Instant.ofEpochSecond(7)), new Span(Duration.ofSeconds(7)), new Day(LocalDate.ofEpochDay(7)),
            new Uuid(new UUID(0, 7)), new Sized(Size.SMALL), new Resized(MoreSizes.HUGE), new IntList(List.of(7)),
            new LongList(List.of(7L)), new IntArray(new int[] {7}), new ByteArray(new byte[] {7}),
            new MaybeInt(Optional.of(7)), new MaybeLong(Optional.of(7L)), new IntMap(Map.of(7, 7)),
            new LongMap(Map.of(7L, 7L)), new TextMap(Map.of("07", 7)), new Nested(new Ints(7)),
            new NestedWide(new Longs(7)), new Renamed(7), new Grown(7, "", 0, Duration.ZERO));

    private final EventJson json = new EventJson();

    private static Object asMessage(Record stored, Class<?> now) {
        MessageCodec<Object> old = RefusalCodecs.of(stored.getClass());
        MessageCodec<Object> current = RefusalCodecs.of(now);
        byte[] bytes = new byte[old.bound(stored)];
        old.write(stored, EncodedMessage.open(bytes), 0);
        SchemaMigration migration =
                new SchemaMigration(old.declaredSchema(), current.declaredSchema(), Backfills.of(now));
        return current.read(new Block(migration.convert(MemorySegment.ofArray(bytes), 1000).bytes()), 0);
    }

    private Object asEvent(Record stored, Class<?> now) {
        json.register(now);
        return json.read(now.getName(), json.write(stored));
    }

    private String outcome(Supplier<Object> conversion) {
        try {
            return json.writePlain(conversion.get());
        } catch (SnapshotException | IllegalArgumentException | JacksonException _) {
            return REFUSED;
        }
    }

    /** Requires that both converters agree, and returns the changes that they accept. */
    private List<String> converted(List<Record> all) {
        List<String> differences = new ArrayList<>();
        List<String> converted = new ArrayList<>();
        // A rename without @Formerly is refused by the start for messages, and not by their converter.
        for (Record stored : all.stream().filter(one -> !(one instanceof Renamed)).toList()) {
            for (Record now : all) {
                String change = stored.getClass().getSimpleName() + " to " + now.getClass().getSimpleName();
                String message = outcome(() -> asMessage(stored, now.getClass()));
                String event = outcome(() -> asEvent(stored, now.getClass()));
                if (!message.equals(event)) {
                    differences.add(change + ": " + message + " as a message, " + event + " as an event");
                } else if (!message.equals(REFUSED) && stored != now) {
                    converted.add(change);
                }
            }
        }

        assertThat(differences).isEmpty();
        return converted;
    }

    @Test
    void absentValuesFormsAndClassesAreConvertedAndRefusedAlike() {
        assertThat(converted(WITH_FORMS))
                .contains("Ints to NullableLong", "MaybeInt to Filled", "IntSet to IntList", "Dated to Moment",
                        "Digits to Coded", "Nested to Counted", "IntList to IntSet", "Ints to IntSet",
                        "MaybeInt to IntList", "Sized to Relabelled", "Digits to Relabelled", "Ints to Big")
                .doesNotContain("Ints to Invented", "MaybeInt to Ints", "Local to Moment", "Moment to Local");
    }

    @Test
    void messagesAndEventsAreConvertedAndRefusedAlike() {
        assertThat(converted(STORED)).containsExactlyInAnyOrder("Bytes to Shorts", "Bytes to Ints", "Bytes to Longs",
                "Bytes to Floats", "Bytes to Doubles", "Bytes to Renamed", "Bytes to Grown", "Shorts to Ints",
                "Shorts to Longs", "Shorts to Floats", "Shorts to Doubles", "Shorts to Renamed", "Shorts to Grown",
                "Ints to Longs", "Ints to Doubles", "Ints to Renamed", "Ints to Grown", "Longs to Renamed",
                "Floats to Doubles", "Sized to Resized", "IntList to LongList", "IntList to IntArray",
                "IntArray to IntList", "IntArray to LongList", "ByteArray to ByteList", "ByteArray to IntList",
                "ByteArray to LongList", "ByteArray to IntArray", "ByteList to ByteArray", "ByteList to IntList",
                "ByteList to LongList", "ByteList to IntArray", "CharArray to CharList", "CharList to CharArray",
                "MaybeInt to MaybeLong", "IntMap to LongMap", "Nested to NestedWide", "Grown to Ints", "Grown to Longs",
                "Grown to Doubles", "Grown to Renamed", "Bytes to MaybeInt", "Bytes to MaybeLong", "Shorts to MaybeInt",
                "Shorts to MaybeLong", "Ints to MaybeInt", "Ints to MaybeLong", "Longs to MaybeLong",
                "Grown to MaybeInt", "Grown to MaybeLong", "MaybeInt to Ints", "MaybeInt to Longs",
                "MaybeInt to Doubles", "MaybeInt to Renamed", "MaybeInt to Grown", "MaybeLong to Longs",
                "MaybeLong to Renamed",
                "Bytes to Decimal", "Bytes to IntList", "Bytes to LongList", "Bytes to IntArray", "Shorts to Decimal",
                "Shorts to IntList", "Shorts to LongList", "Shorts to IntArray", "Ints to Decimal", "Ints to IntList",
                "Ints to LongList", "Ints to IntArray", "Grown to Decimal", "Grown to IntList", "Grown to LongList",
                "Grown to IntArray", "MaybeInt to Decimal", "MaybeInt to IntList", "MaybeInt to LongList",
                "MaybeInt to IntArray", "Longs to Decimal", "Longs to LongList", "MaybeLong to Decimal",
                "MaybeLong to LongList", "Letter to CharArray", "Letter to CharList", "Sized to Digits",
                "Resized to Digits");
    }
}
