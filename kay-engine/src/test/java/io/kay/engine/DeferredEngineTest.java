package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

/** The claim itself is tested where there are stores: in the cluster's module and in Spring's. */
class DeferredEngineTest {

    @Test
    void noPublicMethodOfAnEngineReachesThePreviewByInheritance() {
        assertThat(Stream.of(DeferredEngine.class.getMethods())
                .filter(method -> method.getDeclaringClass() == Engine.class)
                .filter(method -> !Modifier.isStatic(method.getModifiers()) && !method.isSynthetic())
                .map(Method::getName)).as("methods that DeferredEngine must override").isEmpty();
    }
}
