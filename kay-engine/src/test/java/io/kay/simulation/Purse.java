package io.kay.simulation;

import java.util.List;
import java.util.stream.LongStream;

import io.kay.Actor;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Lists each payment, so that a lost or doubled one shows. What it accepts depends on the order of its messages. */
@ActorType(partitions = 2)
abstract class Purse implements Actor<Purse> {

    static final int MONEY = 2;

    @Key
    protected abstract long name();

    protected abstract LongList debits();

    protected abstract LongList credits();

    @Spawn
    void open(Open open) {}

    @Receive
    boolean pay(Pay pay, World world) {
        if (debits().size() >= MONEY + credits().size()) {
            return false;
        }
        debits().add(pay.number());
        world.send(new Open(pay.to()), new Credit(pay.number()));
        return true;
    }

    @Receive
    boolean credit(Credit credit) {
        credits().add(credit.number());
        return true;
    }

    /** Changes nothing here, so only the question tells that it was handled. */
    @Receive
    void relay(Relay relay, World world) {
        var _ = world.ask(new KeyAddress<>(Purse.class, relay.to()), new Credit(relay.number()));
    }

    @Receive
    Statement read(Read read) {
        return new Statement(name(), LongStream.of(debits().toArray()).boxed().toList(),
                LongStream.of(credits().toArray()).boxed().toList());
    }

    record Open(@Key long name) implements KeyedSpawning<Purse> {}

    record Pay(long number, long to) implements Question<Purse, Boolean> {}

    record Credit(long number) implements Question<Purse, Boolean> {}

    record Relay(long number, long to) implements Message<Purse> {}

    record Read() implements Question<Purse, Statement> {}

    record Statement(long name, List<Long> debits, List<Long> credits) {}
}
