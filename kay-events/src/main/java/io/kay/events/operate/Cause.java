package io.kay.events.operate;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import io.kay.events.runtime.Operated;
import io.kay.events.runtime.Operated.Failing;
import io.kay.guard.Fingerprint;

/** The failures with one fingerprint, while they are counted. It keeps only the oldest of them. One thread. */
final class Cause {

    private static final String DIVERGED = "The position in its database has diverged";

    private final Fingerprint fingerprint;
    private final List<Failing> oldest = new ArrayList<>();
    private long count;
    private Instant newest = Instant.EPOCH;

    Cause(Fingerprint fingerprint) {
        this.fingerprint = fingerprint;
    }

    static Fingerprint of(String kind, Failing one) {
        return new Fingerprint(kind, one.name(), one.failure().type(), Findings.exception(one.failure()).orElse(""),
                one.failure().diverged() ? DIVERGED : one.place());
    }

    static long micros(Instant time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time);
    }

    void add(Failing one) {
        count++;
        newest = newest.isAfter(one.failure().since()) ? newest : one.failure().since();
        oldest.add(one);
        oldest.sort(Comparator.comparing(each -> each.failure().since()));
        if (oldest.size() > Operated.LISTED) {
            oldest.removeLast();
        }
    }

    Fingerprint fingerprint() {
        return fingerprint;
    }

    long count() {
        return count;
    }

    Instant newest() {
        return newest;
    }

    List<Failing> oldest() {
        return oldest;
    }

    /** What an action needs to leave out later failures: their number, and when the newest began. */
    String seen() {
        return count + "-" + Long.toString(micros(newest), Character.MAX_RADIX);
    }
}
