package io.kay.cluster;

import static io.kay.cluster.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.UnknownMessageException;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.link.Channel;
import io.kay.internal.link.StreamId;

/** An old and a new pod run one of two domains each, as in the middle of an update. */
@Slow
class MixedVersionsTest {

    private static final Duration DAY = Duration.ofDays(1);
    private static final int PURSES = 16;

    private static Version first;
    private static Version second;

    private final Queue<DeadLetter> dead = new ConcurrentLinkedQueue<>();
    private Pods pods;
    private ClusteredSystem old;
    private ClusteredSystem updated;
    /** The front of the new pod. */
    private Engine front;
    /** A purse in the domain of each. */
    private Purse onOld;
    private Purse onNew;

    private record Purse(int key, Id<Object> id) {

        int domain() {
            return Id.domain(id.bits());
        }
    }

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        first = Version.first(folder);
        second = Version.second(folder);
    }

    @AfterAll
    static void unload() throws IOException {
        first.close();
        second.close();
    }

    @BeforeEach
    void beginUpdate(@TempDir Path cache) {
        pods = new Pods(new MemoryStore(cache));
        old = start(first);
        List<Purse> purses = IntStream.range(0, PURSES)
                .mapToObj(key -> new Purse(key, old.system().findOrSpawn(first.birth("Purse.Open", key)).join()))
                .toList();
        updated = start(second);
        Pods.awaitSpread(old, updated);
        front = updated.system();
        int moved = updated.systems().getFirst().domain();
        onNew = purses.stream().filter(purse -> purse.domain() == moved).findFirst().orElseThrow();
        onOld = purses.stream().filter(purse -> purse.domain() != moved).findFirst().orElseThrow();
    }

    @AfterEach
    void close() {
        pods.close();
        assertThat(dead).isEmpty();
    }

    private ClusteredSystem start(Version version) {
        return start(version, UnaryOperator.identity());
    }

    private ClusteredSystem start(Version version, UnaryOperator<ActorSystemBuilder> settings) {
        ClusteredSystem pod =
                pods.join(2, () -> settings.apply(version.addTo(Pods.withoutClerks()).deadLetters(dead::add)));
        pod.start();
        return pod;
    }

    private static long ask(ClusteredSystem pod, Version version, Purse purse, String question) {
        return Passbooks.answer(() -> pod.system().ask(purse.id, version.question(question)));
    }

    /** A key that no purse has, in the domain of one. Keys of all types are shared alike, so a bell shows where. */
    private int freeKeyBeside(Purse purse) {
        return IntStream.iterate(PURSES, key -> key + 1)
                .filter(key -> Id.domain(front.findOrSpawn(second.birth("Bell.Cast", key)).join().bits())
                        == purse.domain())
                .findFirst()
                .orElseThrow();
    }

    private void killNewPodAndAwaitRefusal(String... reason) {
        pods.kill(updated);
        eventually(() -> assertThat(old.table().whyNotRunning(onNew.domain()).orElse("")).contains(reason));
        assertThat(old.systems()).hasSize(1);
    }

    private ClusteredSystem restartNewPod() {
        ClusteredSystem next = start(second);
        Pods.awaitSpread(old, next);
        return next;
    }

    @Test
    void aDomainWithValuesOfANewFieldWaitsForItsVersion() {
        front.send(onNew.id, second.message("Purse.Earn", 14L));
        assertThat(ask(updated, second, onNew, "Purse.Points")).as("once the message is handled").isEqualTo(14);

        killNewPodAndAwaitRefusal("Purse.points (1 value)", "kay.snapshot.discard-fields=Purse.points");

        assertThat(ask(restartNewPod(), second, onNew, "Purse.Points")).isEqualTo(14);
    }

    @Test
    void aZeroIsNotBackfilledASecondTime() {
        assertThat(front.ask(second.birth("Card.Issue", onNew.key), second.question("Card.Limit")).join()).isZero();

        killNewPodAndAwaitRefusal("kay.snapshot.discard-fields=Card.limit");

        Engine next = restartNewPod().system();
        assertThat(next.ask(second.birth("Card.Issue", onNew.key), second.question("Card.Limit")).join()).isZero();
    }

    @Test
    void aRequestIsNotForgotten() {
        assertThat(front.ask(onNew.id, second.question("Purse.Redeem", 7L)).join()).isOne();

        killNewPodAndAwaitRefusal("kay.snapshot.discard-fields=Purse.requests");

        assertThat(restartNewPod().system().ask(onNew.id, second.question("Purse.Redeem", 7L)).join()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"instance", "constant", "timer", "timer to a new type", "waiting message"})
    void theOldPodDeclinesWhateverElseItHasNoPlaceFor(String what) {
        String reason = switch (what) {
            case "instance" -> {
                front.findOrSpawn(second.birth("Voucher.Print", onNew.key)).join();
                yield "kay.snapshot.discard-types";
            }
            case "constant" -> {
                front.send(onNew.id, second.message("Purse.Paint"));
                yield "BLUE";
            }
            case "timer" -> {
                front.sendAfter(DAY, onNew.id, second.message("Purse.Tip", 1L, 2L));
                yield "kay.snapshot.discard-fields=mall.Mall.Purse.Tip.points";
            }
            case "timer to a new type" -> {
                front.send(onNew.id, second.message("Purse.Remind"));
                yield "kay.snapshot.discard-types=Voucher";
            }
            default -> {
                front.send(onNew.id, second.message("Purse.Pass", "birth", onOld.id, freeKeyBeside(onOld)));
                yield "kay.snapshot.discard-messages";
            }
        };
        assertThat(ask(updated, second, onNew, "Purse.Cents")).as("once the message is handled").isZero();

        killNewPodAndAwaitRefusal(reason);
    }

    @Test
    void aDomainWithoutNewDataGoesBackAndANewTypeKeepsItsNumber() {
        front.send(onNew.id, second.message("Purse.Pay", 3L));
        pods.kill(updated);
        Pods.awaitSpread(old);
        assertThat(ask(old, first, onNew, "Purse.Cents")).isEqualTo(3);

        ClusteredSystem next = restartNewPod();
        old.close();
        Pods.awaitSpread(next);

        for (Engine domain : next.systems()) {
            assertThat(Id.type(domain.all(second.type("Voucher")).bits()))
                    .isEqualTo(next.table().numbers().types().get("Voucher"));
        }
    }

    @Test
    void aNewStartOfTheOldVersionDropsOnlyWhatItsSettingsName() {
        old.close();
        Pods.awaitSpread(updated);
        front.send(front.all(second.type("Purse")), second.message("Purse.Earn", 1L));
        front.send(front.all(second.type("Purse")), second.message("Purse.Pay", 3L));
        assertThat(List.of(onOld, onNew)).allMatch(purse -> ask(updated, second, purse, "Purse.Cents") == 3);
        int claims = pods.store.claims();

        assertThatThrownBy(() -> start(first)).hasMessageContaining("kay.snapshot.discard-fields=Purse.points");

        assertThat(pods.store.claims()).isEqualTo(claims);
        assertThat(ask(updated, second, onOld, "Purse.Points")).isOne();

        ClusteredSystem undone = start(first, builder -> builder.discardFields(Set.of("Purse.points")));
        updated.close();
        Pods.awaitSpread(undone);

        assertThat(List.of(onOld, onNew)).allMatch(purse -> ask(undone, first, purse, "Purse.Cents") == 3);
    }

    @Test
    void namedTypesAndRequestsMayGo(@TempDir Path unused) {
        front.send(onNew.id, second.message("Purse.Remind"));
        front.ask(onNew.id, second.question("Purse.Redeem", 7L)).join();
        killNewPodAndAwaitRefusal("kay.snapshot.discard-fields=Purse.requests kay.snapshot.discard-types=Voucher");

        ClusteredSystem undone = start(first, builder -> builder.discardFields(Set.of("Purse.requests"))
                .snapshots(SnapshotSettings.in(unused).discardTypes(Set.of("Voucher"))));

        assertThat(ask(undone, first, onNew, "Purse.Cents")).isOne();
    }

    @Test
    void aSendThatTheOtherVersionCannotReadThrowsAndHoldsNothingUp() {
        var earn = second.message("Purse.Earn", 1L);
        var pay = second.message("Purse.Pay", 1L);
        var gift = second.birth("Purse.Gift", freeKeyBeside(onOld));

        assertThat(Stream.<Runnable>of(() -> front.send(onOld.id, earn),
                () -> front.send(second.purse(onOld.key), earn),
                () -> front.send(front.all(second.type("Purse")), earn),
                () -> front.sendAll(List.of(onOld), Purse::id, _ -> earn),
                () -> front.together(() -> front.send(onOld.id, earn)),
                () -> front.send(second.birth("Purse.Open", onOld.key), earn), () -> front.send(gift, pay),
                () -> front.sendAfter(DAY, onOld.id, earn),
                () -> front.send(onOld.id, second.message("Purse.Tip", 1L, 0L)),
                () -> front.send(onOld.id, second.message("Ringable.Ring")),
                () -> old.system().send(onNew.id, first.message("Purse.Tip", 1L))))
                .allSatisfy(
                        call -> assertThatThrownBy(call::run).hasMessageContainingAll("mall.Mall$", "Nothing was sent")
                                .isInstanceOfSatisfying(UnknownMessageException.class,
                                        e -> assertThat(e.mayTakeEffect()).isFalse()));
        assertThat(List.of(front.ask(onOld.id, second.question("Purse.Points")), front.findOrSpawn(gift),
                front.ask(gift, second.question("Purse.Cents"))))
                .allSatisfy(call -> assertThatThrownBy(call::join).hasCauseInstanceOf(UnknownMessageException.class));
        front.send(onOld.id, pay);
        assertThat(ask(updated, second, onOld, "Purse.Cents")).isOne();

        old.close();
        Pods.awaitSpread(updated);
        front.send(onOld.id, earn);

        assertThat(ask(updated, second, onOld, "Purse.Points")).isOne();
    }

    /** The handler sends one cent in some way that only the new version knows, and then ten in a way that both know. */
    @ParameterizedTest
    @ValueSource(strings = {"id", "key", "all", "birth", "handler", "trait"})
    void aHandlersMessageWaitsForAVersionThatReadsIt(String how) {
        int key = how.equals("birth") ? freeKeyBeside(onOld) : onOld.key;
        front.send(onNew.id, second.message("Purse.Pass", how, onOld.id, key));
        awaitWaiting(old, onNew);
        assertThat(ask(old, first, onOld, "Purse.Cents")).as("while nothing may overtake it").isZero();

        old.close();

        long beside = how.equals("birth") ? 10 : 11;
        eventually(() -> assertThat(ask(updated, second, onOld, "Purse.Cents")).isEqualTo(beside));
        assertThat(front.ask(second.purse(key), second.question("Purse.Cents")).join() % 10).isOne();
    }

    @Test
    void anOldMessageWaitsUntilItsSenderIsUpdated() {
        old.system().send(onOld.id, first.message("Purse.PassTip", onNew.id));
        awaitWaiting(updated, onOld);

        old.close();

        eventually(() -> assertThat(ask(updated, second, onNew, "Purse.Cents")).isOne());
        assertThat(updated.streamsHeldUp()).isEmpty();
    }

    @Test
    void aBroadcastToANewTypeHoldsNothingUp() {
        front.send(onNew.id, second.message("Purse.Pass", "to vouchers", onOld.id, 0));

        eventually(() -> assertThat(ask(old, first, onOld, "Purse.Cents")).isEqualTo(10));
    }

    private static void awaitWaiting(ClusteredSystem receiver, Purse sender) {
        Engine domain = receiver.systems().getFirst();
        StreamId stream = new StreamId(sender.domain(), domain.domain(), Channel.USER);
        eventually(() -> assertThat(receiver.streamsHeldUp()).containsExactly(stream));
    }
}
