package io.kay.requests;

import java.util.List;
import java.util.stream.IntStream;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Keeps handles until it is told to answer them, and asks as a handler. */
@ActorType(partitions = 1, layout = ActorType.Layout.COLUMNS)
abstract class Clerk implements Actor<Clerk> {

    record Hire() implements Spawning<Clerk> {}

    record Hold(Answer<Long> answer) implements Message<Clerk> {}

    record Held() implements Question<Clerk, List<Answer<Long>>> {}

    record Grant(int index, long value) implements Message<Clerk> {}

    record DenyLast() implements Message<Clerk> {}

    record Claim(@RequestId long request) implements Question<Clerk, Long> {}

    record Found(String owner) implements Message<Clerk> {}

    record Consult(Id<Purse> purse, Id<Clerk> other) implements Message<Clerk> {}

    record Heard(long value) implements Message<Clerk> {}

    record LastHeard() implements Question<Clerk, Long> {}

    abstract RecordList<Hold> held();

    abstract Answer<Long> last();

    abstract void last(Answer<Long> value);

    abstract long heard();

    abstract void heard(long value);

    @Spawn
    void hire(Hire hire) {}

    @Receive
    void hold(Hold hold) {
        held().add(hold);
        last(hold.answer());
    }

    @Receive
    List<Answer<Long>> list(Held question) {
        return IntStream.range(0, held().size()).mapToObj(index -> held().get(index).answer()).toList();
    }

    @Receive
    void grant(Grant grant, World world) {
        world.answer(held().get(grant.index()).answer(), grant.value());
    }

    @Receive
    void deny(DenyLast deny, World world) {
        heard(-1);
        world.refuse(last(), "denied");
    }

    @Receive
    void claim(Claim claim, Answer<Long> answer) {
        hold(new Hold(answer));
    }

    @Receive
    void found(Found found, World world) {
        world.send(new Purse.Open(found.owner()), new Purse.Balance());
    }

    @Receive
    void consult(Consult consult, World world) {
        world.ask(consult.purse(), new Purse.Enquire(consult.other())).thenSend(id(), Heard::new);
    }

    @Receive
    void hear(Heard heard) {
        heard(heard.value());
    }

    @Receive
    long lastHeard(LastHeard question) {
        return heard();
    }
}
