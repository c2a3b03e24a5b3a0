package io.kay.internal.route;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import io.kay.Id;

class OtherDomainsTest {

    private final OtherDomains others = new OtherDomains(GuestIncarnations.of(1), GuestIncarnations.DOMAINS - 1, true);

    /** The id of an instance in the first page of a domain. */
    private static long page(int domain) {
        int incarnation = GuestIncarnations.of(domain).first();
        return Id.bits(OtherDomains.FIRST_GUEST, 1, incarnation >>> 4 << 16, (incarnation & 15) << 8 | 1);
    }

    @Test
    void pagesAreReachedThroughTheDomainThatTheyAreConnectedTo() {
        others.add(5);
        others.add(7);
        others.admit(OtherDomains.FIRST_GUEST);

        assertThat(others.placeOf(page(5))).isEqualTo(others.place(5));
        assertThat(others.placeOf(page(7))).isEqualTo(others.place(7));
        assertThat(others.placeOf(page(1))).isEqualTo(others.most());
        assertThat(others.placeOf(page(6))).isEqualTo(OtherDomains.UNKNOWN);
    }

    @Test
    void aDomainMayTakeOverTheShareOfOneThatEndsAtTheSameTime() {
        others.add(5);
        others.add(5 + GuestIncarnations.DOMAINS);
        others.remove(5);

        assertThat(others.placeOf(page(5 + GuestIncarnations.DOMAINS)))
                .isEqualTo(others.place(5 + GuestIncarnations.DOMAINS));
    }
}
