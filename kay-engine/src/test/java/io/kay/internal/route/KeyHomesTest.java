package io.kay.internal.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

class KeyHomesTest {

    private static final int KEYS = 10_000;

    private final SplittableRandom random = new SplittableRandom(42);

    private static KeyHomes homes(int own, List<List<Integer>> domains) {
        KeyHomes homes = new KeyHomes(own);
        homes.share(domains);
        return homes;
    }

    /** The only domain that spawns an instance with a key, found as a message finds it. */
    private static int last(long hash, List<List<Integer>> domains) {
        int domain = homes(0, domains).first(hash);
        Set<Integer> passed = new HashSet<>();
        for (int next = domain; next != KeyHomes.NONE; next = homes(next, domains).next(hash)) {
            assertThat(passed.add(next)).isTrue();
            domain = next;
        }
        return domain;
    }

    /** Other values would send a key to a domain that does not have its stored instance. */
    @Test
    void weightsNeverChange() {
        assertThat(KeyHomes.weight(0, 0x0000000000000000L)).isEqualTo(0xE220A8397B1DCDAFL);
        assertThat(KeyHomes.weight(1, 0x0000000000000000L)).isEqualTo(0x6E789E6AA1B965F4L);
        assertThat(KeyHomes.weight(2, 0x0000000000000001L)).isEqualTo(0x382FF84CB27281E9L);
        assertThat(KeyHomes.weight(7, 0xFFFFFFFFFFFFFFFFL)).isEqualTo(0xF99478F81DB91D39L);
        assertThat(KeyHomes.weight(8191, 0x0123456789ABCDEFL)).isEqualTo(0x9D73C41D90DE3A14L);
        assertThat(LongStream.rangeClosed(1, 8).mapToInt(homes(0, List.of(List.of(0, 1, 2)))::first))
                .containsExactly(2, 2, 2, 2, 0, 0, 0, 2);
    }

    @Test
    void aDomainAloneHasAllKeys() {
        assertThat(new KeyHomes(7).first(random.nextLong())).isEqualTo(7);
        assertThat(new KeyHomes(7).next(random.nextLong())).isEqualTo(KeyHomes.NONE);
    }

    @Test
    void domainsThatBeganTogetherShareTheKeysEvenlyAndNeedNoOther() {
        List<List<Integer>> domains = List.of(List.of(0, 1, 2, 12));
        Map<Integer, Integer> counts = new HashMap<>();
        for (int key = 0; key < KEYS; key++) {
            long hash = random.nextLong();
            assertThat(homes(0, domains).first(hash)).isEqualTo(last(hash, domains));
            counts.merge(last(hash, domains), 1, Integer::sum);
        }
        assertThat(counts.values()).hasSize(4).allMatch(count -> count > KEYS / 5 && count < KEYS / 3);
    }

    @Test
    void whatADomainGotBeforeItKnewTheOthersGoesToThem() {
        List<List<Integer>> domains = List.of(List.of(0, 1, 2));
        for (int key = 0; key < KEYS; key++) {
            long hash = random.nextLong();
            int home = last(hash, domains);
            assertThat(homes(0, domains).next(hash)).isEqualTo(home == 0 ? KeyHomes.NONE : home);
        }
    }

    @Test
    void aLaterDomainTakesOverItsShareAndNobodyElseSpawnsTheOthersElsewhere() {
        List<List<Integer>> before = List.of(List.of(0, 1), List.of(2));
        List<List<Integer>> after = List.of(List.of(0, 1), List.of(2), List.of(3));
        int taken = 0;
        for (int key = 0; key < KEYS; key++) {
            long hash = random.nextLong();
            assertThat(last(hash, after)).isIn(last(hash, before), 3);
            taken += last(hash, after) == 3 ? 1 : 0;
        }
        assertThat(taken).isBetween(KEYS / 5, KEYS / 3);
    }

    @Test
    void theKeysOfAnEndedDomainGoToTheOthers() {
        List<List<Integer>> before = List.of(List.of(0, 1, 2), List.of(3));
        List<List<Integer>> after = List.of(List.of(0, 2), List.of(3));
        for (int key = 0; key < KEYS; key++) {
            long hash = random.nextLong();
            int home = last(hash, before);
            assertThat(home == 1 || last(hash, after) == home).isTrue();
        }
    }
}
