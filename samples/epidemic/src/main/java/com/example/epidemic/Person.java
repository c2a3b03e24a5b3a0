package com.example.epidemic;

import io.kay.World;
import io.kay.annotation.*;
import io.kay.sim.SeededRandom;

/** One of a population in which all are equally likely to meet. */
@ActorType
public class Person {

    public enum Health {
        SUSCEPTIBLE, ILL, RECOVERED
    }

    /** How long an illness lasts on average. */
    private static final double ILL_DAYS = 5;

    private World world;
    @Key private int number; // its index in the population
    private SeededRandom random;
    private Health health;
    private int people;
    private double r0;

    /** One in a thousand is ill at first. Each ill person meets {@code r0} others on average. */
    @Spawn
    public void born(SeededRandom random, int people, double r0) {
        this.random = random;
        this.people = people;
        this.r0 = r0;
        health = number % 1000 == 0 ? Health.ILL : Health.SUSCEPTIBLE;
    }

    /** A day. Everybody gets this call before any infection of the same day, so the order of the people is of no account. */
    public void live() {
        if (health != Health.ILL) {
            return;
        }
        for (double meetings = r0 / ILL_DAYS; random.nextDouble() < meetings; meetings--) {
            world.send(Person.class, random.nextInt(people), Person::infect); // on any machine
        }
        if (random.nextDouble() < 1 / ILL_DAYS) {
            health = Health.RECOVERED;
        }
    }

    public void infect() {
        if (health == Health.SUSCEPTIBLE) {
            health = Health.ILL;
        }
    }
}
