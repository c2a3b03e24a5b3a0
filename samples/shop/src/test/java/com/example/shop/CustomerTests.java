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
        Id<Customer> ann = claims.trySpawn(new Customer.Register("ann", "Ann@example.com")).join();
        Customer.Register rival = new Customer.Register("bob", "ann@EXAMPLE.com");

        assertThatThrownBy(() -> claims.trySpawn(rival).join()).hasMessageContaining("is taken");
        assertThat(claims.find(EMAIL, "ann@example.com").join()).contains(ann);

        claims.claim(EMAIL, ann, "ann@example.org").join();
        Id<Customer> bob = claims.trySpawn(rival).join();

        assertThat(claims.find(EMAIL, "ann@example.com").join()).contains(bob);
        assertThat(kay.ask(ann, new Customer.Read())).isEqualTo(new Customer.Profile("ann", "ann@example.org"));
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
        kay.ask(new Wallet.Open(customer), new Wallet.Deposit("deposit " + sku, cents));
        kay.ask(new Cart.Open(customer), new Cart.Add(sku, kay.findOrSpawn(new Product.Offer(sku, cents, 1)), 1));
        kay.ask(new Cart.Open(customer), new Cart.Checkout("pay " + sku));
        kay.advance(Duration.ofSeconds(1));
    }
}
