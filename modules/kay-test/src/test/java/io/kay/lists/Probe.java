package io.kay.lists;

import java.math.BigDecimal;
import java.time.LocalDate;

import org.jspecify.annotations.Nullable;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;

/** It has a field of each kind that results keep as a long, and some that they keep as objects. */
@ActorType
@SuppressWarnings("UnusedVariable") // queries read them
public class Probe {

    public enum Phase {
        SOLID, LIQUID, GAS
    }

    public record Values(int number, boolean sealed, byte level, short shelf, char mark, long total, float mass,
            double heat, Phase phase, LocalDate day, @Nullable Integer grade, String label, BigDecimal price) {}

    @Key private int number;
    private boolean sealed;
    private byte level;
    private short shelf;
    private char mark;
    private long total;
    private float mass;
    private double heat;
    private Phase phase = Phase.SOLID;
    private LocalDate day = LocalDate.EPOCH;
    private @Nullable Integer grade;
    private String label = "";
    private BigDecimal price = BigDecimal.ZERO;

    public void set(Values values) {
        sealed = values.sealed();
        level = values.level();
        shelf = values.shelf();
        mark = values.mark();
        total = values.total();
        mass = values.mass();
        heat = values.heat();
        phase = values.phase();
        day = values.day();
        grade = values.grade();
        label = values.label();
        price = values.price();
    }

    public void measure(long newTotal, double newHeat) {
        total = newTotal;
        heat = newHeat;
    }

    public void reprice(BigDecimal newPrice) {
        price = newPrice;
    }
}
