package io.kay.internal.reply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.ActorSystem;
import io.kay.Message;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/** Work that reads a final field captures the actor, although it uses no state. */
class OffloadedFieldsTest {

    /** What an actor gets from its constructor. */
    static final class Prices {

        final List<Integer> quoted = new CopyOnWriteArrayList<>();

        int of(int amount) {
            return 3 * amount;
        }
    }

    @ActorType
    abstract static class Trader implements Actor<Trader> {

        record Open(int amount) implements Spawning<Trader> {}

        record Quoted(int price) implements Message<Trader> {}

        private final Prices prices;

        Trader(Prices prices) {
            this.prices = prices;
        }

        @Spawn
        void open(Open open, World world) {
            world.offload(() -> prices.of(open.amount())).thenSend(id(), Quoted::new);
            world.offload(new Callable<Integer>() {

                @Override
                public Integer call() {
                    return prices.of(100);
                }
            }).thenSend(id(), Quoted::new);
            world.offload(() -> {
                this.prices.quoted.add(1);
            }).thenSend(id(), _ -> new Quoted(2));
        }

        @Receive
        void quoted(Quoted quoted) {
            prices.quoted.add(quoted.price());
        }
    }

    @Test
    void workMayReadFinalFieldsOfItsActor() {
        Prices prices = new Prices();
        Dependencies dependencies = new Dependencies() {

            @Override
            public <T> T get(int index, Class<T> type) {
                return type.cast(prices);
            }
        };

        try (ActorSystem system = new ActorSystemBuilder().workers(1)
                .actorType(ActorTypeDefinitions.of(Trader.class), dependencies)
                .start()) {
            system.spawn(new Trader.Open(14));
            await().until(() -> prices.quoted.size() == 4 || system.isPanicked());
        }

        assertThat(prices.quoted).containsExactlyInAnyOrder(42, 300, 1, 2);
    }
}
