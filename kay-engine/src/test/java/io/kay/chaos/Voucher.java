package io.kay.chaos;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Lives until it is redeemed. */
@ActorType
abstract class Voucher implements Actor<Voucher> {

    record Issue(long order) implements Spawning<Voucher> {}

    record Redeem() implements Question<Voucher, Long> {}

    protected abstract long order();

    protected abstract void order(long value);

    @Spawn
    void issue(Issue issue) {
        order(issue.order());
    }

    @Receive
    Fate redeem(Redeem redeem, Answer<Long> answer, World world) {
        world.answer(answer, order());
        return Fate.DIE;
    }
}
