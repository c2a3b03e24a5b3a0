package io.kay.internal.step;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

import io.kay.ActorSystemStoppedException;
import io.kay.KayException;
import io.kay.internal.door.Ingress;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.panic.Panics;
import io.kay.internal.reply.Results;
import io.kay.internal.route.Registry;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.run.Partitions;

/**
 * The parts of a system that steps use.
 *
 * @param arrival gives for another domain whether it has received all that this one has sent to it until now
 * @param absence how long a step that has not begun waits for a domain that no machine runs
 */
public record StepHost(Ingress ingress, Partitions partitions, Panics panics, Results results, Callbacks callbacks,
        Timers timers, LifeCycle lifeCycle, DomainCalls calls, IntFunction<BooleanSupplier> arrival,
        Duration absence) {

    Registry registry() {
        return ingress.routing().registry();
    }

    TimeSource time() {
        return ingress.time();
    }

    ActorSystemStoppedException stopped() {
        return KayException.inDoubt(lifeCycle.stopped());
    }
}
