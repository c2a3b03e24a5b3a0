package com.example.kit.slice;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

import io.kay.Id;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

@KayTest(useDefaultFilters = false)
@Slow
class OnlyActorsTests {

    @Autowired ActorTestKit kay;

    @Test
    void withoutTheComponentsATestSendsTheResultsOfTasksItself() {
        Id<Order> order = kay.spawn(new Order.Place(120));
        assertThat(kay.published()).containsExactly(new Order.Charge(120));

        kay.send(order, new Order.Charged(120));
        assertThat(kay.published(Order.Paid.class)).containsExactly(new Order.Paid(order, 120));
    }
}
