package io.kay.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;

import org.junit.jupiter.api.Test;

/** No compiler compares the engine's assertions with the class that a page gets in their place. */
class SubstitutedAssertionsTest {

    private static final String ASSERTIONS = "io.kay.internal.row.StateInvariants";

    private static List<String> methodsOf(String name) throws ClassNotFoundException {
        return Arrays.stream(Class.forName(name).getDeclaredMethods())
                .filter(method -> !Modifier.isPrivate(method.getModifiers()))
                .map(method -> method.toString().replace(name, ""))
                .toList();
    }

    @Test
    void aPageHasEachMethodThatTheEngineCalls() throws ClassNotFoundException {
        assertThat(methodsOf("io.kay.browser.emulation." + ASSERTIONS)).isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(methodsOf(ASSERTIONS));
    }
}
