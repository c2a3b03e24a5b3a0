package io.kay.internal.processor.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import org.junit.jupiter.api.Test;

class SchemasTest {

    private static final Shape TEXT = new Shape.Text(ClassName.get(String.class));

    private static Shape.Component component(String name, Shape shape) {
        return new Shape.Component(name, List.of(), shape, 0);
    }

    @Test
    void aRecordIsDescribedByTheNamesAndTypesOfItsComponents() {
        Shape.Composite record = new Shape.Composite(ClassName.get("p", "Move"), "Move");
        record.components()
                .addAll(List.of(component("to", new Shape.Address(ClassName.get("io.kay", "Id"))),
                        component("speed", new Shape.Primitive(TypeName.DOUBLE, Scalar.DOUBLE)),
                        component("gear", new Shape.Enumeration(ClassName.get("p", "Gear"), List.of("LOW", "HIGH"))),
                        component("names", new Shape.Sequence(ArrayTypeName.of(String.class), TEXT, true))));

        assertThat(Schemas.of(record)).isEqualTo("(to id, speed double, gear {LOW, HIGH}, names [text])");
    }

    @Test
    void aRecordInsideItselfIsDescribedOnce() {
        Shape.Composite tree = new Shape.Composite(ClassName.get("p", "Tree"), "Tree");
        tree.components()
                .add(component("children", new Shape.Sequence(ClassName.get(List.class), tree, false)));

        assertThat(Schemas.of(tree)).isEqualTo("(children [Tree])");
    }
}
