package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.Message;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.fixtures.Promise;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/** The scans prove that a handler only reads its message or calls nobody, and otherwise say what they have found. */
@SuppressWarnings({"ArrayRecordComponent", "UnusedVariable", "kay"}) // the handlers are only scanned
@Promise(page = "docs/performance.md#stay-in-the-fast-loop",
        value = "A broadcast shares a message only if nobody can change it")
class HandlerScanTest {

    public record Point(int x, int y) {}

    public record Grid(int width, float[] cells) {
        float at(int x, int y) {
            return cells[y * width + x];
        }
    }

    public record Rain(double[] drops) implements Message<Subject> {}

    public record Hail(double[] stones) implements Message<Subject> {}

    public static class Box {
        int content;

        int content() {
            return content;
        }
    }

    public interface Oracle {
        int guess();
    }

    static final class Helpers {
        static Oracle oracle = () -> 0;
        static Object kept = "";

        static int[] same(int[] numbers) {
            return numbers;
        }

        static int sum(int[] numbers, int from) {
            return from == numbers.length ? 0 : numbers[from] + sum(numbers, from + 1);
        }

        static int ask(World world, Id<Subject> other) {
            return world.of(Subject.class, other).total();
        }
    }

    @ActorType
    public static class Subject {
        private World world;
        private Id<Subject> other = Id.none();
        private int total;
        private long wide;
        private String name = "";
        private Point target = new Point(0, 0);
        private byte[] bytes = new byte[0];
        private Box box;

        public int total() { return total; }

        public void loops(int[] numbers, long step) {
            for (int each : numbers) {
                wide += each * step;
            }
            int[] own = new int[1];
            own[0] += total;
        }

        public void nests(int[][] rows) { total = rows[0][1] + rows.length; }

        public void delegates(int[] numbers) { total = first(numbers) + Helpers.sum(numbers, 0); }

        int first(int[] numbers) { return Helpers.same(numbers)[0]; }

        public void asksRecord(Grid grid) { total = (int) grid.at(1, 2); }

        public void keepsValues(String[] names, Point[] points) {
            name = names[0];
            target = points[0];
        }

        public void copies(byte[] given) {
            bytes = given.clone();
            System.arraycopy(given, 0, bytes, 0, 1);
            Arrays.copyOf(given, 2)[0] = 1;
        }

        public void searches(int[] numbers) { total = Arrays.binarySearch(numbers, 1) + Arrays.stream(numbers).sum(); }

        public void captures(int[] numbers) { total = IntStream.range(0, 2).map(i -> numbers[i]).sum(); }

        public void iterates(ArrayList<Box> boxes) {
            for (Box each : boxes) {
                total += each.content;
            }
        }

        @Receive
        void rain(Rain rain, World given) { total = (int) rain.drops()[0]; }

        @Receive
        void hail(Hail hail) { hail.stones()[0] = 0; }

        @SuppressWarnings("kay")
        public void writes(long[] numbers) { numbers[0]++; }

        @SuppressWarnings("kay")
        public void writesInside(int[][] rows) { rows[0][0] = 1; }

        public void writesInCopy(int[][] rows) { rows.clone()[0][0] = 1; }

        public void writesResult(int[] numbers) { Helpers.same(numbers)[0] = 1; }

        public void writesEither(int[] numbers) { (total > 0 ? new int[1] : numbers)[0] = 1; }

        public void writesNextTime(int[] numbers) {
            int[] current = new int[1];
            for (int i = 0; i < 2; i++) {
                current[0] = 1;
                current = numbers;
            }
        }

        public void writesWhenCaught(int[] numbers) {
            int[] current = new int[1];
            try {
                current = numbers;
                total = 1 / total;
                current = new int[1];
            } catch (ArithmeticException _) {
                current[0] = 1;
            }
        }

        @SuppressWarnings("kay")
        public void writesInLambda(int[] numbers) { IntStream.range(0, 2).forEach(i -> numbers[i] = 0); }

        @SuppressWarnings("kay")
        public void writesPart(Grid grid) { grid.cells()[0] = 1; }

        @SuppressWarnings("kay")
        public void writesElement(List<Box> boxes) { boxes.getFirst().content = 1; }

        public void writesEach(List<Box> boxes) { boxes.forEach(each -> each.content = 1); }

        @SuppressWarnings("kay")
        public void adds(ArrayList<Integer> numbers) { numbers.add(1); }

        @SuppressWarnings("kay")
        public void sorts(int[] numbers) { Arrays.sort(numbers); }

        @SuppressWarnings("kay")
        public void overwrites(int[] numbers) { System.arraycopy(new int[1], 0, numbers, 0, 1); }

        public void keeps(byte[] given) { bytes = given; }

        public void shares(int[] numbers) { Helpers.kept = numbers; }

        public void wraps(int[] numbers) { Helpers.kept = new int[][] {numbers}; }

        public void supplies(int[] numbers) { Helpers.kept = (Supplier<int[]>) () -> numbers; }

        public int[] returns(int[] numbers) { return numbers; }

        public void mayBeOverridden(Box given) { total = given.content(); }

        public void sends() { world.send(Subject.class, other, it -> it.total()); }

        public void calls() { total = world.of(Subject.class, other).total(); }

        public void callsByHelper() { Helpers.kept = (IntSupplier) () -> Helpers.ask(world, other); }

        public void consults() { total = Helpers.oracle.guess(); }

        public void leaks() { Helpers.kept = this; }

        public int opens() { return box.content; }
    }

    private static final ActorTypeDefinition<Subject> TYPE = ActorTypeDefinitions.of(Subject.class);

    private static int handler(String name) {
        return IntStream.range(0, TYPE.handled().size())
                .filter(each -> TYPE.handled().get(each).type().getSimpleName().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"loops", "nests", "delegates", "asksRecord", "keepsValues", "copies", "searches", "captures",
                    "iterates", "rain"})
    void aMessageThatIsOnlyReadIsShared(String name) {
        assertThat(TYPE.handled().get(handler(name)).carriesArrays()).isTrue();
        assertThat(HandlerScan.whyCopied(TYPE, handler(name))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"hail, changes it", "writes, changes it", "writesInside, changes it", "writesResult, changes it",
            "writesEither, changes it", "writesNextTime, changes it", "writesWhenCaught, changes it",
            "writesInLambda, changes it", "writesPart, changes it", "writesElement, changes it",
            "writesInCopy, passes it to int[][].clone", "writesEach, passes it to List.forEach",
            "adds, passes it to ArrayList.add", "sorts, passes it to Arrays.sort",
            "overwrites, passes it to System.arraycopy", "keeps, keeps it in the field bytes",
            "shares, keeps it in the field kept", "wraps, keeps it in an array", "supplies, returns it from a lambda",
            "returns, returns it", "mayBeOverridden, passes it to Box.content"})
    void anyOtherIsCopied(String name, String deed) {
        assertThat(HandlerScan.whyCopied(TYPE, handler(name))).hasValue("Subject." + name + " " + deed);
    }

    @Test
    void aCallIsFoundAtAnyDepthAndUnknownCodeCountsAsOne() {
        assertThat(HandlerScan.whyCalling(TYPE, handler("sends"))).isEmpty();
        assertThat(HandlerScan.whyCalling(TYPE, handler("delegates"))).isEmpty();
        assertThat(HandlerScan.whyCalling(TYPE, handler("calls"))).hasValue("Subject.calls uses World.of");
        assertThat(HandlerScan.whyCalling(TYPE, handler("callsByHelper"))).hasValue("Helpers.ask uses World.of");
        assertThat(HandlerScan.whyCalling(TYPE, handler("consults")))
                .hasValue("Subject.consults uses Oracle.guess, whose code kay does not know");
    }

    @Test
    void costlyFieldsAreNamed() {
        assertThat(HandlerScan.whyAllFields(TYPE, handler("leaks"))).hasValue("Subject.leaks hands out this");
        assertThat(HandlerScan.whyAllFields(TYPE, handler("opens"))).isEmpty();
        assertThat(HandlerScan.comparedField(TYPE, handler("opens"))).hasValue("box");
        assertThat(HandlerScan.comparedField(TYPE, handler("calls"))).isEmpty();
    }
}
