package io.kay.demo.city;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the machines have reported of their districts, this one among them. Another one that is silent for a few seconds
 * counts as missing, and nobody drives there until it speaks again. Any thread may use it.
 */
public final class Neighbours {

    private static final Logger log = LoggerFactory.getLogger(Neighbours.class);
    private static final Duration SILENCE = Duration.ofSeconds(4);
    private static final int KEPT = 10;

    private final int home;
    private final LongSupplier nanoTime;
    private final List<Heard> heard;

    /**
     * @param home number of this machine's district
     * @param nanoTime the clock, in nanoseconds
     */
    public Neighbours(int districts, int home, LongSupplier nanoTime) {
        this.home = home;
        this.nanoTime = nanoTime;
        heard = Collections.synchronizedList(
                new ArrayList<>(Collections.nCopies(districts, new Heard(List.of(), 0, false))));
    }

    /**
     * What one district has reported.
     *
     * @param reports the newest first, all of one session
     * @param nanoTime when the newest came
     * @param there whether it was there when somebody looked last
     */
    private record Heard(List<Report> reports, long nanoTime, boolean there) {}

    /** A machine has reported. */
    synchronized void hear(Report report) {
        Heard before = heard.get(report.district());
        List<Report> reports = new ArrayList<>(List.of(report));
        before.reports.stream()
                .filter(older -> older.session() == report.session())
                .limit(KEPT - 1)
                .forEach(reports::add);
        if (!before.there && report.district() != home) {
            log.info("{} is there: district {} is open", report.machine(), report.district());
        }
        heard.set(report.district(), new Heard(List.copyOf(reports), nanoTime.getAsLong(), true));
    }

    /** Notes who has fallen silent. */
    synchronized void look() {
        for (int district = 0; district < heard.size(); district++) {
            Heard last = heard.get(district);
            if (district != home && last.there && nanoTime.getAsLong() - last.nanoTime > SILENCE.toNanos()) {
                heard.set(district, new Heard(last.reports, last.nanoTime, false));
                log.warn("{} has been silent for {} s: district {} is closed", last.reports.getFirst().machine(),
                        SILENCE.toSeconds(), district);
            }
        }
    }

    /** The newest report of a district whose machine is there. */
    public Optional<Report> there(int district) {
        Heard last = heard.get(district);
        return last.there ? Optional.of(last.reports.getFirst()) : Optional.empty();
    }

    /** The newest report of a district, however old; empty if there was none since this machine started. */
    Optional<Report> last(int district) {
        return heard.get(district).reports.stream().findFirst();
    }

    /** The newest reports of all districts whose machines are there. */
    public List<Report> there() {
        return IntStream.range(0, heard.size()).mapToObj(this::there).flatMap(Optional::stream).toList();
    }

    /** The highest number of a count that any machine has reported. */
    long number() {
        return List.copyOf(heard)
                .stream()
                .flatMap(last -> last.reports.stream())
                .mapToLong(Report::number)
                .max()
                .orElse(0);
    }

    /**
     * The newest count that all machines have made that are there, and that no panic pauses. Empty if there is none yet.
     */
    List<Report> count() {
        List<List<Report>> counting = List.copyOf(heard)
                .stream()
                .filter(last -> last.there && !last.reports.getFirst().paused())
                .map(last -> last.reports.stream().filter(report -> report.number() > 0).toList())
                .toList();
        return counting.stream()
                .flatMap(List::stream)
                .mapToLong(Report::number)
                .boxed()
                .sorted(Comparator.reverseOrder())
                .map(number -> counting.stream()
                        .flatMap(List::stream)
                        .filter(report -> report.number() == number)
                        .toList())
                .filter(reports -> reports.size() == counting.size())
                .findFirst()
                .orElse(List.of());
    }
}
