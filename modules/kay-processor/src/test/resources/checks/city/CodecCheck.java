package city;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.Arena;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;

import city.base.Watched;
import io.kay.Id;
import io.kay.fixtures.Seeds;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.QuestionCodec;
import io.kay.message.Block;
import org.assertj.core.api.recursive.comparison.RecursiveComparisonConfiguration;
import org.junit.jupiter.api.Test;

class CodecCheck {

    private static final int ROUNDS = 300;
    private static final int CAPACITY = 1 << 20;

    private final long seed = Seeds.first();
    private final Random random = new Random(seed);
    private final Samples samples = new Samples(random);
    private final Block block = new Block(Arena.ofAuto().allocate(CAPACITY));

    @Test
    void scalarsComeBack() {
        for (int i = 0; i < ROUNDS; i++) {
            assertRoundTrip(Scalars__Codec.INSTANCE, samples.scalars());
        }
    }

    @Test
    void valuesOfTheJdkComeBack() {
        for (int i = 0; i < ROUNDS; i++) {
            assertRoundTrip(Meet__Codec.INSTANCE, samples.meet());
            assertRoundTrip(Visits__Codec.INSTANCE, samples.visits());
            assertAnswer(Meet__Codec.INSTANCE, samples.visit());
            assertAnswer(Visits__Codec.INSTANCE, samples.list(_ -> samples.instant()));
        }
    }

    @Test
    void valuesThatAreNotAlwaysThereComeBack() {
        for (int i = 0; i < ROUNDS; i++) {
            assertRoundTrip(Wishes__Codec.INSTANCE, samples.wishes());
            assertAnswer(Wishes__Codec.INSTANCE, samples.optional(samples::instant));
        }
    }

    @Test
    void decimalNumbersComeBackWithTheirScale() {
        for (int i = 0; i < ROUNDS; i++) {
            assertRoundTrip(Costs__Codec.INSTANCE, samples.costs());
            assertAnswer(Costs__Codec.INSTANCE, samples.decimal());
        }
    }

    @Test
    void mapsComeBackInTheirOrder() {
        for (int i = 0; i < ROUNDS; i++) {
            assertRoundTrip(Goods__Codec.INSTANCE, samples.goods());
            Map<Instant, Tree> answer = samples.map(samples::instant, () -> samples.tree(1));
            assertAnswer(Goods__Codec.INSTANCE, answer);
            Goods__Codec.INSTANCE.writeAnswer(answer, block, 0);
            assertThat(Goods__Codec.INSTANCE.readAnswer(block, 0).keySet()).containsExactlyElementsOf(answer.keySet());
        }
    }

    @Test
    void whatIsNotThereTakesOneByte() {
        assertThat(Wishes__Codec.INSTANCE.answerBound(Optional.empty())).isEqualTo(1);
        assertThat(Wishes__Codec.INSTANCE.writeAnswer(Optional.empty(), block, 0)).isEqualTo(1);
    }

    @Test
    void everythingElseComesBack() {
        for (int i = 0; i < ROUNDS; i++) {
            assertRoundTrip(Everything__Codec.INSTANCE, samples.everything());
        }
    }

    @Test
    void messagesOfOtherPlacesComeBack() {
        assertRoundTrip(city.base.Watched__Codecs.Scrap__Codec.INSTANCE, new Watched.Scrap(-3));
        assertRoundTrip(Car__Codecs.Parked__Codec.INSTANCE, new Car.Parked(17));
        assertRoundTrip(HowFast__Codec.INSTANCE, new HowFast());
        assertRoundTrip(Narrow__Codec.INSTANCE, new Narrow("häßlich"));
        assertRoundTrip(Narrow__Codec.INSTANCE, new Narrow("\uD83D\uDE00 wide"));
    }

    private <M> void assertRoundTrip(MessageCodec<M> codec, M message) {
        int bound = codec.bound(message);
        int offset = random.nextInt(100);

        int end = codec.write(message, block, offset);
        M back = codec.read(block, offset);

        assertThat(end - offset).as("seed %s", seed).isLessThanOrEqualTo(bound);
        assertThat(back).as("seed %s", seed).usingRecursiveComparison(strict()).isEqualTo(message);
    }

    private static RecursiveComparisonConfiguration strict() {
        return RecursiveComparisonConfiguration.builder().build();
    }

    @Test
    void answersComeBack() {
        for (int i = 0; i < ROUNDS; i++) {
            assertAnswer(Scalars__Codec.INSTANCE, new Pair<>(samples.point(), samples.color()));
            assertAnswer(Everything__Codec.INSTANCE, samples.list(_ -> samples.text()));
            assertAnswer(HowFast__Codec.INSTANCE, random.nextDouble());
            assertAnswer(Narrow__Codec.INSTANCE, random.ints(random.nextInt(9)).toArray());
            assertAnswer(city.base.Watched__Codecs.Seen__Codec.INSTANCE, random.nextLong());
        }
    }

    private <R> void assertAnswer(QuestionCodec<?, R> codec, R answer) {
        int bound = codec.answerBound(answer);
        int offset = random.nextInt(100);

        int end = codec.writeAnswer(answer, block, offset);
        R back = codec.readAnswer(block, offset);

        assertThat(end - offset).as("seed %s", seed).isLessThanOrEqualTo(bound);
        assertThat(back).as("seed %s", seed).usingRecursiveComparison(strict()).isEqualTo(answer);
    }

    @Test
    void theBoundIsExactForTextsOfWideChars() {
        Narrow message = new Narrow("\u1234\u5678");

        assertThat(Narrow__Codec.INSTANCE.write(message, block, 0)).isEqualTo(4 + 2 * 2)
                .isEqualTo(Narrow__Codec.INSTANCE.bound(message));
    }

    @Test
    void listsAndMapsComeBackUnmodifiable() {
        Everything message = samples.everything();
        Everything__Codec.INSTANCE.write(message, block, 0);

        Everything back = Everything__Codec.INSTANCE.read(block, 0);

        assertThatThrownBy(() -> back.b().add("more")).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> back.g().add(List.of())).isInstanceOf(UnsupportedOperationException.class);
        Goods__Codec.INSTANCE.write(samples.goods(), block, 0);
        Goods goods = Goods__Codec.INSTANCE.read(block, 0);
        assertThatThrownBy(() -> goods.value().put("", 1)).isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void nullsAreRefusedByName() {
        assertRefused(() -> Narrow__Codec.INSTANCE.bound(new Narrow(null)), "Narrow.text");
        assertRefused(() -> Narrow__Codec.INSTANCE.write(new Narrow(null), block, 0), "Narrow.text");
        assertRefused(() -> city.Enter__Codec.INSTANCE.write(new Enter(null, 1), block, 0), "Enter.leader");
        assertRefused(() -> Scalars__Codec.INSTANCE.write(new Scalars(true, (byte) 1, (short) 1, 'a', 1, 1, 1, 1,
                Color.RED, Kind.FAR, Id.none(), new Point(1, 1), new Pair<>(1L, new Pair<>(null, Id.none())),
                new Nothing(), 1, 1, 1, 1), block, 0), "Pair.left");
        Everything holeyTree = samples.everything(new Tree("", Arrays.asList((Tree) null)));
        assertRefused(() -> Everything__Codec.INSTANCE.bound(holeyTree), "Tree.children[]");
        assertRefused(() -> Everything__Codec.INSTANCE.write(holeyTree, block, 0), "Tree.children[]");
        assertRefused(() -> Everything__Codec.INSTANCE.bound(samples.everything(null)), "Everything.j");
        assertRefused(() -> Everything__Codec.INSTANCE.writeAnswer(null, block, 0), "The answer to Everything");
        assertRefused(() -> Everything__Codec.INSTANCE.answerBound(null), "The answer to Everything");
        List<java.lang.String> holey = new ArrayList<>();
        holey.add(null);
        assertRefused(() -> Everything__Codec.INSTANCE.writeAnswer(holey, block, 0), "The answer to Everything[]");
        assertRefused(() -> HowFast__Codec.INSTANCE.writeAnswer(null, block, 0), "The answer to HowFast");
    }

    private static void assertRefused(Supplier<?> call, java.lang.String name) {
        assertThatThrownBy(call::get).isInstanceOf(IllegalArgumentException.class)
                .hasMessage(name + " is null; messages carry no nulls without @Nullable");
    }

    @Test
    void codecsSayWhatTheyAreFor() {
        assertThat(city.Tick__Codec.INSTANCE.essential()).isTrue();
        assertThat(Narrow__Codec.INSTANCE.essential()).isTrue();
        assertThat(Car__Codecs.Tick__Codec.INSTANCE.essential()).isFalse();
        assertThat(HowFast__Codec.INSTANCE.essential()).isFalse();
        assertThat(Car__Codecs.Tick__Codec.INSTANCE.type()).isEqualTo(Car.Tick.class);
        assertThat(Car__Codecs.Tick__Codec.INSTANCE.kind()).isEqualTo(MessageCodec.Kind.MESSAGE);
        assertThat(HowFast__Codec.INSTANCE.kind()).isEqualTo(MessageCodec.Kind.QUESTION);
        assertThat(city.Enter__Codec.INSTANCE.kind()).isEqualTo(MessageCodec.Kind.SPAWNING);
    }

    @Test
    void questionsDescribeTheirAnswers() {
        assertThat(Narrow__Codec.INSTANCE.answerSchema()).isEqualTo("[int]");
        assertThat(HowFast__Codec.INSTANCE.answerSchema()).isEqualTo("double");
        assertThat(Scalars__Codec.INSTANCE.answerSchema())
                .isEqualTo("(left (x double, y float), right {RED, GREEN, DARK_BLUE})");
    }
}
