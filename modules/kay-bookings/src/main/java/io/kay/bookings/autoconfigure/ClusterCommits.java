package io.kay.bookings.autoconfigure;

import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;

/** Without commits, the crash of one pod takes its domains back while the others go on. */
final class ClusterCommits {

    private ClusterCommits() {}

    /** Refuses the start of a cluster without commits. */
    static void require(Environment environment) {
        // Spring Boot gives each test slice a property with the name of its bootstrapper.
        boolean simulated = environment.containsProperty("io.kay.spring.boot.test.KayTestContextBootstrapper");
        if (!simulated && environment.getProperty("kay.cluster.enabled", Boolean.class, false)
                && !environment.getProperty("kay.commits.enabled", Boolean.class, false)) {
            throw new FailureAnalyzedException(
                    "Bookings in a cluster need commits, or the crash of one pod would leave bookings half done.",
                    "Set kay.commits.enabled=true, and kay.snapshot.directory or a store in PostgreSQL.");
        }
    }
}
