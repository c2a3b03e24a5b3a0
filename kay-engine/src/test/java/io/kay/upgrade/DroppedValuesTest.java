package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.upgrade.Wallets.Annotated;
import io.kay.upgrade.Wallets.Backfilled;
import io.kay.upgrade.Wallets.Emptied;
import io.kay.upgrade.Wallets.Journal;
import io.kay.upgrade.Wallets.Ledger;
import io.kay.upgrade.Wallets.Old;
import io.kay.upgrade.Wallets.Purse;
import io.kay.upgrade.Wallets.Register;
import io.kay.upgrade.Wallets.Renamed;
import io.kay.upgrade.Wallets.Till;

/** A start drops only the values that a setting names, and counts them. */
@Promise(page = "docs/changing-actors.md",
        value = "A start that would drop stored values is refused, unless a setting names them")
class DroppedValuesTest {

    private static final Till.Sell SELL = new Till.Sell(1, List.of(new Till.Item(1), new Till.Item(2)),
            Map.of("a", new Till.Item(3), "free", new Till.Item(0)), Optional.of(new Till.Item(4)));

    @TempDir private Path directory;
    @AutoClose private final Depot depot = new Depot();

    private ActorSystemBuilder committing(Class<?> version) {
        return depot.builder(version, directory).commits(true);
    }

    /** The first is in a snapshot, the others only in commits. */
    private Id<Old> storeWallets(long... balances) {
        Engine system = depot.start(committing(Old.class));
        Id<Old> last = Id.none();
        for (int i = 0; i < balances.length; i++) {
            last = system.findOrSpawn(new Old.Open("owner " + i, balances[i])).join();
        }
        depot.stop(system);
        return last;
    }

    private void assertRefused(Supplier<ActorSystemBuilder> builder, String... texts) {
        var before = Wallets.files(directory);
        assertThatThrownBy(builder.get()::dryRun).isInstanceOf(SnapshotException.class).hasMessageContainingAll(texts);
        assertThatThrownBy(builder.get()::start).isInstanceOf(SnapshotException.class).hasMessageContainingAll(texts);
        assertThat(Wallets.files(directory)).isEqualTo(before);
    }

    @Test
    void aRenamedFieldIsRefusedUntilItIsAnnotated() {
        Id<Old> id = storeWallets(0, 300, 500);

        assertRefused(() -> committing(Renamed.class), "Wallet drops balance (2 values) and adds credit",
                "@Formerly(\"balance\")", "kay.snapshot.discard-fields=Wallet.balance");

        Engine system = depot.start(committing(Annotated.class));
        assertThat(system.actors(Annotated.class).inspect(new Id<>(id.bits())).join().orElseThrow().state())
                .containsEntry("credit", 500L);
        assertThat(directory.resolve("before-upgrade")).doesNotExist();
    }

    @Test
    void switchingCommitsOffDoesNotAvoidTheRefusal() {
        storeWallets(500);

        assertRefused(() -> depot.builder(Renamed.class, directory), "Wallet drops balance (1 value)");
    }

    @Test
    void snapshotsAloneHaveTheSameRule() {
        Engine system = depot.start(depot.builder(Old.class, directory));
        system.findOrSpawn(new Old.Open("ann", 500)).join();
        depot.saveAndStop(system);

        assertRefused(() -> depot.builder(Renamed.class, directory), "Wallet drops balance");
        assertRefused(() -> depot.builder(Emptied.class, directory), "kay.snapshot.discard-fields=Wallet.balance");

        assertThat(depot.builder(Emptied.class, directory).discardFields(Set.of("Wallet.balance")).dryRun())
                .contains("Wallet.balance: 1 value dropped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Wallet", "balance", "Wallet.bal", "let.balance", "Purse.balance", "Wallet.credit", ""})
    void onlyTheNameOfTheFieldAllowsTheLoss(String other) {
        storeWallets(500);

        assertRefused(() -> committing(Renamed.class).discardFields(Set.of(other)), "Wallet drops balance");
        assertThat(committing(Renamed.class).discardFields(Set.of(other, "Wallet.balance")).dryRun())
                .contains("Wallet.balance: 1 value dropped");
    }

    @Test
    void aFieldThatIsOnlyRemovedNeedsTheSettingToo() {
        storeWallets(1, 2, 3);

        assertRefused(() -> committing(Emptied.class), "Wallet.balance (3 values)",
                "kay.snapshot.discard-fields=Wallet.balance");
        assertThat(depot.start(committing(Emptied.class).discardFields(Set.of("Wallet.balance"))).restoreReport())
                .contains("Wallet.balance: 3 values dropped");
    }

    @Test
    void zerosAreLostOnlyIfTheSuccessorWouldStartWithAnotherValue() {
        storeWallets(0, 0);

        assertRefused(() -> committing(Backfilled.class), "Wallet drops balance (2 values)");
        assertThat(depot.start(committing(Renamed.class)).restoreReport()).noneMatch(line -> line.contains("values"));
        assertThat(directory.resolve("before-upgrade")).doesNotExist();
    }

    @Test
    void eachKindOfFieldAndEachElementIsCounted() {
        Engine system = depot.start(committing(Ledger.class));
        List.of(0, 1, 2).forEach(number -> system.findOrSpawn(new Ledger.Open(number)).join());
        depot.stop(system);

        assertRefused(() -> committing(Journal.class), "place.x (2 values)", "reminder (2 values)",
                "byName.cents (4 values)",
                "adds place.east, warning, lines.amount");
        Set<String> named = Set.of("Ledger.place", "Ledger.lines", "Ledger.recent.cents", "Ledger.byDay.cents",
                "Ledger.byName.cents", "Ledger.tags", "Ledger.note", "Ledger.code", "Ledger.rate", "Ledger.tier",
                "Ledger.reminder");
        assertThat(committing(Journal.class).discardFields(named).dryRun())
                .filteredOn(line -> line.endsWith("values dropped"))
                .containsExactlyInAnyOrder("Ledger.place.x: 2 values dropped", "Ledger.lines.cents: 4 values dropped",
                        "Ledger.recent.cents: 4 values dropped", "Ledger.byDay.cents: 4 values dropped",
                        "Ledger.byName.cents: 4 values dropped", "Ledger.tags: 2 values dropped",
                        "Ledger.note: 2 values dropped", "Ledger.code: 2 values dropped",
                        "Ledger.rate: 2 values dropped", "Ledger.tier: 3 values dropped",
                        "Ledger.reminder: 2 values dropped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"timer", "panic", "inbox"})
    void aRenamedComponentOfAStoredMessageIsRefused(String place) {
        Engine system = depot.start(committing(Till.class).failurePolicy(FailurePolicy.PANIC));
        Id<Till> till = system.findOrSpawn(new Till.Open("a")).join();
        if (place.equals("timer")) {
            system.timer("sale").sendAfter(Duration.ofDays(1), till, SELL);
        } else {
            system.send(till, place.equals("panic") ? SELL : new Till.Sell(1, List.of(), Map.of(), Optional.empty()));
            depot.settle();
        }
        if (place.equals("inbox")) {
            system.send(till, SELL);
        }
        depot.stop(system);

        assertRefused(() -> committing(Register.class),
                "Wallets.Register.Sell drops items.cents (2 values), named.cents (2 values), gift.cents (1 value)",
                "and adds items.amount", "@Formerly(\"cents\")");
        assertThat(committing(Register.class).discardFields(Set.of("Sell.items.cents", "Register.Sell.named",
                "io.kay.upgrade.Wallets$Register$Sell.gift.cents")).dryRun())
                .contains("io.kay.upgrade.Wallets.Register.Sell.items.cents: 2 values dropped");
    }

    @Test
    void aRenamedComponentOfAKeptAnswerIsRefused() {
        Engine old = depot.start(committing(Till.class));
        old.ask(new Till.Open("a"), new Till.Total("r1")).join();
        depot.stop(old);

        assertRefused(() -> committing(Register.class),
                "Register.Total drops answer.cents (1 value) and adds answer.amount");
        Engine system = depot.start(committing(Register.class).discardFields(Set.of("Total.answer.cents")));
        assertThat(system.ask(new KeyAddress<>(Register.class, "a"), new Register.Total("r1")).join())
                .isEqualTo(new Register.Item(0));
    }

    @Test
    void aRenamedTypeIsToldHowToKeepItsName() {
        storeWallets(500);

        assertRefused(() -> committing(Purse.class), "@ActorType(name = \"Wallet\")");
    }

    @Test
    @Slow
    void allElementsOfALargeListAreCounted() {
        Engine system = depot.start(committing(Ledger.class));
        system.send(new Ledger.Open(0), new Ledger.Fill(100_000));
        depot.settle();
        depot.saveAndStop(system);

        assertRefused(() -> committing(Journal.class), "lines.cents (100000 values)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRemovedTypeWhoseInstancesAreNotBornYetIsRefused(boolean inSnapshot) {
        Engine system = depot.start(committing(Old.class).actorType(Till.class).failurePolicy(FailurePolicy.PANIC));
        system.send(new Till.Open("a"), SELL);
        depot.settle(); // the panic pauses the system
        system.send(new Old.Open("ann", 500), new Old.Close());
        if (inSnapshot) {
            system.snapshot().join();
        }
        depot.stop(system);

        assertRefused(() -> committing(Till.class), "1 instances of Wallet", "kay.snapshot.discard-types");
        assertThat(committing(Till.class).snapshots(SnapshotSettings.in(directory).discardTypes(Set.of("Wallet")))
                .dryRun()).contains("Wallet: 1 instances discarded");
    }
}
