package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.SnapshotException;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.link.DomainIdentity;
import io.kay.upgrade.Parcels.First;
import io.kay.upgrade.Parcels.Parcel;
import io.kay.upgrade.Parcels.Parcel.Scan;
import io.kay.upgrade.Parcels.Second;
import io.kay.upgrade.Parcels.Third;

/** Two domains are upgraded while one has not confirmed the messages of the other. */
class StoredFramesTest {

    private static final int TIMERS = 8;

    @TempDir private Path directory;
    @AutoClose private final Depot before = new Depot();
    @AutoClose private final Depot after = new Depot();

    private final Engine[] domains = new Engine[2];
    private Id<Parcel> far;

    private ActorSystemBuilder builder(Depot depot, Class<?> version, int domain, String... discarded) {
        return depot.builder(version, directory.resolve("domain-" + domain), discarded)
                .domain(new DomainIdentity(domain, 1, version.getName().hashCode() & 0xFFFF_FFFFL, Map.of()));
    }

    private void start(Depot depot, Class<?> version, String... discarded) {
        for (int domain = 0; domain < domains.length; domain++) {
            domains[domain] = builder(depot, version, domain, discarded).build();
            depot.simulation.network().join(domains[domain].endpoint(), domains[domain].streams());
        }
        depot.start(domains[0]);
        depot.start(domains[1]);
        depot.settle();
    }

    @BeforeEach
    void storeUnconfirmedMessages() {
        start(before, First.class);
        int code = 0;
        First.Pack pack;
        Id<First> box;
        do {
            pack = new First.Pack("K" + code++, 1);
            box = domains[0].findOrSpawn(pack).join();
        } while (Id.domain(box.bits()) == 0);
        far = new Id<>(box.bits());
        before.settle();

        Id<First> near;
        do {
            near = domains[0].findOrSpawn(new First.Pack("K" + code++, 1)).join();
        } while (Id.domain(near.bits()) == 1);
        var _ = domains[1].ask(near, new First.Price(1));
        before.settle();

        before.simulation.network().cutOneWay(0, 1);
        domains[0].send(near, new First.Offer(5)); // the receiver checks the bytes of this answer too
        before.settle();
        domains[0].send(box, new Scan(1));
        domains[0].send(box, First.SHIP);
        domains[0].send(domains[0].actors(First.class).key(pack.code()), First.SHIP);
        domains[0].send(pack, First.SHIP);
        domains[0].send(box, new Scan(2));
        for (int i = 0; i < TIMERS; i++) {
            domains[0].timer("pick-up " + i).sendAfter(Duration.ofSeconds(1), box, First.SHIP);
        }
        assertThat(domains[0].timers()).as("the others are on the way to their home").hasSizeLessThan(TIMERS);
        before.settle();
        before.saveAndStop(domains[0]);
        before.saveAndStop(domains[1]);
    }

    private void sendAnother() {
        domains[0].send(far, new Scan(3));
        after.settle();
        assertThat(after.simulation.network().isDrained()).isTrue();
    }

    @Test
    void theyArriveConvertedAndInOrder() {
        start(after, Second.class);
        sendAnother();

        assertThat(after.log.handled).containsExactly(new Scan(1), Second.SHIP, Second.SHIP, Second.SHIP, new Scan(2),
                new Scan(3));
    }

    @Test
    void namedTimersReachTheirHomeConverted() {
        start(after, Second.class);
        after.log.handled.clear();

        after.advance(Duration.ofSeconds(2));

        assertThat(after.log.handled).hasSize(TIMERS).containsOnly(Second.SHIP);
    }

    @Test
    void aRefusalNamesTheReceiver() {
        assertThatThrownBy(builder(after, Third.class, 0, "Price")::build).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll("an unconfirmed frame to domain 1", "kay.snapshot.discard-messages");
    }

    @Test
    void discardedMessagesLeaveNoGapInTheStream() {
        start(after, Third.class, "Ship", "Pack", "Price");
        sendAnother();

        assertThat(after.log.handled).containsExactly(new Scan(1), new Scan(2), new Scan(3));
    }
}
