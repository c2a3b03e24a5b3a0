package io.kay.benchmarks.ordinary;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.kay.Fate;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;

/** The type with few instances. It differs from {@link Product} in its key, its fields and its {@code @Spawn} method. */
@ActorType
@SuppressWarnings("UnusedVariable") // kay reads the key, and queries read the rest
class Sensor {

    record Reading(int number, double celsius, boolean indoors) {}

    /** How many sensors stay. Those that are born and die have higher numbers. */
    static final int RESIDENT = 1000;

    @Key private int number;
    private double celsius;
    private boolean indoors;
    private long ticks;
    private List<Double> readings = new ArrayList<>();
    private Map<String, Long> faults = new HashMap<>();

    @Spawn
    public void install(int place) {
        celsius = place % 40;
        indoors = place % 2 == 0;
    }

    public void tick() {
        ticks++;
    }

    public long ticks() {
        return ticks;
    }

    public void report(double reading, String fault) {
        readings.add(reading);
        if (readings.size() > 4) {
            readings.removeFirst();
        }
        faults.merge(fault, 1L, Long::sum);
    }

    public Fate remove() {
        return Fate.DIE;
    }
}
