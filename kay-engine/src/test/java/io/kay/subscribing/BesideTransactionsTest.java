package io.kay.subscribing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.query.Query;
import io.kay.subscription.SubscriptionLostException.Reason;
import io.kay.subscription.Subscriptions;
import io.kay.transaction.Transactions;
import io.kay.transaction.Unique;

/** A client subscribes while a transaction is open, and reads the state without its change. So it must hear of that. */
@Slow
@Promise(page = "docs/out-of-kay.md#subscriptions", value = "A subscriber has no silent gap beside an open transaction")
class BesideTransactionsTest {

    public record Status(String status) {}

    public record Steps(List<String> all) {}

    @ActorType
    public static class Parcel {

        private World world;
        @Key private int number;
        private String status = "";
        @Unique private @Nullable String label;

        public void set(String next) {
            status = next;
            announce(next);
        }

        public void announce(String text) { world.emit(new Status(text)); }

        public void setBySteps(String next) {
            status = next;
            List<String> steps = new ArrayList<>(List.of(next));
            world.emit(new Steps(steps));
            steps.clear();
        }

        public void stick(String text) {
            label = text;
            set(text);
        }

        public Fate lose() {
            set("lost");
            return Fate.DIE;
        }
    }

    private final Engine system = new ActorSystemBuilder().workers(2)
            .partitions(1)
            .actorType(Parcel.class)
            .askTimeout(Duration.ofMinutes(1))
            .start();
    private final Actors<Parcel> parcels = system.actors(Parcel.class);
    private final Subscriptions subscriptions = Subscriptions.of(system);
    private final Semaphore goOn = new Semaphore(0);

    @AfterEach
    void stop() {
        goOn.release();
        system.close();
    }

    private Id<Parcel> packed() {
        parcels.of(1).set("packed");
        return parcels.find(1).join().orElseThrow();
    }

    /** Returns when a transaction has made its calls. It stays open until {@link #goOn} is released. */
    private void open(Runnable calls, boolean commits) {
        CompletableFuture<Object> called = new CompletableFuture<>();
        var _ = CompletableFuture.runAsync(() -> Transactions.of(system).run(() -> {
            calls.run();
            called.complete(true);
            goOn.acquireUninterruptibly();
            if (!commits) {
                throw new RefusedException("No");
            }
        }), Thread::startVirtualThread).exceptionally(failure -> {
            called.completeExceptionally(failure);
            return null;
        });
        called.join();
    }

    private void readAndGoOn(String... statuses) {
        assertThat(Query.from(parcels).list(Status.class).join()).map(Status::status).containsExactly(statuses);
        goOn.release();
    }

    private static void assertGets(Listener<Status> client, String... statuses) {
        await().untilAsserted(() -> assertThat(client.values).map(Status::status).containsExactly(statuses));
    }

    @Test
    void theFirstSubscriberGetsWhatIsCommittedAfterItBegan() {
        Id<Parcel> parcel = packed();
        open(() -> parcels.of(1).set("sent"), true);

        Listener<Status> client = Listener.to(subscriptions.subscribe(parcel, Status.class));
        readAndGoOn("packed");

        assertGets(client, "sent");
    }

    @Test
    void itDoesAlsoIfTheInstanceOnlyAnnouncesTheChangeOfAnother() {
        Id<Parcel> parcel = packed();
        open(() -> {
            parcels.of(2).set("sent");
            parcels.of(1).announce("2 is sent");
        }, true);

        Listener<Status> client = Listener.to(subscriptions.subscribe(parcel, Status.class));
        readAndGoOn("packed");

        assertGets(client, "2 is sent");
    }

    @Test
    void aSubscriberByKeyGetsTheValuesOfABirthAndOfADeath() {
        var _ = packed();
        open(() -> {
            parcels.of(1).lose();
            parcels.of(2).set("new");
        }, true);

        Listener<Status> ofDying = Listener.to(subscriptions.subscribe(parcels.key(1), Status.class));
        Listener<Status> ofNewborn = Listener.to(subscriptions.subscribe(parcels.key(2), Status.class));
        readAndGoOn("packed");
        parcels.of(2).set("later");

        assertGets(ofNewborn, "new", "later");
        assertGets(ofDying, "lost");
        await().until(() -> ofDying.completed);
    }

    @Test
    void aTransactionThatRollsBackGivesNothing() {
        Id<Parcel> parcel = packed();
        open(() -> parcels.of(1).set("never"), false);

        Listener<Status> byId = Listener.to(subscriptions.subscribe(parcel, Status.class));
        Listener<Status> byKey = Listener.to(subscriptions.subscribe(parcels.key(1), Status.class));
        readAndGoOn("packed");
        parcels.of(1).set("later");

        assertGets(byId, "later");
        assertGets(byKey, "later");
    }

    @Test
    void aHandlerThatWaitsForAUniqueValueReachesWhoSubscribesMeanwhile() {
        Id<Parcel> parcel = packed();
        open(() -> parcels.of(2).stick("fragile"), false);
        parcels.send(1, first -> first.stick("fragile"));

        Listener<Status> client = Listener.to(subscriptions.subscribe(parcel, Status.class));
        readAndGoOn("packed");

        assertGets(client, "fragile");
    }

    @Test
    void aValueThatCanChangeArrivesAsItWasEmittedOrItsLossIsTold() {
        Id<Parcel> parcel = packed();
        open(() -> parcels.of(1).setBySteps("sent"), true);
        Listener<Steps> firstOfAll = Listener.to(subscriptions.subscribe(parcel, Steps.class));
        readAndGoOn("packed");
        await().untilAsserted(() -> assertThat(firstOfAll.lost()).isEqualTo(Reason.UNREADABLE));

        open(() -> parcels.of(1).setBySteps("delivered"), true);
        Listener<Steps> later = Listener.to(subscriptions.subscribe(parcel, Steps.class));
        readAndGoOn("sent");

        await().untilAsserted(() -> assertThat(later.values).containsExactly(new Steps(List.of("delivered"))));
    }
}
