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
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.row.RequestTable.Request;
import io.kay.internal.turn.request.RequestHash;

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

    private static Buy buy(String price, double weight) {
        return new Buy("order-1", new UUID(1, 2), Map.of(Fate.LIVE, new BigDecimal(price)), Optional.empty(),
                new double[] {weight}, 3);
    }

    /** The numbers are what kay 72ba3d1d stored for these messages. */
    @Test
    void aHashOfTheSpellingStillMatchesItsRetries() {
        MessageCodec<?> codec = ActorTypeDefinitions.of(Shop.class).handled().getFirst();
        long padded = -2268929021726873316L;
        long negativeZero = 8491874686030912268L;

        assertThat(RequestHash.asWritten(codec, buy("10.50", 0.5))).isEqualTo(padded);
        assertThat(RequestHash.isOfSpelling(padded, codec, buy("10.50", 0.5))).isTrue();
        assertThat(RequestHash.isOfSpelling(padded, codec, buy("10.5", 0.5))).isTrue();
        assertThat(RequestHash.isOfSpelling(padded, codec, buy("10.501", 0.5))).isFalse();
        assertThat(RequestHash.isOfSpelling(negativeZero, codec, buy("1E+3", -0.0))).isTrue();
    }
}
