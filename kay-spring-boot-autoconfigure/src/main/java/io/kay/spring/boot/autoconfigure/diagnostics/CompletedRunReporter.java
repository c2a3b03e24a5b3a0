package io.kay.spring.boot.autoconfigure.diagnostics;

import java.util.Map;

import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootExceptionReporter;
import org.springframework.core.Ordered;

/**
 * An export and a dry run end the start by an exception, although they have succeeded. This reports their result in the
 * place of a failure, and ends the process with status 0 unless the application catches the exception. A runner that is
 * still at work when the process is told to stop has not failed either, so it gets one line and no stack trace.
 *
 * <p>It is compiled for Java 17 and names no other class of kay. If one reporter cannot be loaded, Spring Boot uses none,
 * and an application on an older Java would not hear why it fails.
 */
final class CompletedRunReporter implements SpringBootExceptionReporter, Ordered {

    /** By the name of the exception. */
    private static final Map<String, String> REPORTS = Map.of(
            "io.kay.spring.boot.autoconfigure.TablesWrittenException",
            "%s%n%nNothing was started. Remove kay.tables.schema to start.",

            "io.kay.spring.boot.autoconfigure.StateExportedException",
            "%s%n%nRemove kay.store.export-to to start. To run on the export, set kay.snapshot.directory to it, and"
                    + " kay.store.type to directory.",
            "io.kay.spring.boot.autoconfigure.DryRunException",
            "This was a dry run: nothing was started or changed. Findings for the newest snapshot:%n%n    %s%n%n"
                    + "Remove kay.snapshot.dry-run to start.");

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public boolean reportException(Throwable failure) {
        if (failure.getClass().getName().equals("io.kay.ActorSystemStoppedException") && isShuttingDown()) {
            LogFactory.getLog(CompletedRunReporter.class).info(failure.getMessage());
            return true;
        }
        Throwable completed = completed(failure);
        if (completed == null) {
            return false;
        }
        // As a warning, since the application does not run, and many hide all below that level.
        LogFactory.getLog(CompletedRunReporter.class)
                .warn(String.format("%n%n" + REPORTS.get(completed.getClass().getName()) + "%n",
                        completed.getMessage()));
        if (Thread.currentThread().getName().equals("main")) {
            new Exit().withZeroAfter(failure);
        }
        return true;
    }

    /** The JVM tells that only by refusing to change its hooks. */
    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }

    private static @Nullable Throwable completed(Throwable failure) {
        Throwable cause = failure;
        while (cause != null && !REPORTS.containsKey(cause.getClass().getName())) {
            cause = cause.getCause();
        }
        return cause;
    }

    /**
     * Spring Boot's handler of uncaught exceptions swallows those that were reported, so ours must be set after it. Only
     * a subclass can have that handler set early.
     */
    private static final class Exit extends SpringApplication {

        void withZeroAfter(Throwable failure) {
            registerLoggedException(failure);
            Thread.UncaughtExceptionHandler previous = Thread.currentThread().getUncaughtExceptionHandler();
            Thread.currentThread().setUncaughtExceptionHandler((thread, uncaught) -> {
                if (completed(uncaught) != null) {
                    System.exit(0);
                }
                previous.uncaughtException(thread, uncaught);
            });
        }
    }
}
