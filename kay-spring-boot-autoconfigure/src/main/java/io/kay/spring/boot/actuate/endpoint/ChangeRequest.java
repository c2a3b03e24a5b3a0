package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Asks the machine of a domain to change it. It travels as JSON. The asking machine logs the change.
 *
 * @param path what follows {@code cluster/domains/1}
 * @param principal name of the user, for the audit
 */
record ChangeRequest(int domain, List<String> path, @Nullable String action, @Nullable String type,
        @Nullable String exception, String principal) {}
