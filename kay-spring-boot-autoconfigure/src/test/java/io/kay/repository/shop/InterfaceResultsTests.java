package io.kay.repository.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.Map;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import io.kay.repository.KayRepositories;
import io.kay.test.ActorTestKit;

/** A result that is an interface does what Spring Data's projections do. */
class InterfaceResultsTests {

    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Product.class).inOrder();
    private final Products products = KayRepositories.create(kit.system(), Products.class);

    interface Label extends Products.Priced {

        String getSku();

        default String getText() {
            return getSku() + " for " + getPrice();
        }

        default long cents(int pieces) {
            return getPrice().multiply(BigDecimal.valueOf(100L * pieces)).longValueExact();
        }

        default String among(String... others) {
            return String.join(getSku(), others);
        }
    }

    interface Changeable extends Products.Priced {

        void setPrice(BigDecimal price);
    }

    @BeforeEach
    void stock() {
        Product.stock(kit.system());
    }

    private Label label(String sku) {
        return products.findById(sku, Label.class).orElseThrow();
    }

    @Test
    void defaultMethodsComputeWithItsValues() {
        assertThat(label("fig").cents(2)).isEqualTo(300);
        assertThat(label("plum").cents(2)).isEqualTo(400);
        assertThat(label("fig").among("<", ">")).isEqualTo("<fig>");
    }

    @Test
    void itsJsonHasAllGettersAndNothingElse() {
        JsonMapper json = JsonMapper.shared();

        assertThat(json.readTree(json.writeValueAsString(label("fig"))))
                .isEqualTo(json.readTree("{\"sku\":\"fig\",\"price\":1.5,\"text\":\"fig for 1.5\"}"));
    }

    @Test
    void equalValuesMakeEqualResults() {
        assertThat(label("fig")).isEqualTo(label("fig")).hasSameHashCodeAs(label("fig")).isNotEqualTo(label("plum"));
    }

    @Test
    void anInterfaceWithOtherMethodsIsRefused() {
        assertThatThrownBy(() -> products.findById("fig", Changeable.class))
                .hasMessageContaining("Changeable.setPrice has parameters");
        assertThatThrownBy(() -> products.findById("fig", Map.class)).hasMessageContaining("cannot return Map");
    }
}
