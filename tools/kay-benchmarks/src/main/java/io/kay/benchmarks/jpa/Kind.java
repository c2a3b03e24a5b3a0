package io.kay.benchmarks.jpa;

/** What the service runs on. */
enum Kind {

    JPA(0),
    /** One process of kay, on PostgreSQL. */
    PROCESS(1), POD(8),
    /** One process of kay, with commits in a directory. */
    DIRECTORY(1);

    final int domains;

    Kind(int domains) {
        this.domains = domains;
    }
}
