package io.kay.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.World;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.message.Till.Pay;
import io.kay.message.Block;
import io.kay.test.ActorTestKit;

/** A value that changes while it is written arrives consistent, or its sender gets an exception. */
class ChangingValuesTest {

    private static final long AMOUNT = 100;
    private static final Pay NOTHING = pay(List.of());

    private final Till.Script script = new Till.Script();
    private final Engine system = builder().start();
    private final Id<Till> till = system.findOrSpawn(new Till.Open("one")).join();

    enum Way {
        SEND, BROADCAST, BY_KEY, SEND_ALL, TIMER, FROM_HANDLER, ANSWER_TO_OUTSIDE, ANSWER_TO_HANDLER
    }

    private ActorSystemBuilder builder() {
        return new ActorSystemBuilder().workers(1).actorType(ActorTypeDefinitions.of(Till.class), new Dependencies() {
            @Override
            public <T> T get(int position, Class<T> type) {
                return type.cast(script);
            }
        });
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private static Pay pay(List<Long> items) {
        return new Pay(List.of(items), Map.of(), new String[0], AMOUNT);
    }

    /** As a concurrent list that is changed between the calls of {@code size} and {@code iterator}. */
    private static <T> List<T> list(int size, Supplier<List<T>> elements) {
        return new AbstractList<>() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public T get(int index) {
                return elements.get().get(index);
            }

            @Override
            public Iterator<T> iterator() {
                return elements.get().iterator();
            }
        };
    }

    private static Map<String, Long> map(int size, Map<String, Long> entries) {
        return new AbstractMap<>() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public Set<Map.Entry<String, Long>> entrySet() {
                return entries.entrySet();
            }
        };
    }

    /** Each collection has two elements, whatever its size says. */
    private static Pay changing(int size) {
        return new Pay(list(size, () -> List.of(list(size, () -> List.of(7L, 8L)), List.of())),
                map(size, Map.of("a", 1L, "b", 2L)), new String[] {"x"}, AMOUNT);
    }

    private static void assertWhole(Pay pay) {
        assertThat(pay.lists()).containsExactly(List.of(7L, 8L), List.of());
        assertThat(pay.map()).isEqualTo(Map.of("a", 1L, "b", 2L));
        assertThat(pay.texts()).containsExactly("x");
        assertThat(pay.amount()).isEqualTo(AMOUNT);
    }

    private void inHandler(Consumer<World> code) {
        script.steps.add(world -> {
            code.accept(world);
            return NOTHING;
        });
        system.ask(till, new Till.Run()).join();
    }

    private List<Pay> paid(int count) {
        await().pollInterval(Duration.ofMillis(2)).until(() -> script.paid.size() >= count);
        return script.paid;
    }

    private void send(Way way, Pay pay) {
        switch (way) {
            case SEND -> system.send(till, pay);
            case BROADCAST -> system.send(system.all(Till.class), pay);
            case BY_KEY -> system.send(new KeyAddress<>(Till.class, "one"), pay);
            case SEND_ALL -> system.sendAll(List.of(pay), _ -> till, each -> each);
            case TIMER -> system.sendAfter(Duration.ZERO, till, pay);
            case FROM_HANDLER -> inHandler(world -> world.send(till, pay));
            case ANSWER_TO_OUTSIDE -> {
                script.steps.add(_ -> pay);
                script.paid.add(system.ask(till, new Till.Run()).join());
            }
            case ANSWER_TO_HANDLER -> inHandler(world -> {
                script.steps.add(_ -> pay);
                world.ask(till, new Till.Run()).thenSend(till, answer -> answer);
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void collectionsThatGrowOrShrinkArriveAsTheyWereIterated(Way way) {
        send(way, changing(1));
        assertWhole(paid(1).getLast());

        send(way, changing(3));
        assertWhole(paid(2).getLast());
    }

    @ParameterizedTest
    @EnumSource(names = {"SEND", "BROADCAST", "BY_KEY", "SEND_ALL", "TIMER"})
    void whatOutgrowsItsBlockIsRefusedAndLeavesItsNeighboursWhole(Way way) {
        String[] texts = {""};
        Pay longerText = new Pay(List.of(list(0, () -> {
            texts[0] = "x".repeat(100_000);
            return List.of();
        })), Map.of(), texts, AMOUNT);
        send(way, changing(2));

        for (Pay grown : List.of(pay(list(1, () -> Collections.nCopies(100_000, 7L))), longerText)) {
            assertThatThrownBy(() -> send(way, grown)).isInstanceOf(ConcurrentModificationException.class)
                    .hasMessageContaining("Pay grew while it was being written, and was not sent");
        }

        send(way, changing(2));
        assertThat(paid(2)).hasSize(2).allSatisfy(ChangingValuesTest::assertWhole);
    }

    @ParameterizedTest
    @EnumSource(names = {"FROM_HANDLER", "ANSWER_TO_HANDLER"})
    void aListMaySendWhileItIsWritten(Way way) {
        Function<World, Pay> lazy = world -> pay(list(1, () -> {
            world.send(till, changing(2));
            return List.of(9L);
        }));

        inHandler(world -> {
            if (way == Way.FROM_HANDLER) {
                world.send(till, lazy.apply(world));
            } else {
                script.steps.add(lazy);
                world.ask(till, new Till.Run()).thenSend(till, answer -> answer);
            }
        });

        assertWhole(paid(2).getFirst());
        assertThat(paid(2).getLast().lists()).containsExactly(List.of(9L));
    }

    /** Another machine would refuse the whole frame. */
    @Test
    @SuppressWarnings("IdentityHashMapUsage") // its iterator is meant to break the contract
    void aKeyThatTheIteratorMeetsTwiceIsWrittenOnce() {
        Map<String, Long> twice = new IdentityHashMap<>();
        twice.put("aa", 1L);
        twice.put("a".repeat(2), 1L);
        Pay pay = new Pay(List.of(), twice, new String[0], AMOUNT);
        MessageCodec<Object> codec = new MessageTypes(ActorTypeDefinitions.of(Till.class).handled()).of(pay).untyped();
        Block block = new Block(MemorySegment.ofArray(new byte[codec.bound(pay)]));

        int end = codec.write(pay, block, 0);

        assertThat(codec.check(block, 0, end)).isEqualTo(end);
        assertThat(((Pay) codec.read(block, 0)).map()).isEqualTo(Map.of("aa", 1L));
    }

    @Test
    void aDecimalIsCheckedWhenItIsWrittenToo() {
        Block block = new Block(MemorySegment.ofArray(new byte[64]));

        assertThatThrownBy(() -> Decimals.put(block, BigDecimal.valueOf(1, 1 << 16)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aQuestionToAllIsAsItWasWhenItWasAsked() {
        List<Long> items = new ArrayList<>(List.of(1L, 2L));
        try (Engine waiting = builder().build()) {
            waiting.send(new Till.Open("one"), NOTHING);
            var all = waiting.collect(waiting.all(Till.class), new Till.Sum(items), Collectors.toList());
            var page = waiting.askNext(waiting.all(Till.class), new Till.Sum(items), AnswerPage.START, 9);

            items.clear();
            waiting.start();

            assertThat(all.join()).containsExactly(3L);
            assertThat(page.join().answers()).containsExactly(3L);
        }
    }

    @Test
    void theMessageForAMissingReplyIsAsItWasWhenItWasGiven() {
        List<Long> items = new ArrayList<>(List.of(1L, 2L));

        inHandler(world -> {
            world.ask(new KeyAddress<>(Till.class, "nobody"), new Till.Run()).orElseSend(till, pay(items));
            items.clear();
        });

        assertThat(paid(1).getFirst().lists()).containsExactly(List.of(1L, 2L));
    }

    @Test
    void theTestKitCopiesTheMessageOfAFailureToo() {
        script.steps.add(world -> {
            List<Long> items = new ArrayList<>(List.of(1L, 2L));
            world.ask(new KeyAddress<>(Till.class, "nobody"), new Till.Run())
                    .orElseSend(world.all(Till.class), pay(items));
            items.clear();
            return NOTHING;
        });

        try (ActorTestKit kit = ActorTestKit.of(Till.class).dependency(Till.Script.class, script).inOrder()) {
            kit.send(kit.findOrSpawn(new Till.Open("one")), new Till.Run());
            kit.run();
        }

        assertThat(script.paid.getFirst().lists()).containsExactly(List.of(1L, 2L));
    }
}
