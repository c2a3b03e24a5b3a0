package io.kay.internal.processor.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import org.junit.jupiter.api.Test;

import io.kay.internal.processor.model.Shape;

class EnumConstantsTest {

    private final EnumConstants enums = new EnumConstants();

    private String constant(String packageName, String simpleName) {
        return enums
                .constant(new Shape.Enumeration(ClassName.get(packageName, simpleName), List.of()),
                        CodeBlock.of("ordinal"))
                .toString();
    }

    @Test
    void anEnumThatIsReadTwiceHasOneField() {
        assertThat(constant("p", "RoadKind")).isEqualTo("ROAD_KIND_VALUES[ordinal]")
                .isEqualTo(constant("p", "RoadKind"));
        assertThat(enums.fieldSpecs()).extracting(FieldSpec::name)
                .containsExactly("ROAD_KIND_VALUES", "ROAD_KIND_VALUES_NUMBERS");
    }

    @Test
    void enumsOfOneNameHaveTheirOwnFields() {
        assertThat(constant("p", "Color")).isEqualTo("COLOR_VALUES[ordinal]");
        assertThat(constant("q", "Color")).isEqualTo("COLOR_VALUES_2[ordinal]");
    }
}
