package io.kay.internal.engine;

/**
 * Lets another of kay's modules offer services in each domain, with or without Spring. The engine finds the
 * implementations by {@link java.util.ServiceLoader}.
 */
public interface DomainExtension {

    /**
     * Is called once for each domain or front of a cluster, before it has links. A domain that moves or restarts is a
     * new one. A single process puts the call off until the first {@link DomainParts#of}.
     *
     * @param domain where to offer the services
     */
    void install(DomainParts domain);
}
