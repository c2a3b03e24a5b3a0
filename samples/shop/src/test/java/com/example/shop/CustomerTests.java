package com.example.shop;

import static com.example.shop.Customer.EMAIL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Window;

import io.kay.Id;
import io.kay.index.Explanation;
import io.kay.plain.Calls;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;
import io.kay.unique.Claims;

/** Addresses and orders, with the application's actors and repository but without its listeners. */
@KayTest(useDefaultFilters = false)
class CustomerTests {

    @Autowired ActorTestKit kay;
    @Autowired Claims claims;
    @Autowired Orders orders;

    @Test
    void anAddressHasOneOwnerUntilItIsChanged() {
        Id<Customer> ann =
                claims.trySpawn(Calls.birth(Customer.class, "ann", born -> born.register("Ann@example.com"))).join();
        var rival = Calls.birth(Customer.class, "bob", born -> born.register("ann@EXAMPLE.com"));

        assertThatThrownBy(() -> claims.trySpawn(rival).join()).hasMessageContaining("is taken");
        assertThat(claims.find(EMAIL, "ann@example.com").join()).contains(ann);

        claims.claim(EMAIL, ann, "ann@example.org").join();
        Id<Customer> bob = claims.trySpawn(rival).join();

        assertThat(claims.find(EMAIL, "ann@example.com").join()).contains(bob);
        assertThat(kay.actors(Customer.class).of(ann).read()).isEqualTo(new Customer.Profile("ann", "ann@example.org"));
    }

    @Test
    void aNewOrderDoesNotShiftTheNextWindow() {
        for (int cents = 1; cents <= 12; cents++) {
            buy("ann", cents);
        }
        Window<Order.Summary> first = orders.findTop10ByCustomerOrderByPlacedDesc("ann", ScrollPosition.keyset());
        buy("ann", 13);
        Window<Order.Summary> second = orders.findTop10ByCustomerOrderByPlacedDesc("ann", first.positionAt(9));

        assertThat(first.map(Order.Summary::cents)).containsExactly(12L, 11L, 10L, 9L, 8L, 7L, 6L, 5L, 4L, 3L);
        assertThat(second.map(Order.Summary::cents)).containsExactly(2L, 1L);
    }

    @Test
    void theOrdersOfOthersAreNotRead() {
        buy("ann", 1);
        buy("bob", 2);

        assertThat(orders.query().where(Order__Fields.CUSTOMER.is("ann")).explain().join())
                .isEqualTo(new Explanation(true, 1, 1));
    }

    private void buy(String customer, int cents) {
        String sku = "for-" + cents;
        kay.actors(Wallet.class).of(customer).deposit("deposit " + sku, cents);
        kay.ask(Calls.birth(Cart.class, customer),
                new Cart.Add(sku, kay.findOrSpawn(Calls.birth(Product.class, sku, born -> born.offer(cents, 1))), 1));
        kay.ask(Calls.birth(Cart.class, customer), new Cart.Checkout("pay " + sku));
        kay.advance(Duration.ofSeconds(1));
    }
}
