package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

/**
 * Asks for a view of a domain. It travels as JSON.
 *
 * @param path what follows {@code cluster/domains/1}
 */
record ViewRequest(int domain, List<String> path, QueryParameters query, Viewer viewer) {}
