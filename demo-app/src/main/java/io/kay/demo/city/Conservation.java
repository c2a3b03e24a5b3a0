package io.kay.demo.city;

import java.util.ArrayList;
import java.util.List;

/**
 * The conservation law over all machines: nobody doubles, and nobody vanishes. At any time some users are
 * on their way from one machine to another: they have left the one, and the other has not let them in yet.
 *
 * @param usersAlive cars and buses alive
 * @param usersOnRoads that all roads have counted
 * @param onTheirWay users between two machines
 * @param elsewhere users who wait in or for a machine that is missing or paused, according to the books
 * @param registered users who were born, without those who died
 * @param borders who has crossed which border
 */
public record Conservation(long usersAlive, long usersOnRoads, long onTheirWay, long elsewhere, long registered,
        List<Border> borders) {

    /** How many users have left one machine for another one, and how many of them have arrived. */
    public record Border(String from, String to, long left, long arrived) {}

    /** Whether everybody is on one road or on the way. */
    public boolean holds() {
        return usersAlive == usersOnRoads && usersAlive + onTheirWay + elsewhere == registered && onTheirWay >= 0;
    }

    /**
     * Adds up reports of one count.
     *
     * @param absent the last reports of the machines that have not taken part in the count
     */
    static Conservation of(List<Report> reports, List<Report> absent) {
        List<Border> borders = new ArrayList<>();
        for (Report from : reports) {
            for (Report to : reports) {
                if (from.district() != to.district()) {
                    borders.add(new Border(from.machine(), to.machine(), from.exchange(to).left(),
                            to.exchange(from).arrived()));
                }
            }
        }
        long onTheirWay = borders.stream().mapToLong(border -> border.left() - border.arrived()).sum();
        long left = reports.stream().mapToLong(report -> report.books().left()).sum();
        return new Conservation(reports.stream().mapToLong(Report::users).sum(),
                reports.stream().mapToLong(Report::usersOnRoads).sum(), onTheirWay,
                registered(absent) + left - onTheirWay, registered(reports) + registered(absent), borders);
    }

    private static long registered(List<Report> reports) {
        return reports.stream().mapToLong(report -> report.books().registered()).sum();
    }
}
