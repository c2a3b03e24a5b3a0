package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.test.ActorTestKit;

/** A call may get a new object, but only if nobody can tell that the constructor has run again. */
@SuppressWarnings({"UnusedVariable", "kay"}) // most classes are only scanned
class NewObjectsTest {

    private static final AtomicInteger MADE = new AtomicInteger();
    private static String setting = "";

    static class WithBean {
        private final Runnable bean;
        private final AtomicInteger shared = MADE;
        private List<String> names = new ArrayList<>();
        private Id<Counting> friend = Id.none();
        private String text = "";

        WithBean(Runnable bean) {
            this.bean = Objects.requireNonNull(bean);
        }
    }

    static class WithCache {
        private final List<String> cache = new ArrayList<>();
    }

    static class WithBuffer {
        private final int[] buffer = new int[4];
    }

    static class WithSetting {
        private final String atStart = setting;
    }

    static class Inheriting extends WithCache {}

    @ActorType
    public static class Counting {
        @SuppressWarnings("kay") // it counts the runs of the constructor
        private final int serial = MADE.incrementAndGet();
        @Key private String name;

        public String describe() {
            return name + serial;
        }
    }

    @ActorType
    public static class Stock {
        @Key private String name;
        private Map<Long, Integer> pieces = new HashMap<>();

        public List<String> replaceAfterReads() {
            List<Integer> before = new ArrayList<>(Arrays.asList(pieces.get(1L), pieces.put(1L, 1), pieces.put(1L, 2)));
            before.addAll(Arrays.asList(pieces.get(1L), pieces.put(2L, 3), pieces.get(1L), pieces.remove(1L)));
            before.addAll(Arrays.asList(pieces.put(1L, 4), pieces.get(2L)));
            pieces.clear();
            before.add(pieces.put(2L, 5));
            return before.stream().map(String::valueOf).toList();
        }
    }

    @Test
    void aConstructorIsTrivialIfItOnlyKeepsItsArgumentsAndSetsState() {
        assertThat(ClassScan.of(WithBean.class).hasTrivialConstructor()).isTrue();
        assertThat(List.of(WithCache.class, WithBuffer.class, WithSetting.class, Inheriting.class, Counting.class))
                .noneMatch(type -> ClassScan.of(type).hasTrivialConstructor());
    }

    @Test
    void anyOtherDoesNotRunForACall() {
        try (ActorTestKit kay = ActorTestKit.of(Counting.class).inOrder()) {
            Counting ann = kay.actors(Counting.class).of("ann");
            String first = ann.describe();
            int made = MADE.get();

            assertThat(ann.describe()).isEqualTo(first);
            assertThat(MADE).hasValue(made);
        }
    }

    @Test
    void aMapThatRemembersItsLastReadReturnsWhatAHashMapDoes() {
        try (ActorTestKit kay = ActorTestKit.of(Stock.class).inOrder()) {
            assertThat(kay.actors(Stock.class).of("nails").replaceAfterReads())
                    .isEqualTo(new Stock().replaceAfterReads());
        }
    }
}
