package io.kay.engine;

import java.util.concurrent.atomic.AtomicInteger;

import io.kay.Actor;
import io.kay.MergingQuestion;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Has a number of votes, of which a sum can be asked. */
@ActorType
abstract class Voter implements Actor<Voter> {

    /** How often answers were merged, in all systems. */
    static final AtomicInteger MERGES = new AtomicInteger();

    protected abstract long votes();

    protected abstract void votes(long value);

    @Spawn
    void register(Register register) {
        votes(register.votes());
    }

    @Receive
    long count(Count question) {
        return counted();
    }

    private long counted() {
        return votes();
    }

    record Register(long votes) implements Spawning<Voter> {}

    /** @param limit no sum may be higher */
    record Count(long limit) implements MergingQuestion<Voter, Long> {

        @Override
        public Long merge(Long one, Long other) {
            MERGES.incrementAndGet();
            if (one + other > limit) {
                throw new IllegalStateException("more than " + limit);
            }
            return one + other;
        }
    }
}
