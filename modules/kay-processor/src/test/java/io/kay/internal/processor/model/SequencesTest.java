package io.kay.internal.processor.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import org.junit.jupiter.api.Test;

class SequencesTest {

    private static final Shape INT = new Shape.Primitive(TypeName.INT, Scalar.INT);

    private static Shape list(Shape element) {
        return new Shape.Sequence(ClassName.get(List.class), element, false);
    }

    private static Shape array(Shape element) {
        return new Shape.Sequence(ArrayTypeName.of(TypeName.INT), element, true);
    }

    private static Shape.Composite record(Shape component) {
        Shape.Composite record = new Shape.Composite(ClassName.get("p", "Load"), "Load");
        record.components().add(new Shape.Component("component", List.of(), component, 0));
        return record;
    }

    @Test
    void anArrayIsFoundInListsAndRecords() {
        assertThat(Sequences.arrayIn(record(list(array(INT))))).isTrue();
        assertThat(Sequences.arrayIn(record(list(record(array(INT)))))).isTrue();
    }

    @Test
    void aListIsNoArray() {
        assertThat(Sequences.arrayIn(record(list(INT)))).isFalse();
        assertThat(Sequences.anyIn(record(list(INT)))).isTrue();
    }

    @Test
    void aRecordOfNumbersHasNone() {
        assertThat(Sequences.anyIn(record(record(INT)))).isFalse();
    }

    @Test
    void aRecordThatHoldsAListOfItselfIsSearchedOnce() {
        Shape.Composite tree = new Shape.Composite(ClassName.get("p", "Tree"), "Tree");
        tree.components().add(new Shape.Component("children", List.of(), list(tree), 0));

        assertThat(Sequences.arrayIn(tree)).isFalse();
    }
}
