package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Window;

import io.kay.index.Explanation;
import io.kay.plain.Calls;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

/** Addresses and orders, with the application's actors and repository but without its listeners. */
@KayTest(useDefaultFilters = false)
class CustomerTests {

    @Autowired ActorTestKit kay;
    @Autowired Customers directory;
    @Autowired Orders orders;

    @Test
    void anAddressHasOneOwnerUntilItIsChanged() {
        var customers = kay.actors(Customer.class);
        customers.of("ann").register("Ann@example.com");

        assertThatThrownBy(() -> customers.of("bob").register("ann@EXAMPLE.com")).hasMessageContaining("is taken");
        assertThat(directory.findByEmail("ann@example.com")).contains(new Customer.Profile("ann", "Ann@example.com"));

        customers.of("ann").move("ann@example.org");
        customers.of("bob").register("ann@EXAMPLE.com");

        assertThat(directory.findByEmail("ann@example.com")).contains(new Customer.Profile("bob", "ann@EXAMPLE.com"));
        assertThat(directory.findByEmail("ann@example.org")).contains(new Customer.Profile("ann", "ann@example.org"));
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
        Cart cart = kay.actors(Cart.class).of(customer);
        cart.add(sku, kay.findOrSpawn(Calls.birth(Product.class, sku, born -> born.offer(cents, 1))), 1);
        cart.checkout("pay " + sku);
        kay.advance(Duration.ofSeconds(1));
    }
}
