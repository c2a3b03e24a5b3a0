package com.example.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;

import com.example.soak.Api.Lookup;
import com.example.soak.Customer.Entry;

/** Customers whose addresses never change, so each takeover must rebuild them in the index. */
final class Registry {

    private static final List<String> EMAILS =
            IntStream.range(0, 24).mapToObj(number -> "ada" + number + "@example.com").toList();

    private final Clients clients;

    Registry(Clients clients) {
        this.clients = clients;
    }

    void start() {
        for (int number = 0; number < EMAILS.size(); number++) {
            clients.get(Boolean.class, "register/" + number + "/" + EMAILS.get(number));
        }
    }

    private Lookup lookUp() {
        return clients.get(Lookup.class, "lookup/" + String.join(",", EMAILS));
    }

    /** Holds at any time. */
    void assertTheIndexHasAllResidents() {
        clients.await("a lookup by the index", () -> lookUp().usedIndex());
        assertThat(lookUp().found()).hasSameSizeAs(EMAILS)
                .containsExactlyInAnyOrder(clients.get(Entry[].class, "customers"));
    }
}
