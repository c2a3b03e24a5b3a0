package io.kay.cluster.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** Crashes, failed writes, partitions, bad networks and changes of the voters, in any order. */
@Slow
class RandomRaftTest {

    private static final String ALL = "abcdef";

    @Test
    void allApplyTheSameEntriesOnceAndNoAnsweredOneIsLost() {
        Seeds.of(RandomRaftTest.class, 3, 5).forEach(RandomRaftTest::run);
    }

    private static void run(long seed) {
        VirtualGroup group = new VirtualGroup("abc", new SplittableRandom(seed).nextLong());
        Random random = group.random;
        group.flushMillis = random.nextInt(30);
        group.maxLatency = 1 + random.nextInt(40);
        int loss = random.nextInt(10);
        group.lost = packet -> {
            if (random.nextInt(50) == 0) {
                group.deliver(packet, random.nextInt(8_000));
            }
            return random.nextInt(100) < loss;
        };
        group.start(ALL);
        Map<String, CompletableFuture<String>> answers = new TreeMap<>();
        for (int step = 0; step < 200; step++) {
            answers.put("entry " + step, group.propose(some(random, 1), "entry " + step));
            group.run(random.nextInt(400));
            assertThat(group.all()).flatMap(machine -> machine.failures).allMatch(text -> text.contains("No space"));
            disturb(group, some(random, 1));
        }

        group.lost = _ -> false;
        repair(group);
        VirtualGroup.names(ALL).forEach(name -> group.commit(name, "last of " + name));
        group.changeVoters(group.wanted);
        List<String> entries = group.awaitEqual();
        assertThat(entries).doesNotHaveDuplicates().containsExactlyElementsOf(group.history.values());
        answers.forEach((entry, answer) -> {
            if (answer.isDone() && !answer.isCompletedExceptionally()) {
                assertThat(answer).isCompletedWithValue(String.valueOf(entries.indexOf(entry) + 1));
            }
        });
    }

    private static void disturb(VirtualGroup group, String name) {
        Random random = group.random;
        switch (random.nextInt(40)) {
            case 0, 1 -> group.start(name);
            case 2 -> group.start(some(random, 4));
            case 3 -> group.apart = some(random, 1 + random.nextInt(3));
            case 4, 5 -> group.wanted = some(random, 1 + 2 * random.nextInt(3));
            case 6 -> {
                group.stop(name);
                group.start(name);
            }
            case 7 -> {
                group.file(name).writesUntilFull = random.nextInt(10);
                group.file(name).failsLate = random.nextBoolean();
            }
            case 8, 9 -> repair(group);
            default -> {}
        }
    }

    private static void repair(VirtualGroup group) {
        group.apart = "";
        for (String name : VirtualGroup.names(ALL)) {
            group.file(name).writesUntilFull = Integer.MAX_VALUE;
            if (!group.get(name).failures.isEmpty()) {
                group.start(name);
            }
        }
    }

    private static String some(Random random, int count) {
        List<String> names = new ArrayList<>(VirtualGroup.names(ALL));
        Collections.shuffle(names, random);
        return names.stream().limit(count).sorted().collect(Collectors.joining());
    }
}
