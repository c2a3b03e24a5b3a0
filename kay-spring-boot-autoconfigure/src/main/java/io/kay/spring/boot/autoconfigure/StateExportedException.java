package io.kay.spring.boot.autoconfigure;

import java.nio.file.Path;

/** The start ended after {@code kay.store.export-to} was carried out. It is no error. */
public final class StateExportedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    StateExportedException(Path directory) {
        super("The state was exported to " + directory.toAbsolutePath() + ". Nothing was started or changed.");
    }
}
