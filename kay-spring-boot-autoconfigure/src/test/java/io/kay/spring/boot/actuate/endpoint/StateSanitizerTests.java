package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

import io.kay.Excerpt;
import io.kay.Id;
import io.kay.Instance;
import io.kay.city.Car;

class StateSanitizerTests {

    private record Owner(String name, String password) {}

    private final List<String> keys = new ArrayList<>();

    private static final Id<Car> CAR = new Id<>(Id.bits(0, 1, 17, 1));

    private static Instance<Car> car(String field, Object value) {
        SequencedMap<String, Object> state = new LinkedHashMap<>();
        state.put(field, value);
        return new Instance<>(CAR, state);
    }

    private @Nullable Object shown(Object value, boolean showValues, SanitizingFunction... functions) {
        SanitizingFunction listening = data -> {
            keys.add(data.getKey());
            return data;
        };
        List<SanitizingFunction> all = new ArrayList<>(List.of(functions));
        all.addFirst(listening);
        return new StateSanitizer(all).describe("Car", car("field", value), showValues).state().get("field");
    }

    @Test
    void aValueIsMaskedUnlessItIsShown() {
        assertThat(shown(1.5, false)).isEqualTo("******");
        assertThat(shown(1.5, true)).isEqualTo(1.5);
    }

    @Test
    void eachComponentIsSanitizedUnderItsOwnKey() {
        Object owner = shown(new Owner("Ada", "secret"), true,
                data -> data.getKey().endsWith("password") ? data.withSanitizedValue() : data);

        assertThat(owner).isEqualTo(Map.of("name", "Ada", "password", "******"));
        assertThat(keys).contains("Car.field.name", "Car.field.password");
    }

    @Test
    void eachElementOfAListIsSanitized() {
        assertThat(shown(List.of(1, 2), true, SanitizingFunction.sanitizeValue()))
                .isEqualTo(List.of("******", "******"));
    }

    @Test
    void withoutValuesNoShapeTellsThatAFieldIsNullOrEmpty() {
        StateSanitizer sanitizer = new StateSanitizer(List.of());

        assertThat(Stream.of(null, List.of(), List.of(1), new Owner("Ada", "secret"), Map.of(), "x".repeat(100_000)))
                .allSatisfy(value -> assertThat(sanitizer.field("Car", "field", value, false)).isEqualTo("******"));
        assertThat(sanitizer.field("Car", "field", null, true)).isNull();
    }

    @Test
    void aValueWithAllTheLevelsOfStateIsSanitizedAndFitsJackson() {
        Object thread = Map.of("text", "first", "password", "secret");
        for (int level = 1; level < 256; level++) {
            thread = Map.of("replies", Map.of("ann", List.of(thread)));
        }

        Object shown = shown(thread, true,
                data -> data.getKey().endsWith("password") ? data.withSanitizedValue() : data);

        assertThat(Json.MAPPER.writeValueAsString(shown)).contains("text=first", "password=******");
    }

    @Test
    void anIdIsShownAsText() {
        assertThat(shown(CAR, true)).isEqualTo("0.1.17.1");
    }

    @Test
    void aLargeValueIsShownByItsBeginningAndItsExtent() {
        Object text = shown("x".repeat(Excerpt.MAX_LENGTH + 1), true);
        Object list = shown(Collections.nCopies(Excerpt.MAX_ELEMENTS + 1, 7), true);
        Object array = shown(new int[Excerpt.MAX_ELEMENTS + 1], true);

        assertThat(text).isInstanceOfSatisfying(Map.class,
                map -> assertThat(map.get("first")).isEqualTo("x".repeat(Excerpt.MAX_LENGTH)));
        for (Object large : List.of(list, array)) {
            assertThat(large).isInstanceOfSatisfying(Map.class, map -> {
                assertThat((List<?>) map.get("first")).hasSize(Excerpt.MAX_ELEMENTS);
                assertThat(map.get("shown").toString()).contains("100", "101");
            });
        }
    }

    @Test
    void aFunctionThatThrowsMasksTheValue() {
        assertThat(shown("confidential", true, _ -> {
            throw new IllegalStateException("on purpose");
        })).isEqualTo("******");
    }

    @Test
    void aFieldIsHiddenIfSanitizingChangesItsValue() {
        StateSanitizer sanitizer = new StateSanitizer(List.of(
                data -> data.getKey().equals("Car.owner.age") ? data.withValue(0) : data));
        Instance<Car> car = car("owner", Map.of("age", 36, "size", 180));

        assertThat(sanitizer.hides("Car", "owner.age", car, true)).isTrue();
        assertThat(sanitizer.hides("Car", "owner.size", car, true)).isFalse();
        assertThat(sanitizer.hides("Car", "owner.size", car, false)).isTrue();
    }
}
