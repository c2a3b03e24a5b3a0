package io.kay.engine;

import java.util.List;
import java.util.Optional;

import io.kay.CommitStatistics;
import io.kay.internal.lifecycle.LifeCycle.Phase;
import io.kay.internal.storage.save.Snapshots;
import io.kay.internal.worker.Worker;

/** Judges for probes whether a system answers, and whether it ever will again. Any thread. */
record Vitals(Assembly parts) {

    /** A system that is still stopping has not ended: killing it would cost its last snapshot. */
    Optional<String> whyEnded() {
        if (parts.lifeCycle.isStopped()) {
            return Optional.of(parts.settings.name() + " has stopped");
        }
        Optional<String> reason = Optional.<Throwable>ofNullable(parts.commits.end())
                .or(() -> storageFault().filter(_ -> hasLostItsState()))
                .map(end -> String.valueOf(end.getMessage()))
                .or(this::deadWorkers);
        return reason.filter(_ -> parts.lifeCycle.phase() == Phase.RUNNING); // afterwards, as a stop ends all of these
    }

    /** A store is left out: whether others reach it is not known here. A disk belongs to one machine. */
    Optional<String> whyNotServing() {
        return whyEnded()
                .or(() -> parts.lifeCycle.accepting() ? Optional.empty()
                        : Optional.of(parts.settings.name() + " is stopping"))
                .or(() -> storageFault().filter(_ -> parts.stored.claim().isEmpty())
                        .map(fault -> parts.settings.name() + " cannot save its state: " + fault.getMessage()))
                .or(() -> hasLostItsState()
                        ? Optional.of("Another system has taken over the state of " + parts.settings.name())
                        : Optional.empty());
    }

    /** Those that are left may still answer, unless commits fail, whose cuts wait for all. */
    Optional<String> deadWorkers() {
        List<Worker> workers = parts.workers.all();
        long dead = workers.stream().filter(Worker::hasEnded).count();
        boolean fatal = dead > 0 && (dead == workers.size()
                || parts.stored.snapshots().flatMap(Snapshots::commits).map(CommitStatistics::problem).isPresent());
        return fatal && parts.lifeCycle.phase() == Phase.RUNNING
                ? Optional.of(dead + " of " + workers.size() + " workers of domain " + parts.settings.place().domain()
                        + " have died")
                : Optional.empty();
    }

    private Optional<Throwable> storageFault() {
        return Optional.ofNullable(parts.durability.storageFault());
    }

    private boolean hasLostItsState() {
        return parts.stored.snapshots().filter(Snapshots::isTakenOver).isPresent();
    }
}
