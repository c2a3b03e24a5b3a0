package city;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.sun.management.ThreadMXBean;
import io.kay.Id;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Seeds;
import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.QuestionCodec;
import io.kay.message.Block;
import org.junit.jupiter.api.Test;

/** Bytes from another process are checked before they are read. */
class MalformedMessageCheck {

    private static final int SAMPLES = 100;
    private static final int MUTATIONS = Effort.count(50_000, 200_000);
    private static final int CAPACITY = 1 << 16;
    /** Objects of nested records and empty lists take this many times their bytes in a message, and less. */
    private static final int HEAP_PER_BYTE = 64;
    private static final int HEAP_PER_MESSAGE = 4096;

    private final long seed = Seeds.first();
    private final Random random = new Random(seed);
    private final Samples samples = new Samples(random);
    private final MemorySegment bytes = Arena.ofAuto().allocate(CAPACITY);
    private final Block block = new Block(bytes);
    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private interface Check {
        int check(Block block, int from, int to);
    }

    private interface Read {
        Object read(Block block, int offset);
    }

    /** A message or an answer as it was written, and what its codec does with it. */
    private record Written(java.lang.String name, Block bytes, int size, Check check, Read read) {}

    private <M> Written message(MessageCodec<M> codec, M message) {
        int end = codec.write(message, block, 0);
        return new Written(codec.type().getName(), copy(end), end, codec::check, codec::read);
    }

    private <R> Written answer(QuestionCodec<?, R> codec, R answer) {
        int end = codec.writeAnswer(answer, block, 0);
        return new Written("The answer to " + codec.type().getName(), copy(end), end, codec::checkAnswer,
                codec::readAnswer);
    }

    private Block copy(int size) {
        Block copy = new Block(Arena.ofAuto().allocate(Math.max(1, size)));
        copy.copyFrom(block, 0, 0, size);
        return copy;
    }

    /** One of each kind: all scalars, enums, texts, ids, records, arrays, lists, and all of them nested. */
    private List<Written> oneOfEachKind() {
        return List.of(message(Scalars__Codec.INSTANCE, samples.scalars()),
                message(Everything__Codec.INSTANCE, samples.everything()),
                message(Narrow__Codec.INSTANCE, new Narrow(samples.text())),
                message(Meet__Codec.INSTANCE, samples.meet()),
                message(Visits__Codec.INSTANCE, samples.visits()),
                message(Wishes__Codec.INSTANCE, samples.wishes()),
                message(Costs__Codec.INSTANCE, samples.costs()),
                message(Goods__Codec.INSTANCE, samples.goods()),
                message(HowFast__Codec.INSTANCE, new HowFast()),
                message(city.Enter__Codec.INSTANCE, new Enter(new Id<>(random.nextLong()), random.nextLong())),
                message(Route__Codec.INSTANCE, samples.route(3)),
                answer(Scalars__Codec.INSTANCE, new Pair<>(samples.point(), samples.color())),
                answer(Everything__Codec.INSTANCE, samples.list(_ -> samples.text())),
                answer(Narrow__Codec.INSTANCE, random.ints(random.nextInt(9)).toArray()),
                answer(Meet__Codec.INSTANCE, samples.visit()),
                answer(Visits__Codec.INSTANCE, samples.list(_ -> samples.instant())),
                answer(Wishes__Codec.INSTANCE, samples.optional(samples::instant)),
                answer(Costs__Codec.INSTANCE, samples.decimal()),
                answer(Goods__Codec.INSTANCE, samples.map(samples::instant, () -> samples.tree(1))),
                answer(HowFast__Codec.INSTANCE, random.nextDouble()),
                answer(Route__Codec.INSTANCE, samples.route(2)));
    }

    private List<Written> manyOfEachKind() {
        return IntStream.range(0, SAMPLES).boxed().flatMap(_ -> oneOfEachKind().stream()).collect(Collectors.toList());
    }

    @Test
    void whatWasWrittenPassesAndEndsWhereItWasWritten() {
        for (Written written : manyOfEachKind()) {
            int from = random.nextInt(100);
            block.copyFrom(written.bytes(), 0, from, written.size());

            int exact = written.check().check(block, from, from + written.size());
            int withMoreBehind = written.check().check(block, from, CAPACITY);

            assertThat(exact).as("%s, seed %s", written.name(), seed).isEqualTo(from + written.size());
            assertThat(withMoreBehind).as("%s, seed %s", written.name(), seed).isEqualTo(exact);
        }
    }

    @Test
    void whatWasCutIsRefused() {
        for (Written written : manyOfEachKind()) {
            if (written.size() > 0) {
                int to = random.nextInt(written.size());

                assertThatThrownBy(() -> written.check().check(written.bytes(), 0, to))
                        .as("%s, seed %s", written.name(), seed)
                        .isInstanceOf(MalformedMessageException.class);
            }
        }
    }

    @Test
    void whateverPassesCanBeRead() {
        List<Written> all = manyOfEachKind();
        int passed = 0;
        for (int i = 0; i < MUTATIONS; i++) {
            Written written = all.get(random.nextInt(all.size()));
            int to = mutate(written);
            try {
                int end = written.check().check(block, 0, to);
                assertReadable(written, end, to);
                passed++;
            } catch (MalformedMessageException e) {
                // refused: nobody reads it
            }
        }
        assertThat(passed).as("seed %s", seed).isBetween(MUTATIONS / 10, MUTATIONS * 9 / 10);
    }

    /** Puts a copy with some wrong bytes into the block, sometimes shorter or longer, and returns where it ends. */
    private int mutate(Written written) {
        int size = written.size();
        block.copyFrom(written.bytes(), 0, 0, size);
        int to = switch (random.nextInt(4)) {
            case 0 -> random.nextInt(size + 1);
            case 1 -> size + random.nextInt(64);
            default -> size;
        };
        for (int i = size; i < to; i++) {
            block.putByte(i, (byte) random.nextInt());
        }
        for (int changes = random.nextInt(4); changes > 0 && to > 0; changes--) {
            int at = random.nextInt(to);
            switch (random.nextInt(3)) {
                case 0 -> block.putByte(at, (byte) random.nextInt());
                case 1 -> block.putByte(at, (byte) (block.getByte(at) ^ 1 << random.nextInt(8)));
                default -> block.putInt(at, random.nextInt() >> random.nextInt(32));
            }
        }
        return to;
    }

    /** Reads from a block that ends where the message does, so that a byte outside would be an error. */
    private void assertReadable(Written written, int end, int to) {
        if (end < 0 || end > to) {
            throw new AssertionError(written.name() + " ends at " + end + " of " + to + ", seed " + seed);
        }
        Block alone = new Block(bytes.asSlice(0, end));
        long limit = HEAP_PER_MESSAGE + (long) HEAP_PER_BYTE * end;
        long least = read(written, alone);
        for (int again = 0; again < 20 && least > limit; again++) { // the JVM also counts what is left of a buffer
            least = Math.min(least, read(written, alone));
        }
        if (least > limit) {
            throw new AssertionError(written.name() + " of " + end + " bytes took " + least + ", seed " + seed);
        }
    }

    /** Reads a message and returns how many bytes of heap that took. */
    private long read(Written written, Block alone) {
        long before = threads.getCurrentThreadAllocatedBytes();
        try {
            written.read().read(alone, 0);
        } catch (IllegalArgumentException e) {
            if (!"far".equals(e.getMessage())) { // the constructor of Point
                throw new AssertionError(written.name() + ", seed " + seed, e);
            }
        } catch (RuntimeException e) {
            throw new AssertionError(written.name() + ", seed " + seed, e);
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void aCheckThatPassesAllocatesNothing() {
        List<Written> all = manyOfEachKind();
        all.removeIf(written -> written.name().endsWith("city.Goods")); // keys are compared with those before them
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 1000 && least > 0; round++) { // the JVM allocates while it warms up
            long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < all.size(); i++) {
                Written written = all.get(i);
                written.check().check(written.bytes(), 0, written.size());
            }
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }

        assertThat(least).isZero();
    }

    @Test
    void errorsNameTheRecordAndTheComponent() {
        Scalars__Codec.INSTANCE.write(samples.scalars(), block, 0);
        block.putByte(0, (byte) 2);
        assertRefused(() -> Scalars__Codec.INSTANCE.check(block, 0, CAPACITY),
                "Scalars.a: a boolean is neither true nor false");

        Scalars__Codec.INSTANCE.write(samples.scalars(), block, 0);
        block.putShort(30, (short) 3);
        assertRefused(() -> Scalars__Codec.INSTANCE.check(block, 0, CAPACITY),
                "Scalars.i: the enum has no such constant");
        assertRefused(() -> Scalars__Codec.INSTANCE.check(block, 0, 50), "Scalars.a: bytes are missing from here on");

        Meet__Codec.INSTANCE.write(samples.meet(), block, 0);
        block.putInt(8, 1_000_000_000);
        assertRefused(() -> Meet__Codec.INSTANCE.check(block, 0, CAPACITY), "Visit.at.nano: the number is out of range");

        block.putByte(0, (byte) 2);
        assertRefused(() -> Wishes__Codec.INSTANCE.checkAnswer(block, 0, CAPACITY),
                "The answer to Wishes: a boolean is neither true nor false");

        block.putInt(0, 3 << 1 | 1);
        assertRefused(() -> Narrow__Codec.INSTANCE.check(block, 0, 4 + 5),
                "Narrow.text: the text is longer than the message");
        block.putInt(0, -1);
        assertRefused(() -> Narrow__Codec.INSTANCE.check(block, 0, CAPACITY),
                "Narrow.text: the text is longer than the message");
        assertRefused(() -> Narrow__Codec.INSTANCE.checkAnswer(block, 0, CAPACITY),
                "The answer to Narrow: the message is too short for the number of elements");
        block.putInt(0, 1 << 30);
        assertRefused(() -> Everything__Codec.INSTANCE.checkAnswer(block, 0, CAPACITY),
                "The answer to Everything: the message is too short for the number of elements");
    }

    @Test
    void aKeyThatIsThereTwiceIsRefused() {
        Map<Instant, Tree> answer = Map.of(Instant.EPOCH, new Tree("", List.of()), Instant.MAX, new Tree("", List.of()));
        int end = Goods__Codec.INSTANCE.writeAnswer(answer, block, 0);
        int entry = (end - Integer.BYTES) / 2;
        assertThat(Goods__Codec.INSTANCE.checkAnswer(block, 0, end)).isEqualTo(end);

        block.copyFrom(block, Integer.BYTES, Integer.BYTES + entry, entry);

        assertRefused(() -> Goods__Codec.INSTANCE.checkAnswer(block, 0, end),
                "The answer to Goods.key: the map has this key twice");
    }

    private static void assertRefused(Supplier<?> check, java.lang.String message) {
        assertThatThrownBy(check::get).isInstanceOf(MalformedMessageException.class).hasMessage(message);
    }

    @Test
    void aRecordInsideItselfHasALimit() {
        Route deepest = new Route("", List.of());
        for (int depth = 1; depth < BlockCheck.MAX_DEPTH; depth++) {
            deepest = new Route("", List.of(deepest));
        }
        int end = Route__Codec.INSTANCE.write(deepest, block, 0);
        assertThat(Route__Codec.INSTANCE.check(block, 0, end)).isEqualTo(end);

        Route deeper = new Route("", List.of(deepest));
        assertThatThrownBy(() -> Route__Codec.INSTANCE.bound(deeper)).hasMessageContaining("more than 256 levels");
        int tooDeep = Route__Codec.INSTANCE.write(deeper, block, 0);
        assertRefused(() -> Route__Codec.INSTANCE.check(block, 0, tooDeep),
                "Route: records are nested more than " + BlockCheck.MAX_DEPTH + " levels deep");
    }
}
