package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.UUID;

import com.example.shop.Product.Stock;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.RefusedException;
import io.kay.events.EventId;
import io.kay.events.TaskFailed;
import io.kay.plain.Calls;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** The actors alone, in virtual time and in many orders. */
class CartTests {

    private final ActorTestKitBuilder shop = ActorTestKit.of(Cart.class, Order.class, Product.class, Wallet.class)
            .dependency(Duration.class, Duration.ofMinutes(30));

    private static Cart cart(ActorTestKit kay) {
        return kay.actors(Cart.class).of("ann");
    }

    private static Wallet wallet(ActorTestKit kay) { return kay.actors(Wallet.class).of("ann"); }

    private static Id<Product> addThreePears(ActorTestKit kay) {
        Id<Product> pear = kay.findOrSpawn(Calls.birth(Product.class, "pear", born -> born.offer(50, 10)));
        cart(kay).add("add", pear, 3);
        return pear;
    }

    private static void assertStock(ActorTestKit kay, Id<Product> product, long available, long held, long sold) {
        assertThat(kay.actors(Product.class).of(product).read()).extracting(Stock::available, Stock::held, Stock::sold)
                .containsExactly(available, held, sold);
    }

    @Test
    void anUntouchedCartFreesItsStockAndLaterDies() {
        shop.seeds(20, kay -> {
            Id<Product> pear = addThreePears(kay);
            kay.advance(Duration.ofMinutes(29));
            cart(kay).add("more", pear, 1);
            kay.advance(Duration.ofMinutes(29));
            assertStock(kay, pear, 6, 4, 0);

            kay.advance(Duration.ofMinutes(2));
            assertStock(kay, pear, 10, 0, 0);
            assertThat(kay.count(Cart.class)).isOne();

            kay.advance(Duration.ofHours(26));
            assertThat(kay.count(Cart.class)).isZero();
        });
    }

    @Test
    void aCheckoutThatIsRepeatedWhileItRunsIsPaidOnce() {
        shop.seeds(100, kay -> {
            Id<Product> pear = addThreePears(kay);
            wallet(kay).deposit("deposit", 500);

            var first = kay.actors(Cart.class).ask("ann", cart -> cart.checkout("pay"));
            var second = kay.actors(Cart.class).ask("ann", cart -> cart.checkout("pay"));

            assertThat(second.join()).isEqualTo(first.join());
            kay.run();
            assertThat(wallet(kay).read()).isEqualTo(350);
            assertStock(kay, pear, 7, 0, 3);
            assertThat(kay.count(Order.class)).isOne();
            assertThat(kay.published()).containsExactly(new Wallet.Paid("ann", first.join().lines(), 150));
        });
    }

    @Test
    void aRefusedCheckoutStaysRefusedAndKeepsTheCart() {
        shop.seeds(20, kay -> {
            addThreePears(kay);
            assertRefused(() -> cart(kay).checkout("pay"), new Wallet.TooLittle(0, 150));

            wallet(kay).deposit("deposit", 500);

            assertRefused(() -> cart(kay).checkout("pay"), new Wallet.TooLittle(0, 150));
            assertThat(kay.published()).isEmpty();
            assertThat(kay.count(Order.class)).isZero();
            assertThat(cart(kay).checkout("pay again").paid()).isEqualTo(150);
            assertRefused(() -> cart(kay).checkout("and again"), new Cart.EmptyCart());
        });
    }

    @Test
    void aRepeatedTopUpAsksForOneChargeAndWaitsForIt() {
        shop.seeds(20, kay -> {
            wallet(kay).topUp("top-up", 500);
            wallet(kay).topUp("top-up", 500);
            assertThatThrownBy(() -> wallet(kay).topUp("none", 0)).hasMessageContaining("1 or more");

            assertThat(kay.published()).containsExactly(new Wallet.Charge("ann", 500));
            assertThat(wallet(kay).read()).isZero();

            wallet(kay).charged(500);
            assertThat(wallet(kay).read()).isEqualTo(500);
        });
    }

    @Test
    void aChargeWithoutAnOutcomeIsNotedAndAddsNothing() {
        shop.seeds(1, kay -> {
            Id<Wallet> wallet = kay.findOrSpawn(Calls.birth(Wallet.class, "ann"));
            EventId key = new EventId(new UUID(1, 2));

            kay.send(wallet, new TaskFailed("charge", key, "", 20, "timed out"));

            assertThat(wallet(kay).read()).isZero();
            assertThat(kay.state(wallet).get("inDoubt")).asString().contains(key.toString());
        });
    }

    private static void assertRefused(Runnable call, Record reason) {
        assertThatThrownBy(call::run).isInstanceOfSatisfying(RefusedException.class,
                refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    @Test
    void moreThanIsAvailableIsRefused() {
        shop.seeds(20, kay -> {
            Id<Product> pear = addThreePears(kay);

            assertRefused(() -> cart(kay).add("more", pear, 8), new Product.OutOfStock("pear", 7));
            assertThatThrownBy(() -> cart(kay).add("less", pear, -1)).hasMessageContaining("1 to 1000");
            assertStock(kay, pear, 7, 3, 0);
        });
    }
}
