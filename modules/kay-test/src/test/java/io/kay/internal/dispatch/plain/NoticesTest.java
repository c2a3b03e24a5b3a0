package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Fate;
import io.kay.Message;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.domain.DomainListener;
import io.kay.domain.DomainListener.DomainGone;
import io.kay.fixtures.Promise;
import io.kay.test.ActorTestKit;

/** A public method whose only parameter is a message of one of its class's traits handles that message. */
@Promise(page = "docs/plain-classes.md#take-kays-notices", value = "A plain method can take kay's notices")
class NoticesTest {

    @ActorTrait
    interface Tenant {
        record Evicted(String name) implements Message<Tenant> {}
    }

    @ActorType
    static class Room implements DomainListener, Tenant {
        @Key private String name;
        private List<Integer> gone;

        public void forget(DomainGone notice) { gone.add(notice.first()); }

        public Fate leave(Evicted notice) { return notice.name().equals(name) ? Fate.DIE : Fate.LIVE; }

        public List<Integer> gone() { return gone; }
    }

    /** It compiled before public methods took notices, so it must work as it did then. */
    @ActorType
    static class Older implements DomainListener {
        @Key private String name;
        private List<String> log;

        @Receive
        void told(DomainGone notice) { log.add("notice " + notice.first()); }

        public void replay(DomainGone notice) { log.add("call " + notice.first()); }

        public void file(Tenant.Evicted ofOthers) { log.add("call " + ofOthers.name()); }

        public List<String> log() { return log; }
    }

    @AutoClose private final ActorTestKit kay = ActorTestKit.of(Room.class, Older.class).inOrder();

    @Test
    void aPublicMethodTakesTheNoticeAndCanStillBeCalled() {
        Room room = kay.actors(Room.class).of("lobby");
        room.forget(new DomainGone(1, 1, 0, 1));

        kay.send(kay.system().all(DomainListener.class), new DomainGone(2, 2, 0, 1));

        assertThat(room.gone()).containsExactly(1, 2);
    }

    @Test
    void itsFateCounts() {
        kay.actors(Room.class).of("lobby").forget(new DomainGone(1, 1, 0, 1));
        kay.actors(Room.class).of("attic").forget(new DomainGone(1, 1, 0, 1));

        kay.send(kay.system().all(Tenant.class), new Tenant.Evicted("attic"));
        kay.run();

        assertThat(kay.count(Room.class)).isOne();
    }

    @Test
    void besideAMarkedHandlerOrWithoutTheTraitItIsOnlyACall() {
        Older older = kay.actors(Older.class).of("older");
        older.replay(new DomainGone(1, 1, 0, 1));
        older.file(new Tenant.Evicted("ann"));

        kay.send(kay.system().all(DomainListener.class), new DomainGone(2, 2, 0, 1));
        kay.send(kay.system().all(Tenant.class), new Tenant.Evicted("bob"));

        assertThat(older.log()).containsExactly("call 1", "call ann", "notice 2");
    }
}
