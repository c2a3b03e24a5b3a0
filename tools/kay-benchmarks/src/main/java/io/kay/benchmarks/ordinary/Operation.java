package io.kay.benchmarks.ordinary;

import java.util.concurrent.TimeUnit;

/** A row of the table. No query reads a field that another operation changes, so any of them can be left out. */
enum Operation {

    NUMBER_STEP("a step that changes a number", 20),
    COUNT("a count by two fields", 20),
    TEXT_COUNT("a count by a text", 10),
    THREE_GROUPS("three groups", 10),
    MANY_GROUPS("5,000 groups with a summary", 3),
    TOP("the top 20 by a decimal", 10),
    RECORDS("all rows as records", 1),
    STREAM("all rows as a stream", 1),
    LIST_STEP("a step that shifts a list of eight", 2),
    MAP_STEP("a step that merges into a map with text keys", 2),
    SMALL_STEP("a step over 1,000 instances, in µs", 3000),
    SMALL_COLLECT("a `collect` over 1,000 instances, in µs", 3000),
    SEND("a send to each by key, from outside", 1),
    BIRTH_AND_DEATH("a birth and a death by key, from outside", 1);

    final String title;

    /** How often it runs in one turn of a side, so that a turn is long enough to be timed. */
    final int runs;

    Operation(String title, int runs) {
        this.title = title;
        this.runs = runs;
    }

    boolean isQuery() {
        return switch (this) {
            case COUNT, TEXT_COUNT, THREE_GROUPS, MANY_GROUPS, TOP, RECORDS, STREAM -> true;
            default -> false;
        };
    }

    TimeUnit unit() {
        return this == SMALL_STEP || this == SMALL_COLLECT ? TimeUnit.MICROSECONDS : TimeUnit.MILLISECONDS;
    }
}
