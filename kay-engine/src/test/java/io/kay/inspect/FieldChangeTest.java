package io.kay.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

class FieldChangeTest {

    @Test
    void aMapWithTextKeysChangesAsAWhole() {
        Map<String, Integer> before = new TreeMap<>(Map.of("pear", 1));
        Map<String, Integer> after = new TreeMap<>(Map.of("plum", 1));

        assertThat(FieldChange.between(Map.of("items", before), Map.of("items", after), Set.of()))
                .containsExactly(new FieldChange("items", before, after));
    }
}
