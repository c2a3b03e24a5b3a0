package com.example.shop;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.function.Executable;

/** Picks the faults of a run by a seed, which follows from the commit, and adds that seed to a failure. */
final class Faults implements TestExecutionExceptionHandler {

    private static final boolean ALL = Boolean.getBoolean("shop.all-faults");

    private Long seed;

    /** Runs so many of the faults, in their order. */
    void run(int count, Executable... faults) throws Throwable {
        String given = System.getProperty("test.seed");
        seed = given == null ? commit().hashCode() : Long.parseLong(given);
        List<Executable> shuffled = new ArrayList<>(List.of(faults));
        Collections.shuffle(shuffled, new Random(seed));
        for (Executable fault : faults) {
            if (ALL || shuffled.indexOf(fault) < count) {
                fault.execute();
            }
        }
    }

    /** A copy of the shop may have no Git, and then has the same faults in each run. */
    private static String commit() {
        try (var output = new ProcessBuilder("git", "rev-parse", "HEAD").start().inputReader()) {
            return output.readAllAsString();
        } catch (IOException _) {
            return "";
        }
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        if (seed == null) {
            throw failure;
        }
        throw new AssertionError("With " + (ALL ? "-Dshop.all-faults" : "-Dtest.seed=" + seed) + ": " + failure,
                failure);
    }
}
