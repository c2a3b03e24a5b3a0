package io.kay.demo.city;

import java.util.List;

import io.kay.Id;

/**
 * All that a road user takes along when it goes to another district.
 *
 * @param road where it continues
 * @param position metres from the start of that road
 * @param destination number of the place it drives to
 * @param trips how many places it has reached
 * @param line its stops, if it is a bus
 * @param followers who follow it for a page
 */
record Traveller(RoadUser.Kind kind, int plate, int road, float position, int destination, int trips, Line line,
        List<Id<Follower>> followers) {

    /**
     * The line of a bus.
     *
     * @param next which stop it drives to
     * @param waiting seconds that it still stands at the last one
     */
    record Line(List<Integer> stops, int next, float waiting) {

        /** That of a car, which has none. */
        static final Line NONE = new Line(List.of(), 0, 0);
    }
}
