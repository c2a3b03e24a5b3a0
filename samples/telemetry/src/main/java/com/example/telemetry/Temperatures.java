package com.example.telemetry;

/** Checks temperatures from outside. One NaN, or one huge value, would spoil the summary of all devices. */
final class Temperatures {

    private static final double MIN = -273.15;
    private static final int MAX = 1_000_000;

    static final String RULE = "celsius must be a number from " + MIN + " to " + MAX;

    private Temperatures() {}

    static void check(double celsius) {
        if (Double.isNaN(celsius) || celsius < MIN || celsius > MAX) {
            throw new IllegalArgumentException(RULE);
        }
    }
}
