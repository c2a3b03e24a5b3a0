package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.SubscriptionLostException.Reason;
import io.kay.subscription.Subscriptions;

/** An owner that does not reach its database cannot know whether a successor emits. */
@Slow
@Promise(page = "docs/out-of-kay.md#subscriptions", value = "A subscriber has no silent gap while the database is away")
class SubscribersInOutageTest extends StoreFixture {

    public record Call(String text) {}

    @ActorType
    public static class Crier {

        private World world;
        @Key private String town;

        public List<Call> listen() { return List.of(new Call("hear ye")); }

        public void cry(String text) { world.emit(new Call(text)); }
    }

    /** Keeps the texts, and the reason of a loss. */
    private record Client(List<Object> heard) implements Flow.Subscriber<Call> {

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Call call) {
            heard.add(call.text());
        }

        @Override
        public void onError(Throwable failure) {
            heard.add(failure instanceof SubscriptionLostException lost ? lost.reason() : failure);
        }

        @Override
        public void onComplete() {
            heard.add("completed");
        }
    }

    private static List<Object> listen(Engine system) {
        Client client = new Client(new CopyOnWriteArrayList<>());
        Subscriptions.of(system)
                .subscribe(system.actors(Crier.class).key("York"), Call.class, Crier::listen)
                .subscribe(client);
        await().untilAsserted(() -> assertThat(client.heard).containsExactly("hear ye"));
        return client.heard;
    }

    @Test
    void anIdleOwnerEndsItsSubscriptionsAndTakesNewOnesWhenTheDatabaseIsBack() throws IOException {
        DatabaseProxy network = closing(new DatabaseProxy());
        JdbcStore store = store(network.source(), settings().timeout(Duration.ofSeconds(3)));
        Engine owner = closing(
                new ActorSystemBuilder().actorType(Crier.class).askTimeout(LONG).commits(true).store(store).start());
        Actors<Crier> criers = owner.actors(Crier.class);
        List<Object> before = listen(owner);

        network.cut();
        await().untilAsserted(() -> assertThat(before).containsExactly("hear ye", Reason.INTERRUPTED));

        network.leadTo(Postgres.port());
        await().ignoreExceptions().untilAsserted(() -> criers.of("York").cry("to nobody"));
        List<Object> after = listen(owner);
        criers.of("York").cry("all is well");
        await().untilAsserted(() -> assertThat(after).containsExactly("hear ye", "all is well"));
    }
}
