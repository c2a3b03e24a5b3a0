package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Answer;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Message;
import io.kay.SnapshotException;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.Formerly;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.storage.migration.Backfills;
import io.kay.internal.storage.migration.SchemaMigration;
import io.kay.message.Block;

/** What one generated codec writes, another one reads after the conversion. */
class SchemaMigrationTest {

    @ActorTrait
    interface Nobody {}

    enum Size {
        S, M, L
    }

    enum Fit {
        XL, L, S
    }

    record Nothing() implements Message<Nobody> {}

    record All(boolean a, byte b, short c, char d, int e, long f, float g, double h, String text, BigDecimal decimal,
            Id<Nobody> id, Instant instant, Duration duration, LocalDate date, UUID uuid, Answer<Long> answer,
            Size size, List<String> list, List<List<Nothing>> padded, Map<String, Long> map,
            Optional<String> option) {}

    private static final All ALL = new All(true, (byte) -2, (short) 3, 'ß', 5, 6, 7.5f, 8.5, "ノート",
            new BigDecimal("-1234.50"), new Id<>(9), Instant.ofEpochSecond(10, 11), Duration.ofSeconds(12, 13),
            LocalDate.ofEpochDay(14), new UUID(15, 16), Answer.ofBits(17, 18), Size.L, List.of("a", ""),
            List.of(List.of(new Nothing()), List.of(new Nothing())), Map.of("k", 19L), Optional.of("o"));

    record Two(All dropped, All kept, int last) implements Message<Nobody> {}

    record OtherTwo(int last, All added, All kept) implements Message<Nobody> {}

    private static SchemaMigration migrationOf(String old, String now) {
        return new SchemaMigration(old, now, Backfills.of(Object.class));
    }

    @Test
    void eachKindOfComponentIsKeptDroppedAndAdded() {
        All zero = new All(false, (byte) 0, (short) 0, '\0', 0, 0, 0, 0, "", BigDecimal.ZERO, Id.none(), Instant.EPOCH,
                Duration.ZERO, LocalDate.EPOCH, new UUID(0, 0), Answer.none(), Size.S, List.of(), List.of(), Map.of(),
                Optional.empty());

        assertConverts(new Two(ALL, ALL, 20), new OtherTwo(20, zero, ALL));
    }

    record Line(short count, Size size) {}

    record Item(Fit size, @Formerly({"number", "count"}) float amount) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Narrow(List<Line> lines, Map<Size, Optional<Line>> map, byte[] bytes, List<Nothing> grown, List<Line> shrunk,
            float ratio) implements Message<Nobody> {}

    record Wide(List<Item> lines, Map<Fit, Optional<Item>> map, List<Long> bytes, List<Item> grown,
            List<Nothing> shrunk, double ratio) implements Message<Nobody> {}

    private static Narrow narrow(Line line) {
        return new Narrow(List.of(line, line), Map.of(Size.S, Optional.of(line), Size.L, Optional.empty()),
                new byte[] {-1, 2}, List.of(new Nothing(), new Nothing()), List.of(line), 0.25f);
    }

    @Test
    void theRulesHoldInsideListsMapsAndOptionals() {
        Item item = new Item(Fit.L, -3);

        assertConverts(narrow(new Line((short) -3, Size.L)),
                new Wide(List.of(item, item), Map.of(Fit.S, Optional.of(item), Fit.L, Optional.empty()),
                        List.of(-1L, 2L), List.of(new Item(Fit.XL, 0), new Item(Fit.XL, 0)), List.of(new Nothing()),
                        0.25));
    }

    @Test
    void aRemovedConstantIsRefusedWhereItIsUsed() {
        assertThatThrownBy(() -> convert(narrow(new Line((short) 1, Size.M)), Wide.class))
                .hasMessage(
                        "size has one of the removed constants [M]; if one was renamed, give its successor a @Formerly");
    }

    record Addressed(KeyAddress<Parcels.First> box, int n) implements Message<Nobody> {}

    record Readdressed(long n, KeyAddress<Parcels.Second> box) implements Message<Nobody> {}

    @Test
    void anAddressKeepsItsKey() {
        assertConverts(new Addressed(new KeyAddress<>(Parcels.First.class, "A"), 1),
                new Readdressed(1, new KeyAddress<>(Parcels.Second.class, "A")));
    }

    record Pair(int a, int b) implements Message<Nobody> {}

    record Split(@Formerly("a") int c, int a, @Formerly("b") int d, @Formerly("b") int e) implements Message<Nobody> {}

    @Test
    void aStoredComponentGoesToOneComponentAndItsOwnNameWins() {
        assertConverts(new Pair(1, 2), new Split(0, 1, 2, 0));
    }

    record Forest(Node root) implements Message<Nobody> {

        record Node(int value, List<Edge> edges) {}

        record Edge(Optional<Node> to) {}
    }

    record Wood(Node root) implements Message<Nobody> {

        record Node(@Formerly("edges") List<Edge> out, long value) {}

        record Edge(String label, Optional<Node> to) {}
    }

    @Test
    void aRecordThatContainsItselfIsConvertedAtEachLevel() {
        Forest forest =
                new Forest(new Forest.Node(1, List.of(new Forest.Edge(Optional.of(new Forest.Node(2, List.of()))))));

        assertConverts(forest,
                new Wood(new Wood.Node(List.of(new Wood.Edge("", Optional.of(new Wood.Node(List.of(), 2)))), 1)));
        assertThatThrownBy(() -> convert(forest, Nothing.class)).hasMessageContaining("Node contains itself");
    }

    @ParameterizedTest
    @CsvSource({"(a long), (a int), a was long and is now int", "(a int), (a float), a was int and is now float",
            "(a long), (a double), a was long and is now double", "(a id), (a long), a was Id and is now long",
            "(a LocalDateTime<instant>?), (a instant?), a was LocalDateTime and is now Instant",
            "(a [text]), (a [[text]]), a was List<String> and is now List<List<String>>",
            "(a $Money<long>), (a $Money<decimal>), a was Money and is now Money",
            "(a [(b text)]), (a [(b int)]), a[].b was String and is now int", "(a int, (a int), cannot be read"})
    void anyOtherChangeIsRefused(String old, String now, String reason) {
        assertThatThrownBy(() -> migrationOf(old, now)).isInstanceOf(SnapshotException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void tooFewBytesAndTooManyAreRefused() {
        SchemaMigration migration = migrationOf("(a int)", "(a long)");

        assertThatThrownBy(() -> migration.convert(MemorySegment.ofArray(new byte[3]), 8))
                .hasMessage("its bytes do not match the stored schema");
        assertThatThrownBy(() -> migration.convert(MemorySegment.ofArray(new byte[4]), 7))
                .hasMessage("it would grow beyond 7 bytes");
    }

    private static void assertConverts(Object stored, Object expected) {
        assertThat(convert(stored, expected.getClass())).isEqualTo(expected);
    }

    private static Object convert(Object stored, Class<?> to) {
        MessageCodec<Object> old = codec(stored.getClass());
        MessageCodec<Object> now = codec(to);
        Block block = new Block(MemorySegment.ofArray(new byte[old.bound(stored)]));
        int length = old.write(stored, block, 0);

        var converted = migrationOf(old.schema(), now.declaredSchema()).convert(block.bytes(), 1 << 20);

        Block result = new Block(converted.bytes());
        assertThat(converted.consumed()).isEqualTo(length);
        assertThat(now.check(result, 0, result.capacity())).isEqualTo(result.capacity());
        return now.read(result, 0);
    }

    @SuppressWarnings("unchecked")
    private static MessageCodec<Object> codec(Class<?> message) {
        try {
            String name = message.getName().replace("$", "__Codecs$") + "__Codec";
            return (MessageCodec<Object>) Class.forName(name).getField("INSTANCE").get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
