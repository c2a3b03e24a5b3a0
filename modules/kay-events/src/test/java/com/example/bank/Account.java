package com.example.bank;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.Alarm;
import io.kay.Fate;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.RequestId;
import io.kay.events.history.ErasesHistory;
import io.kay.events.history.KeepHistory;
import io.kay.hidden.Hidden;
import io.kay.index.OrderedIndex;
import io.kay.transaction.Unique;

@ActorType
@KeepHistory("${bank.keep:90d}")
@SuppressWarnings("UnusedVariable") // the history and the tables read the fields
public class Account {

    static final long FIRST_BALANCE = 1000;

    public record Card(String label, @Hidden String number) {}

    public record State(long balance, List<Long> recent, Map<String, Long> partners) {}

    private World world;
    private Alarm fee;
    @Key private String name;
    @Unique private @Nullable String mail;
    @OrderedIndex private long balance = FIRST_BALANCE;
    private List<Long> recent;
    private Map<String, Long> partners;
    private List<Card> cards;
    private String note = "";
    @Hidden private String pin = "";

    public void book(String partner, long cents) {
        balance += cents;
        recent.add(recent.size() / 2, cents);
        if (recent.size() > 5) {
            recent.removeLast();
        }
        if (partners.remove(partner) == null) {
            partners.put(partner, cents);
        }
        if (cents < 0 && balance < 0) {
            throw new RefusedException("Too little");
        }
    }

    public void transfer(@RequestId String request, String to, long cents) {
        world.of(Account.class, to).book(name, cents);
        book(to, -cents);
    }

    public void remit(String to, long cents) {
        book(to, -cents);
        String from = name;
        world.send(Account.class, to, other -> other.book(from, cents));
    }

    /** A transaction whose callee sends. */
    public void forward(String through, String to, long cents) {
        transfer("", through, cents);
        world.of(Account.class, through).remit(to, cents);
    }

    public void secure(@Hidden @RequestId String secret) {
        mail = name + "@example.com";
        pin = secret;
        cards.add(new Card("debit", secret));
    }

    public void write(String text) {
        note = text;
    }

    public void chargeIn(Duration delay) {
        fee.after(delay);
    }

    @OnAlarm("fee")
    void charge() {
        balance--;
    }

    public State state() {
        return new State(balance, recent, partners);
    }

    public Fate close() {
        return Fate.DIE;
    }

    @ErasesHistory
    public Fate forget(boolean all) {
        note = "";
        return all ? Fate.DIE : Fate.LIVE;
    }
}
