package io.kay.benchmarks.simulations;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;
import io.kay.benchmarks.kay.Kay;
import io.kay.benchmarks.simulations.Sky.Flight;
import io.kay.engine.ActorSystemBuilder;
import io.kay.query.Query;
import io.kay.space.Plane;

/** Flocking in a plain actor class. One phase reads the plane and fills it, so each bird sees the tick before. */
final class KayFlock implements Run {

    record Heading(double vx, double vy) {}

    @ActorType
    static class Bird {
        private final Plane<Heading> sky;
        private double x, y, vx, vy;

        Bird(Plane<Heading> sky) { this.sky = sky; }

        @Spawn
        public void hatch(Flight flight) { show(flight.x(), flight.y(), flight.vx(), flight.vy()); }

        public void fly() {
            double pullX = 0;
            double pullY = 0;
            int seen = 0;
            for (var other : sky.near(x, y, Sky.SIGHT)) {
                double square = other.dx() * other.dx() + other.dy() * other.dy();
                if (square > 0) { // 0 is the bird itself
                    double weight = square < Sky.SEPARATION * Sky.SEPARATION ? Sky.COHERE - Sky.SEPARATE : Sky.COHERE;
                    pullX += weight * other.dx() + Sky.MATCH * other.value().vx();
                    pullY += weight * other.dy() + Sky.MATCH * other.value().vy();
                    seen++;
                }
            }
            double headX = vx + pullX / Math.max(seen, 1);
            double headY = vy + pullY / Math.max(seen, 1);
            double length = Math.sqrt(headX * headX + headY * headY);
            show(x + headX / length, y + headY / length, headX / length, headY / length);
        }

        private void show(double newX, double newY, double newVx, double newVy) {
            x = sky.wrapX(newX);
            y = sky.wrapY(newY);
            vx = newVx;
            vy = newVy;
            sky.put(x, y, new Heading(vx, vy));
        }
    }

    private final ActorSystem system;
    private final Actors<Bird> birds;
    private final io.kay.runs.Run run;

    KayFlock(List<Flight> flights, Function<ActorSystemBuilder, ActorSystem> start) {
        double side = Sky.side(flights.size());
        Plane<Heading> sky = Plane.of(Heading.class, side, side, Sky.SIGHT).wrapped();
        system = start.apply(Kay.builder(Bird.class, sky));
        birds = system.actors(Bird.class);
        var model = io.kay.runs.Run.of(system).populate(birds, flights.size(), (it, i, _) -> it.hatch(flights.get(i)));
        run = model.fills(sky).phase(birds, Bird::fly).fills(sky).start();
    }

    @Override
    public void advance(int steps) { run.until(run.tick() + steps); }

    @Override
    public Map<String, Double> observe() { return Map.of("vx", sum(Heading::vx), "vy", sum(Heading::vy)); }

    /** Sorted, so that the rounding does not depend on the workers. */
    private double sum(ToDoubleFunction<Heading> component) {
        return Query.from(birds).list(Heading.class).join().stream().mapToDouble(component).sorted().sum();
    }

    @Override
    public void close() { system.close(); }
}
