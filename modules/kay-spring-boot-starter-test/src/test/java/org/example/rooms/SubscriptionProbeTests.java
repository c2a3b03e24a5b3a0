package org.example.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.fixtures.Promise;
import io.kay.spring.boot.test.KayTest;
import io.kay.subscription.SubscriptionListener;
import io.kay.subscription.SubscriptionLostException;
import io.kay.test.ActorTestKit;
import io.kay.test.SubscriptionProbe;

@KayTest(properties = {"kay.failures.policy=undo", "kay.test.commits=true"})
@Promise(page = "docs/testing.md#subscribe", value = "The test kit subscribes to an instance")
class SubscriptionProbeTests {

    public record Line(String text) {}

    @SpringBootApplication
    static class Application {}

    @ActorType
    public static class Room implements SubscriptionListener {

        private World world;
        @Key private String name;
        private List<Line> lines;
        private Set<Long> visitors;

        public void say(String text) {
            lines.add(new Line(text));
            world.emit(new Line(text));
        }

        public List<Line> enter(String user) {
            if (user.isEmpty()) {
                throw new RefusedException("Who?");
            }
            visitors.add(world.subscription());
            return List.copyOf(lines);
        }

        public void left(Ended ended) { visitors.remove(ended.subscription()); }

        public int visitors() { return visitors.size(); }

        public Fate close() { return Fate.DIE; }
    }

    @Autowired private ActorTestKit kay;
    @Autowired private Actors<Room> rooms;

    @Test
    void aProbeHasWhatArrivesUntilTheInstanceDies() {
        rooms.of("hall").say("before");
        Id<Room> hall = kay.find(rooms.key("hall")).orElseThrow();
        List<SubscriptionProbe<Line>> fromNow =
                List.of(kay.subscribe(rooms.key("hall"), Line.class), kay.subscribe(hall, Line.class));
        SubscriptionProbe<Line> all = kay.subscribe(hall, Line.class, room -> room.enter("ann"));

        rooms.send("hall", room -> room.say("after"));

        assertThat(all.values()).containsExactly(new Line("before"), new Line("after"));
        assertThat(fromNow).allSatisfy(probe -> assertThat(probe.values()).containsExactly(new Line("after")));
        assertThat(all.isCompleted()).isFalse();
        rooms.send("hall", Room::close);
        assertThat(all.isCompleted()).isTrue();
        assertThat(all.failure()).isEmpty();
    }

    @Test
    void aProbeThatIsCancelledIsNoLongerPresent() {
        SubscriptionProbe<Line> ann = kay.subscribe(rooms.key("hall"), Line.class, room -> room.enter("ann"));
        assertThat(rooms.of("hall").visitors()).isOne();

        ann.cancel();

        assertThat(rooms.of("hall").visitors()).isZero();
        rooms.of("hall").say("unheard");
        assertThat(ann.values()).isEmpty();
    }

    @Test
    void aRefusalAndACrashAreFailures() {
        assertThat(kay.subscribe(rooms.key("hall"), Line.class, room -> room.enter("")).failure())
                .containsInstanceOf(RefusedException.class);
        SubscriptionProbe<Line> ann = kay.subscribe(rooms.key("hall"), Line.class, room -> room.enter("ann"));

        kay.crash();

        assertThat(ann.failure()).containsInstanceOf(SubscriptionLostException.class);
        SubscriptionProbe<Line> again = kay.subscribe(rooms.key("hall"), Line.class, room -> room.enter("ann"));
        rooms.of("hall").say("again");
        assertThat(again.values()).containsExactly(new Line("again"));
        assertThat(rooms.of("hall").visitors()).isOne();
    }
}
