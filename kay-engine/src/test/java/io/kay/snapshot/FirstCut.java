package io.kay.snapshot;

import java.nio.file.Path;

import io.kay.engine.CutProbe;
import io.kay.engine.Engine;
import io.kay.snapshot.Account.Open;

/** A program that takes one snapshot. Two classes mark in the JVM's log when its workers waited for the cut. */
final class FirstCut {

    record Begins() {}

    record Ends() {}

    private FirstCut() {}

    /** The argument is a directory. */
    public static void main(String[] arguments) {
        try (Engine system = Bank.start(Path.of(arguments[0]))) {
            Bank.payments(system, system.spawn(new Open("Ann", 1)));
            CutProbe.atCut(system, () -> new Begins(), () -> new Ends());
            system.snapshot().join();
        }
    }
}
