package io.kay.benchmarks.jpa;

/** What the clients ask for. Reads and updates choose evenly among the first articles. */
enum Mix {

    HALF_UPDATES("half updates", 50), FEW_UPDATES("5 % updates", 5), NEWEST("the newest 20, and 5 % inserts", 5),
    /** No service can answer more requests on this machine. */
    NOTHING("an empty controller", 0);

    final String label;
    final int percentWrites;

    Mix(String label, int percentWrites) {
        this.label = label;
        this.percentWrites = percentWrites;
    }
}
