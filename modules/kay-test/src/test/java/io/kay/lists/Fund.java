package io.kay.lists;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.Fate;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.index.Index;
import io.kay.index.OrderedIndex;
import io.kay.transaction.Unique;

/** Its transactions keep the sum of all cents and of all coins, and the number of crowns. */
@ActorType
public class Fund {

    private World world;
    @Key private int number;
    @OrderedIndex private long cents;
    @Index private String title = "";
    @Unique private @Nullable String seal;
    private List<Long> coins;

    public void book(long amount) {
        cents += amount;
    }

    public void give(int to, long amount) {
        cents -= amount;
        world.of(Fund.class, to).book(amount);
    }

    /** Its own birth is a part of the transaction. */
    public void take(int from) {
        cents += world.of(Fund.class, from).empty();
    }

    public long empty() {
        long all = cents;
        cents = 0;
        return all;
    }

    public Fate close(int heir) {
        world.of(Fund.class, heir).book(cents);
        return Fate.DIE;
    }

    public void crown(String name) {
        title = name;
    }

    public void passCrown(int to) {
        if (!title.isEmpty()) {
            world.of(Fund.class, to).crown(title);
            title = "";
        }
    }

    public void seal(@Nullable String text) {
        seal = text;
    }

    public void mint(long coin, int count) {
        for (int i = 0; i < count; i++) {
            coins.add(coin);
        }
    }

    public void passCoin(int to) {
        world.of(Fund.class, to).mint(coins.removeLast(), 1);
    }
}
