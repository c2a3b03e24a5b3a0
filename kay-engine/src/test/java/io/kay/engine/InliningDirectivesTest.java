package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class InliningDirectivesTest {

    @Test
    void theGuideNamesTheSameMethods() throws IOException {
        assertThat(Path.of("../docs/performance.md")).content()
                .contains(InliningDirectives.METHODS.stream().map("\"+%s\""::formatted).toList())
                .contains(InliningDirectives.APART.stream().map("\"-%s\""::formatted).toList())
                .contains(InliningDirectives.GENERATED_APART);
    }

    @TestFactory
    Iterable<DynamicTest> knowsMethodsByTheNamesThatTheyHave() {
        Stream<String> methods = Stream.concat(InliningDirectives.METHODS.stream(), InliningDirectives.APART.stream());
        return methods.map(method -> DynamicTest.dynamicTest(method, () -> {
            int dot = method.lastIndexOf('.');
            Class<?> owner = Class.forName(method.substring(0, dot).replace('/', '.'));
            assertThat(Arrays.stream(owner.getDeclaredMethods()).map(declared -> declared.getName()))
                    .contains(method.substring(dot + 1));
        })).toList();
    }
}
