package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Asks the machine of a domain to change it. It travels as JSON, also between versions of kay.
 *
 * @param path what follows {@code cluster/domains/1}
 * @param principal name of the user, for the audit
 * @param logged true if the asking machine logs the change; an older one does not, and leaves it out
 */
record ChangeRequest(int domain, List<String> path, @Nullable String action, @Nullable String type,
        @Nullable String exception, String principal, @Nullable Boolean logged) {}
