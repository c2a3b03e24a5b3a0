package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Id;
import io.kay.LimitExceededException;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.fixtures.Promise;
import io.kay.test.ActorTestKit;

/** A {@code @MaxLength} in a call holds although no field of the recipient has a bound. */
@Promise(page = "docs/reference/api.md", value = "A bound holds in each call, at any depth")
class BoundsInCallsTest {

    public record Tag(@MaxLength(3) Optional<String> text) {}

    public record Poll(@MaxLength(2) List<Tag> choices) {}

    public static class Post {
        @MaxLength(3) String title = "";
        Map<String, List<Tag>> tags = Map.of();
    }

    private static Post post(String title, String tag) {
        Post post = new Post();
        post.title = title;
        post.tags = Map.of("secret", List.of(new Tag(Optional.empty()), new Tag(Optional.of(tag))));
        return post;
    }

    @ActorType
    @OnFailure(FailurePolicy.UNDO)
    public static class Forum {

        private World world;
        @Key private int number;
        private int heard;
        private Poll last = new Poll(List.of());
        private List<Poll> kept = new ArrayList<>();
        private Map<String, Poll> named = new HashMap<>();

        public int say(@MaxLength(3) String text) { return ++heard; }

        public int vote(@MaxLength(2) List<String> list, @MaxLength(2) Set<Integer> set,
                @MaxLength(2) Map<Integer, Integer> map, @MaxLength(2) int... array) {
            return ++heard;
        }

        public int poll(List<Poll> polls) { return ++heard; }

        public void keep(int place, String text, int count) {
            Poll poll = new Poll(Collections.nCopies(count, new Tag(Optional.of(text))));
            switch (place) {
                case 0 -> last = poll;
                case 1 -> kept.add(poll);
                default -> named.put("secret", poll);
            }
        }

        public int publish(Post post) { return ++heard; }

        public int passText(String text) { return world.of(Forum.class, number + 1).say(text); }

        public int passPost(String tag) { return world.of(Forum.class, number + 1).publish(post("", tag)); }
    }

    @ActorType
    abstract static class Room implements Actor<Room> {

        record Open() implements Spawning<Room> {}

        record Say(@MaxLength(3) String text) implements Message<Room> {}

        record Pass(String text) implements Question<Room, Boolean> {}

        record Ask(List<Poll> polls) implements Message<Room> {}

        record Heard() implements Question<Room, String> {}

        abstract String heard();

        abstract void heard(String value);

        @Spawn
        void open(Open open) {}

        @Receive
        void say(Say say) { heard(heard() + say.text()); }

        @Receive
        void ask(Ask ask) { heard(heard() + "?"); }

        @Receive
        boolean pass(Pass pass, World world) {
            world.send(id(), new Say(pass.text()));
            return true;
        }

        @Receive
        String tell(Heard heard) { return heard(); }
    }

    @Test
    void anArgumentIsCheckedAtAnyDepthInEachCall() {
        try (ActorTestKit kit = ActorTestKit.of(Forum.class).inOrder()) {
            requireChecks(kit.actors(Forum.class).of(1));
        }
    }

    @Test
    void anArgumentIsCheckedBeforeItGoesToAnotherMachine() {
        try (ActorTestKit kit = ActorTestKit.of(Forum.class).machines(2).inOrder()) {
            for (int machine = 0; machine < 2; machine++) {
                requireChecks(kit.machine(machine).actors(Forum.class).of(10 * machine));
            }
        }
    }

    private static void requireChecks(Forum forum) {
        assertThatThrownBy(() -> forum.say("four")).isInstanceOf(LimitExceededException.class);
        assertThatThrownBy(() -> forum.publish(post("four", ""))).isInstanceOf(LimitExceededException.class)
                .hasMessage("post.title is too long: it has 4 characters; at most 3 are allowed");
        assertThatThrownBy(() -> forum.publish(post("", "four"))).isInstanceOf(LimitExceededException.class)
                .hasMessage("post.tags.text is too long: it has 4 characters; at most 3 are allowed");
        assertThatThrownBy(() -> forum.passText("four")).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> forum.passPost("four")).isInstanceOf(RefusedException.class)
                .hasMessageContaining("post.tags.text");

        assertThat(forum.publish(post("one", "two"))).isOne();
        assertThat(forum.passPost("two")).isOne();
    }

    @Test
    void aComponentIsCheckedWhoeverSendsItsRecord() {
        try (ActorTestKit kit = ActorTestKit.of(Room.class).inOrder()) {
            Id<Room> room = kit.spawn(new Room.Open());

            assertThatThrownBy(() -> kit.send(room, new Room.Say("four"))).isInstanceOf(LimitExceededException.class)
                    .hasMessage("text has 4 characters; at most 3 are allowed");
            assertThatThrownBy(() -> kit.ask(room, new Room.Pass("four"))).isInstanceOf(RefusedException.class);
            kit.send(room, new Room.Say("one"));
            assertThat(kit.ask(room, new Room.Pass("two"))).isTrue();
            kit.run();

            assertThat(kit.ask(room, new Room.Heard())).isEqualTo("onetwo");
        }
    }

    private static List<Poll> polls(String text, int count) {
        return List.of(new Poll(Collections.nCopies(count, new Tag(Optional.of(text)))));
    }

    @Test
    void aListASetAMapAndAnArrayAreBoundedToo() {
        try (ActorTestKit kit = ActorTestKit.of(Forum.class).inOrder()) {
            Forum forum = kit.actors(Forum.class).of(1);
            assertThatThrownBy(() -> forum.vote(List.of("a", "b", "c"), Set.of(), Map.of()))
                    .isInstanceOf(LimitExceededException.class)
                    .hasMessage("list has 3 elements; at most 2 are allowed");
            assertThatThrownBy(() -> forum.vote(List.of(), Set.of(1, 2, 3), Map.of()))
                    .hasMessageStartingWith("set has");
            assertThatThrownBy(() -> forum.vote(List.of(), Set.of(), Map.of(1, 1, 2, 2, 3, 3)))
                    .hasMessageStartingWith("map has");
            assertThatThrownBy(() -> forum.vote(List.of(), Set.of(), Map.of(), 1, 2, 3))
                    .hasMessageStartingWith("array has");
            assertThatThrownBy(() -> forum.poll(polls("one", 3)))
                    .hasMessage("polls.choices is too long: it has 3 elements; at most 2 are allowed");
            assertThatThrownBy(() -> forum.poll(polls("four", 2))).hasMessageStartingWith("polls.choices.text is");

            assertThat(forum.vote(List.of("long text", "b"), Set.of(1, 2), Map.of(1, 1, 2, 2), 1, 2)).isOne();
            assertThat(forum.poll(polls("one", 2))).isEqualTo(2);
        }
    }

    @Test
    void theRecordsInsideAMessageAreChecked() {
        try (ActorTestKit kit = ActorTestKit.of(Room.class).inOrder()) {
            Id<Room> room = kit.spawn(new Room.Open());
            assertThatThrownBy(() -> kit.send(room, new Room.Ask(polls("four", 1))))
                    .isInstanceOf(LimitExceededException.class)
                    .hasMessageStartingWith("polls.choices.text is too long");
            assertThatThrownBy(() -> kit.send(room, new Room.Ask(polls("one", 3))))
                    .hasMessageStartingWith("polls.choices is too long");
            kit.send(room, new Room.Ask(polls("one", 2)));
            assertThat(kit.ask(room, new Room.Heard())).isEqualTo("?");
        }
    }

    @Test
    void aValueThatAHandlerMakesIsCheckedWhenItIsStored() {
        try (ActorTestKit kit = ActorTestKit.of(Forum.class).inOrder()) {
            Forum forum = kit.actors(Forum.class).of(1);
            List<String> fields = List.of("last", "kept", "named");
            for (String field : fields) {
                int place = fields.indexOf(field);
                assertThatThrownBy(() -> forum.keep(place, "one", 3)).isInstanceOf(RefusedException.class)
                        .hasMessageStartingWith("Forum." + field + ".choices is too long");
                assertThatThrownBy(() -> forum.keep(place, "four", 1))
                        .hasMessageStartingWith("Forum." + field + ".choices.text is too long");
                forum.keep(place, "one", 2);
            }
        }
    }
}
