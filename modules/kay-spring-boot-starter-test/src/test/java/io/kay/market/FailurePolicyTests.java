package io.kay.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.kay.Actors;
import io.kay.market.Stall.Open;
import io.kay.market.Stall.Sell;
import io.kay.market.Stall.Sold;
import io.kay.parking.ParkedMessages;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

@KayTest
class FailurePolicyTests {

    @Autowired ActorTestKit kay;
    @Autowired Actors<Stall> stalls;
    @Autowired ParkedMessages parked;
    @MockitoBean Prices prices;

    @Test
    void aFailureEndsTheTestUnlessItIsAllowedAndIsThenSeenParked() {
        kay.send(stalls.spawn(new Open()), new Sell(""));
        assertThatThrownBy(kay::run).hasMessageContaining("sold nothing");

        kay.allowFailures().advance(Duration.ofMinutes(2));
        assertThat(kay.parked()).singleElement().matches(one -> one.is(Sold.class) && one.attempts() == 4);
        assertThat(parked.count().join()).isOne();
    }
}
