package io.kay.outcomes;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.failure.Refusal;

/** Refuses everybody, each time with another record. */
@ActorType(partitions = 1)
abstract class Gate implements Actor<Gate> {

    @Refusal(status = 402)
    record Toll(BigDecimal price, List<String> cards, Optional<Id<Gate>> other, int attempt) {}

    @Refusal
    record Unnamed(String name) {}

    record Unmarked(int number) {}

    record Build(boolean refused) implements Spawning<Gate> {}

    record Pass(@RequestId String request) implements Question<Gate, Long> {}

    record PassLater(@RequestId String request, Id<Gate> decider) implements Question<Gate, Long> {}

    record Knock() implements Question<Gate, Long> {}

    record KnockLater(Id<Gate> decider) implements Question<Gate, Long> {}

    record Decide(Answer<Long> answer) implements Message<Gate> {}

    record Botch(@RequestId String request, boolean unmarked) implements Question<Gate, Long> {}

    record BotchLater(boolean unmarked) implements Question<Gate, Long> {}

    record Try(Id<Gate> other) implements Message<Gate> {}

    record Heard(int attempt) implements Message<Gate> {}

    abstract int attempts();

    abstract void attempts(int value);

    static Toll toll(int attempt) {
        return new Toll(new BigDecimal("1.50"), List.of("a", "\u20ac"), Optional.empty(), attempt);
    }

    @Spawn
    void build(Build build) {
        if (build.refused()) {
            throw new RefusedException(toll(0));
        }
    }

    @Receive
    long pass(Pass pass) {
        throw new RefusedException(toll(attempts()));
    }

    @Receive
    void passLater(PassLater pass, Answer<Long> answer, World world) {
        world.send(pass.decider(), new Decide(answer));
    }

    @Receive
    long knock(Knock knock) {
        throw new RefusedException(toll(attempts()));
    }

    @Receive
    void knockLater(KnockLater knock, Answer<Long> answer, World world) {
        world.send(knock.decider(), new Decide(answer));
    }

    @Receive
    void decide(Decide decide, World world) {
        attempts(attempts() + 1);
        world.refuse(decide.answer(), toll(attempts()));
    }

    private static Object botched(boolean unmarked) {
        return unmarked ? new Unmarked(1) : new Unnamed(null);
    }

    @Receive
    long botch(Botch botch) {
        throw new RefusedException(botched(botch.unmarked()));
    }

    @Receive
    void botchLater(BotchLater botch, Answer<Long> answer, World world) {
        world.refuse(answer, botched(botch.unmarked()));
    }

    @Receive
    void tryOther(Try other, World world) {
        world.ask(other.other(), new Knock())
                .orElseSend(id(),
                        failure -> new Heard(failure instanceof RefusedException refused
                                && refused.reason() instanceof Toll toll ? toll.attempt() : -1));
    }

    @Receive
    void hear(Heard heard) {
        attempts(heard.attempt());
    }
}
