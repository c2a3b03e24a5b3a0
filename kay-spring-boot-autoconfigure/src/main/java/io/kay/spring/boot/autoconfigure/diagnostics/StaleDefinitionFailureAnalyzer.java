package io.kay.spring.boot.autoconfigure.diagnostics;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

import io.kay.dispatch.StaleDefinitionException;

/** Explains generated code that does not fit the loaded classes. It precedes Spring's analysis of a missing method. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class StaleDefinitionFailureAnalyzer extends AbstractFailureAnalyzer<StaleDefinitionException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, StaleDefinitionException cause) {
        return new FailureAnalysis(cause.problem() + "\n\nA library has changed, or a class was compiled without kay's"
                + " annotation processor. With such code, actors could read and store wrong values.",
                cause.remedy() + " In an IDE, turn annotation processing on and rebuild the project.", cause);
    }
}
