package io.kay.internal.processor.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import org.junit.jupiter.api.Test;

class RowLayoutTest {

    private static final Shape INT = new Shape.Primitive(TypeName.INT, Scalar.INT);
    private static final Shape BYTE = new Shape.Primitive(TypeName.BYTE, Scalar.BYTE);
    private static final Shape LONG = new Shape.Primitive(TypeName.LONG, Scalar.LONG);
    private static final Shape TEXT = new Shape.Text(ClassName.get(String.class));

    private static Shape.Component component(String name, Shape shape, int maxLength, String... formerly) {
        return new Shape.Component(name, List.of(formerly), shape, maxLength);
    }

    private static Shape.Composite record(String name, Shape.Component... components) {
        Shape.Composite record = new Shape.Composite(ClassName.get("p", name), name);
        record.components().addAll(List.of(components));
        return record;
    }

    private static Map<String, Integer> offsets(RowLayout layout) {
        return layout.fields()
                .values()
                .stream()
                .collect(Collectors.toMap(RowLayout.Field::path, RowLayout.Field::offset));
    }

    @Test
    void largeNumbersComeFirstAndTextsLast() {
        RowLayout layout = RowLayout.of(record("Item", component("flag", BYTE, 0), component("name", TEXT, 3),
                component("count", INT, 0), component("price", LONG, 0)));

        assertThat(offsets(layout)).containsOnly(entry("price", 0), entry("count", 8), entry("flag", 12),
                entry("name", 16));
        assertThat(layout.stride()).as("four bytes of length and two for each character").isEqualTo(16 + 4 + 3 * 2);
    }

    @Test
    void fieldsAreListedInTheOrderOfDeclaration() {
        RowLayout layout = RowLayout.of(record("Item", component("flag", BYTE, 0), component("price", LONG, 0)));

        assertThat(layout.fields().keySet()).containsExactly("flag", "price");
    }

    @Test
    void componentsOfARecordInsideARecordHavePaths() {
        Shape.Composite point = record("Point", component("x", LONG, 0), component("y", LONG, 0));

        RowLayout layout = RowLayout.of(record("Place", component("at", point, 0)));

        assertThat(offsets(layout)).containsOnly(entry("at.x", 0), entry("at.y", 8));
    }

    @Test
    void eachFormerNameOfAParentIsCombinedWithEachNameOfTheComponent() {
        Shape.Composite point = record("Point", component("x", LONG, 0, "left"));

        RowLayout layout = RowLayout.of(record("Place", component("at", point, 0, "where")));

        assertThat(layout.fields().get("at.x").formerly()).containsExactlyInAnyOrder("at.left", "where.x",
                "where.left");
    }

    @Test
    void aTextWithoutBoundLiesOutsideTheRow() {
        assertThat(RowLayout.of(record("Item", component("name", TEXT, 0))).grows()).isTrue();
        assertThat(RowLayout.of(record("Item", component("name", TEXT, 1))).grows()).isFalse();
    }
}
