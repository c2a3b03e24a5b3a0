package io.kay.spring.boot.autoconfigure.diagnostics;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

import io.kay.dispatch.MissingDefinitionException;

/** Explains an actor type or trait without generated code. */
final class MissingDefinitionFailureAnalyzer extends AbstractFailureAnalyzer<MissingDefinitionException> {

    private static final String ACTION = """
            Add kay-processor to the compiler's annotation processors, and recompile. With Maven:

                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-compiler-plugin</artifactId>
                    <configuration>
                        <annotationProcessorPaths>
                            <path>
                                <groupId>io.kay</groupId>
                                <artifactId>kay-processor</artifactId>
                                <version>${kay.version}</version>
                            </path>
                        </annotationProcessorPaths>
                    </configuration>
                </plugin>

            With Gradle:

                annotationProcessor "io.kay:kay-processor:$kayVersion"
            """;

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, MissingDefinitionException cause) {
        String description = (cause.type().isInterface() ? "No code was generated for the trait "
                : "No code was generated for the actor type ") + cause.type().getName();
        if (cause.isKotlin()) {
            return new FailureAnalysis(description + ": it is written in Kotlin, and kay's processor reads Java.",
                    "Write actor types, traits and messages in Java. Kotlin code can use them.", cause);
        }
        return new FailureAnalysis(description + ": kay's annotation processor did not run when it was compiled.",
                ACTION.stripTrailing(), cause);
    }
}
