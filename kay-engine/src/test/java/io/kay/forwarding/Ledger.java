package io.kay.forwarding;

import java.util.List;
import java.util.stream.IntStream;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Lists every entry that it gets. Stored directories contain it, so its state and messages never change. */
@ActorType
abstract class Ledger implements Actor<Ledger> {

    record Open(@Key String name) implements KeyedSpawning<Ledger> {}

    record Enter(long entry) implements Message<Ledger> {}

    @Essential
    record Urge(long entry) implements Message<Ledger> {}

    record Book(long entry) implements Question<Ledger, Long> {}

    /** Has a handler open another ledger. */
    record Invite(String name) implements Message<Ledger> {}

    record Close() implements Message<Ledger> {}

    record Show() implements Question<Ledger, Content> {}

    record Content(String name, Id<Ledger> id, List<Long> entries) {}

    @Key
    protected abstract String name();

    protected abstract LongList entries();

    @Spawn
    void open(Open open) {}

    @Receive
    void enter(Enter enter) {
        entries().add(enter.entry());
    }

    @Receive
    void urge(Urge urge) {
        entries().add(urge.entry());
    }

    @Receive
    long book(Book book) {
        entries().add(book.entry());
        return book.entry();
    }

    @Receive
    void invite(Invite invite, World world) {
        world.findOrSpawn(new Open(invite.name())).thenSend(id(), _ -> new Invited());
    }

    record Invited() implements Message<Ledger> {}

    @Receive
    void invited(Invited invited) {}

    @Receive
    Fate close(Close close) {
        return Fate.DIE;
    }

    @Receive
    Content show(Show show) {
        return new Content(name(), id(), IntStream.range(0, entries().size()).mapToObj(entries()::get).toList());
    }
}
