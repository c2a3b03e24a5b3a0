package io.kay.values;

import java.math.BigDecimal;
import java.util.concurrent.atomic.AtomicBoolean;

import io.kay.Actor;
import io.kay.IntList;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Stored directories contain it: do not change it. In those of format 3, its list had no bound. */
@ActorType(partitions = 1)
abstract class Purse implements Actor<Purse> {

    static final AtomicBoolean BROKEN = new AtomicBoolean();

    record Open(BigDecimal amount) implements Spawning<Purse> {}

    record Add(BigDecimal amount) implements Message<Purse> {}

    record Pay(@RequestId(keep = "36500d") long request, BigDecimal amount) implements Question<Purse, BigDecimal> {}

    record Show() implements Question<Purse, String> {}

    abstract BigDecimal balance();

    abstract void balance(BigDecimal value);

    abstract BigDecimal unset();

    abstract void unset(BigDecimal value);

    @MaxLength(6)
    abstract IntList scales();

    @Spawn
    void open(Open open) {
        balance(open.amount());
    }

    @Receive
    void add(Add add) {
        balance(balance().add(add.amount()));
        scales().add(add.amount().scale());
        if (BROKEN.get() && add.amount().scale() < 0) {
            throw new IllegalStateException("broken");
        }
    }

    @Receive
    BigDecimal pay(Pay pay) {
        balance(balance().subtract(pay.amount()));
        return balance();
    }

    @Receive
    String show(Show show) {
        return balance() + " " + unset() + " " + scales().toList();
    }
}
