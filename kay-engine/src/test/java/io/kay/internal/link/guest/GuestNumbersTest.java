package io.kay.internal.link.guest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.internal.link.guest.GuestNumbers.Use;
import io.kay.internal.route.GuestIncarnations;
import io.kay.internal.route.OtherDomains;

class GuestNumbersTest {

    private static final int ALL = OtherDomains.LAST_GUEST - OtherDomains.FIRST_GUEST + 1;

    @Test
    void eachUseOfANumberIsAnotherIncarnation() {
        GuestNumbers numbers = new GuestNumbers(null, GuestIncarnations.all(), 0);
        Set<Use> uses = new HashSet<>();

        for (int i = 0; i < 3 * ALL; i++) {
            Use use = Objects.requireNonNull(numbers.take());
            assertThat(uses.add(use)).isTrue();
            numbers.giveBack(use);
        }
    }

    @Test
    void thereAreNoMoreGuestsThanNumbers() {
        GuestNumbers numbers = new GuestNumbers(null, GuestIncarnations.all(), 0);
        for (int i = 0; i < ALL; i++) {
            assertThat(numbers.take()).isNotNull();
        }

        assertThat(numbers.take()).isNull();
    }

    @Test
    void domainsThatExistAtTheSameTimeGiveDifferentIncarnations() {
        Set<Integer> given = new HashSet<>();

        for (int domain = 1000; domain < 1000 + GuestIncarnations.DOMAINS; domain++) {
            GuestIncarnations own = GuestIncarnations.of(domain);
            for (int before = 0; before < own.to() - own.from(); before++) {
                assertThat(own.contains(own.after(before))).isTrue();
                given.add(own.after(before));
            }
        }

        assertThat(given).hasSize(1 << 16);
    }
}
