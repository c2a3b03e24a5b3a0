package io.kay.spring.boot.autoconfigure.diagnostics;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

import io.kay.spring.boot.autoconfigure.StateExportedException;

/** Reports a complete export. */
final class StateExportedFailureAnalyzer extends AbstractFailureAnalyzer<StateExportedException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, StateExportedException cause) {
        return new FailureAnalysis(String.valueOf(cause.getMessage()), "Remove kay.store.export-to to start. To run"
                + " on the export, set kay.snapshot.directory to it, and kay.store.type to directory.", cause);
    }
}
