package io.kay.readme;

import java.util.function.Consumer;

import org.springframework.test.util.ReflectionTestUtils;

/** Calls the actors of a guide, whose classes exist only once a test has compiled them. */
final class GuideActors {

    private GuideActors() {}

    static Consumer<Object> call(String method, Object... arguments) {
        return reference -> ReflectionTestUtils.invokeMethod(reference, method, arguments);
    }
}
