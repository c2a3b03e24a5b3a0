package io.kay.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.kay.AskTimeoutException;
import io.kay.Id;
import io.kay.fixtures.Slow;
import io.kay.test.Buyer.Enter;
import io.kay.test.Buyer.Later;
import io.kay.test.Buyer.Parcels;
import io.kay.test.Buyer.Want;
import io.kay.test.Shop.Open;
import io.kay.test.Shop.Order;
import io.kay.test.Shop.Parcel;

/** Tests with several machines. */
@Slow
class SimulatedNetworkTest {

    private static final int SEEDS = 50;

    private final ActorTestKitBuilder market = ActorTestKit.of(Shop.class, Buyer.class).machines(3);

    @Test
    void messagesCrossMachines() {
        market.seeds(SEEDS, kay -> {
            Id<Shop> shop = kay.machine(0).spawn(new Open(3));
            Id<Buyer> buyer = kay.machine(1).spawn(new Enter(shop));

            kay.machine(2).send(buyer, new Want("pear"));

            kay.expect(new Order(buyer, "pear")).from(buyer).to(shop);
            kay.expect(new Parcel("pear")).from(shop).to(buyer);
            kay.expectNoMoreMessages();
            assertThat(kay.state(buyer)).containsEntry("parcels", 1);
        });
    }

    @Test
    void aBatchReachesInstancesHereAndOnOtherMachines() {
        market.seeds(SEEDS, kay -> {
            Id<Shop> shop = kay.machine(0).spawn(new Open(3));
            Id<Buyer> near = kay.machine(0).spawn(new Enter(shop));
            Id<Buyer> far = kay.machine(1).spawn(new Enter(shop));

            kay.machine(0).system().sendAll(List.of(near, far, near), buyer -> buyer, _ -> new Want("pear"));

            kay.expect(new Want("pear")).to(near);
            kay.expect(new Want("pear")).to(far);
            kay.run();
            assertThat(kay.state(near)).containsEntry("parcels", 2);
            assertThat(kay.state(far)).containsEntry("parcels", 1);
        });
    }

    @Test
    void questionsAndBroadcastsReachAllMachines() {
        market.seeds(SEEDS, kay -> {
            Id<Shop> shop = kay.spawn(new Open(9));
            List<Id<Buyer>> buyers = List.of(kay.spawn(new Enter(shop)), kay.machine(1).spawn(new Enter(shop)),
                    kay.machine(2).spawn(new Enter(shop)));
            kay.run();

            kay.machine(1).send(kay.system().all(Buyer.class), new Want("plum"));
            kay.run();

            assertThat(buyers).allSatisfy(buyer -> assertThat(kay.ask(buyer, new Parcels())).isOne());
            assertThat(kay.machine(2)
                    .collect(kay.system().all(Buyer.class), new Parcels(), Collectors.summingInt(count -> count)))
                    .isEqualTo(3);
        });
    }

    @Test
    void whatIsSentDuringACutArrivesAfterIt() {
        market.seeds(SEEDS, kay -> {
            Id<Shop> shop = kay.machine(0).spawn(new Open(3));
            Id<Buyer> buyer = kay.machine(1).spawn(new Enter(shop));
            kay.run();

            kay.network().cutOneWay(0, 1);
            kay.machine(1).send(buyer, new Want("pear"));
            kay.run();
            assertThat(kay.state(buyer)).containsEntry("parcels", 0);

            kay.network().heal();
            kay.run();
            assertThat(kay.state(buyer)).containsEntry("parcels", 1);
        });
    }

    @Test
    void aQuestionTimesOutDuringACut() {
        market.seeds(SEEDS, kay -> {
            Id<Shop> shop = kay.machine(0).spawn(new Open(3));
            Id<Buyer> buyer = kay.machine(0).spawn(new Enter(shop));
            kay.run();

            kay.network().cut(0, 1);
            CompletableFuture<Integer> parcels = kay.machine(1).system().ask(buyer, new Parcels());
            kay.advance(Duration.ofMinutes(1));

            assertThatThrownBy(parcels::join).hasCauseInstanceOf(AskTimeoutException.class);
        });
    }

    @Test
    void aFrozenMachineStandsStillWithItsTimers() {
        market.seeds(SEEDS, kay -> {
            Id<Shop> shop = kay.machine(0).spawn(new Open(3));
            Id<Buyer> buyer = kay.machine(1).spawn(new Enter(shop));
            kay.machine(1).send(buyer, new Later(5, "pear"));
            kay.run();

            kay.network().freeze(1);
            kay.advance(Duration.ofSeconds(10));
            assertThat(kay.state(buyer)).containsEntry("parcels", 0);

            kay.network().thaw(1);
            kay.run();
            assertThat(kay.state(buyer)).containsEntry("parcels", 1);
        });
    }

    @Test
    void theSameSeedGivesTheSameTraceWhateverIsDisturbed() {
        Set<List<String>> traces = new HashSet<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            List<String> trace = disturbedTrace(seed);

            assertThat(disturbedTrace(seed)).isEqualTo(trace);
            traces.add(trace);
        }

        assertThat(traces).hasSizeGreaterThan(SEEDS / 2);
    }

    private List<String> disturbedTrace(long seed) {
        try (ActorTestKit kay = market.seed(seed)) {
            kay.network().faults().disconnect(0.2).cut(0.05).freeze(0.05);
            Id<Shop> shop = kay.spawn(new Open(100));
            for (int machine = 0; machine < 3; machine++) {
                kay.machine(machine).spawn(new Enter(shop));
            }
            kay.run();
            for (int machine = 0; machine < 3; machine++) {
                kay.machine(machine).send(kay.system().all(Buyer.class), new Want("plum"));
            }
            kay.run();
            assertThat(kay.state(shop)).containsEntry("stock", 91);
            return kay.trace();
        }
    }

    @Test
    void aMachineThatIsNotThereIsNamed() {
        try (ActorTestKit kay = market.inOrder()) {
            assertThatThrownBy(() -> kay.machine(3)).hasMessage(
                    "There is no machine 3: the test has 3; see machines(...) of its builder");
            assertThatThrownBy(() -> kay.network().cut(0, 3)).hasMessage("There is no machine 3; use 0 to 2");
        }
        assertThatThrownBy(() -> market.machines(0)).hasMessage("machines is 0; use 1 to 64");
    }
}
