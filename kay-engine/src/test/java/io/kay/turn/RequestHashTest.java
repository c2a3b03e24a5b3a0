package io.kay.turn;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Message;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.dispatch.ActorTypeDefinitions;
import io.kay.message.MessageTypes;
import io.kay.state.RequestTable.Request;

class RequestHashTest {

    @ActorType
    abstract static class Shop implements Actor<Shop> {

        @Receive
        void buy(Buy buy) {}
    }

    record Buy(@RequestId String id, UUID buyer, Map<Fate, BigDecimal> prices, Optional<Instant> time, double[] weights,
            long count) implements Message<Shop> {}

    /** Other values would make each remembered request a new one, or a conflict, after an upgrade of kay. */
    @Test
    void theStoredHashesNeverChange() {
        Buy buy = new Buy("order-1", new UUID(1, 2), Map.of(Fate.LIVE, BigDecimal.TEN, Fate.DIE, BigDecimal.ONE),
                Optional.of(Instant.EPOCH), new double[] {0.5}, 3);
        MessageTypes types = new MessageTypes(ActorTypeDefinitions.of(Shop.class).handled());

        assertThat(RequestHash.of(types.of(buy).untyped(), buy))
                .isEqualTo(new Request(-3042373499556358441L, -1430356785447410456L, -362408178, -1047752084,
                        627970099529251473L));
    }
}
