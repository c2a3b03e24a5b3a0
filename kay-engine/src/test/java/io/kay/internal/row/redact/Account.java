package io.kay.internal.row.redact;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.TextMap;
import io.kay.annotation.ActorType;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.hidden.Hidden;

/** Hides values in each possible way, and quotes them in its exceptions. */
@ActorType
abstract class Account extends Holder<Account.Card> implements Actor<Account>, Secured {

    record Card(int number, @Hidden int pin) {}

    record Open(String name, @Hidden String hash) implements Spawning<Account> {}

    record Change(String label, @Hidden String hash, Optional<List<Card>> cards) implements Message<Account> {}

    record Ring() implements Message<Account> {}

    record Tell() implements Question<Account, String> {}

    record Guess(String text) implements Question<Account, Boolean> {}

    record Crash() implements Question<Account, Boolean> {}

    abstract String name();

    abstract void name(String value);

    abstract RecordList<Card> cards();

    abstract TextMap<Card> byName();

    abstract Alarm bell();

    @Spawn
    void open(Open open) {
        name(open.name());
        hash(open.hash());
        Card card = new Card(7, 98_765);
        favourite(card);
        cards().add(card);
        byName().put("pin", card);
    }

    @Receive
    void change(Change change) {
        String before = hash();
        hash(change.hash());
        IllegalStateException thrown = new IllegalStateException(name() + " had " + before,
                new IllegalArgumentException("Wrong: " + change));
        thrown.addSuppressed(new IllegalStateException(favourite().toString()));
        throw thrown;
    }

    @Receive
    void ring(Ring ring) {
        bell().after(Duration.ofSeconds(1));
    }

    @OnAlarm("bell")
    void rung() {
        throw new IllegalStateException("Rang for " + hash());
    }

    @Receive
    String tell(Tell question) {
        return hash();
    }

    @Receive
    boolean guess(Guess guess) {
        throw new RefusedException("Not " + guess.text());
    }

    @Receive
    boolean crash(Crash question) {
        throw new IllegalStateException("Crashed with " + hash());
    }
}
