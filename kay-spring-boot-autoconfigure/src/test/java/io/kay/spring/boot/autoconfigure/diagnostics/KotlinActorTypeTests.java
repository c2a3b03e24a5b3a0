package io.kay.spring.boot.autoconfigure.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.diagnostics.FailureAnalysis;

import io.kay.internal.dispatch.ActorTypeDefinitions;

class KotlinActorTypeTests {

    @Test
    void theAdviceIsJavaAndNotTheProcessor(@TempDir Path classes) throws Exception {
        // Kotlin's compiler puts this annotation on every class.
        Compiled.compile(classes, 25, Map.of("kotlin.Metadata", """
                package kotlin;

                @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
                public @interface Metadata {}
                """, "shop.Customer", """
                package shop;

                @kotlin.Metadata
                @io.kay.annotation.ActorType
                public abstract class Customer implements io.kay.Actor<Customer> {}
                """));
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()},
                getClass().getClassLoader())) {
            Class<?> type = loader.loadClass("shop.Customer");

            FailureAnalysis analysis =
                    new MissingDefinitionFailureAnalyzer().analyze(catchThrowable(() -> ActorTypeDefinitions.of(type)));

            assertThat(analysis.getDescription()).contains("shop.Customer: it is written in Kotlin");
            assertThat(analysis.getAction()).contains("in Java").doesNotContain("kay-processor");
        }
    }
}
