package io.kay.jdbc;

import static io.kay.fixtures.Pod.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;

import io.kay.fixtures.Pod;
import io.kay.fixtures.Relay;
import io.kay.jdbc.Logbook.Call;

/** Starts processes of {@link OdometerMain}. Each reaches the database through a relay of its own. */
abstract class OdometerFixture extends StoreFixture {

    Logbook logbook;

    private final Map<String, Relay> relays = new HashMap<>();

    @BeforeEach
    void openLogbook() throws IOException {
        logbook = new Logbook(temp);
    }

    Pod launch(String name, boolean asPod) throws IOException {
        Relay relay = closing(new Relay(Postgres.port()));
        relays.put(name, relay);
        String url = Postgres.source(relay.port()).getUrl() + "&user=" + database.getUser() + "&password="
                + database.getPassword();
        return closing(new Pod(temp, name, OdometerMain.class,
                List.of("--pod=" + asPod, "--database=" + url, "--schema=" + schema, "--logbook=" + temp)));
    }

    static void tell(Pod process, String command) {
        var _ = process.call(Boolean.class, command, Pod.PATIENCE);
    }

    private Relay relay(Pod process) {
        return Objects.requireNonNull(relays.get(process.name()));
    }

    /** Lets all its connections to the database fail, also the later ones. */
    void cut(Pod process, Relay.Fault fault) {
        relay(process).failNew(fault);
        relay(process).failAll(fault);
    }

    void reconnect(Pod process) {
        relay(process).failNew(null);
        relay(process).failAll(Relay.Fault.DROP);
    }

    /** Reads an odometer in one process, and tells whether no process has heard from the database meanwhile. */
    private boolean needsNoStatement(Pod reader, int odometer) {
        relays.values().forEach(Relay::countAnew);
        tell(reader, "read/" + odometer);
        return relays.values().stream().flatMap(relay -> relay.steps().stream()).noneMatch(Relay.Step::answer);
    }

    /**
     * Without leases, each read would take a statement, and the test would show nothing about them. Heartbeats and renewals
     * take statements too, so a rate would depend on the machine's speed. Call it while nobody writes.
     */
    void awaitLeases(Pod reader) {
        List<Integer> open = new ArrayList<>(IntStream.range(0, OdometerLoad.SINGLES).boxed().toList());
        EVENTUALLY.alias("reads without statements").until(() -> {
            open.removeIf(odometer -> needsNoStatement(reader, odometer));
            return open.size() <= OdometerLoad.SINGLES / 2;
        });
    }

    /** Waits until each kind of call was answered again, and each odometer that is advanced singly has advanced. */
    void awaitProgress() {
        Map<Call, Long> calls = logbook.answered();
        long[] miles = IntStream.range(0, OdometerLoad.SINGLES).mapToLong(logbook::miles).toArray();
        EVENTUALLY.alias("progress beyond " + calls + " and " + Arrays.toString(miles))
                .until(() -> !logbook.violations().isEmpty()
                        || (calls.entrySet().stream().allMatch(old -> logbook.answered(old.getKey()) > old.getValue())
                                && IntStream.range(0, miles.length).allMatch(one -> logbook.miles(one) > miles[one])));
        assertNoViolation();
    }

    void assertNoViolation() {
        List<String> violations = logbook.violations();
        assertThat(violations.stream().limit(10)).as("the first of %d violations", violations.size()).isEmpty();
    }

    /** How often a domain was claimed so far, summed over all domains. */
    long claims() {
        return Long.parseLong(sql("select sum(epoch) from kay_domain").getFirst());
    }
}
