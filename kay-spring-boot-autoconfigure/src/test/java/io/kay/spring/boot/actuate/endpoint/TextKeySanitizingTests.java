package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

import io.kay.Id;
import io.kay.Instance;

class TextKeySanitizingTests {

    private static final Map<String, Integer> ITEMS = new TreeMap<>(Map.of("pear", 1));

    private static Object shown(boolean showValues, SanitizingFunction... functions) {
        Instance<?> cart = new Instance<>(Id.none(), new LinkedHashMap<>(Map.of("items", ITEMS)));
        return new StateSanitizer(List.of(functions)).describe("Cart", cart, showValues).state().get("items");
    }

    @Test
    void theKeysOfAMapAreHiddenLikeValues() {
        assertThat(shown(true)).isEqualTo(ITEMS);
        assertThat(shown(false)).isEqualTo("******");
        assertThat(shown(true, SanitizingFunction.sanitizeValue().ifKeyEquals("Cart.items"))).isEqualTo("******");
    }
}
