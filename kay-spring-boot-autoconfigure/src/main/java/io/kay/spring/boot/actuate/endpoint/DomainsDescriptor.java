package io.kay.spring.boot.actuate.endpoint;

import java.util.List;
import java.util.Map;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The same view of several domains. Each domain is in one of the lists.
 *
 * @param domains the views, each with the number of its domain and the name of its machine
 */
record DomainsDescriptor(@WithNulls List<Map<String, Object>> domains,
        List<Unanswered> unanswered) implements OperationResponseBody {

    /**
     * A domain whose view is missing.
     *
     * @param machine the machine that runs it, or that ran it last
     */
    record Unanswered(int domain, String machine, String reason) {}
}
