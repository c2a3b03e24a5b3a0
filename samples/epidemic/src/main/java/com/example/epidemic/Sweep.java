package com.example.epidemic;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.stereotype.Component;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.query.Query;
import io.kay.runs.Run;

/** Runs one epidemic for each R0 and each seed. The code is the same on one machine and on three. */
@Component
record Sweep(ActorSystem system, Actors<Person> people, Settings settings) implements CommandLineRunner {

    @ConfigurationProperties("epidemic")
    record Settings(int people, int days, List<Double> r0, List<Long> seeds, Duration pace, Path results) {}

    @Override
    public void run(String... arguments) {
        for (double r0 : settings.r0()) {
            for (long seed : settings.seeds()) {
                System.out.printf(Locale.ROOT, "R0 %s, seed %d: %.3f have been ill%n", r0, seed, finalSize(r0, seed));
            }
        }
    }

    /** Returns the share of the people who have been ill. After a stop or a crash, it goes on from its checkpoint. */
    double finalSize(double r0, long seed) {
        String name = "r" + r0 + "-seed" + seed;
        int size = settings.people();
        try (Run run = Run.of(system)
                .name(name)
                .seed(seed)
                .parameters(r0, size)
                .populate(people, size, (person, _, random) -> person.born(random, size, r0))
                .phase(people, Person::live)
                .record("health", () -> Query.from(people).countBy(Person__Fields.HEALTH))
                .csv(settings.results().resolve(name + ".csv"))
                .checkpoints(settings.results().resolve(name), 20)
                .start()) {
            run.pace(settings.pace());
            run.until(settings.days());
            return 1 - run.latest().getOrDefault("health.SUSCEPTIBLE", 0).doubleValue() / size;
        }
    }
}
