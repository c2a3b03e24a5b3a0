package io.kay.benchmarks.handlers;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;

/**
 * The same messages for actors and for plain objects.
 *
 * @param <A> the actor type
 * @param <P> the class of the plain objects
 */
interface Workload<A extends Actor<A>, P extends Workload.Plain> {

    interface Plain {

        /** A hash of the state, equal to the actor's answer. */
        long digest();
    }

    Class<A> type();

    Spawning<A> birth(int number, Id<Driver> driver);

    Message<A> tick(int round);

    void tick(P[] objects, int round);

    Message<A> single(int number);

    void single(P object, int number);

    Question<A, Long> digest();

    P[] objects(int count, Alerts alerts);
}
