package io.kay.internal.link.guest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Message;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.FromBrowser;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.internal.extension.EventSink;
import io.kay.internal.extension.Publisher;
import io.kay.test.ActorTestKit;

/** The message of a page takes a path of its own when it fails: it is skipped, not parked. */
class GuestsPublishTest {

    record Scored(int points) {}

    @ActorType
    abstract static class Game implements Actor<Game> {

        record Begin() implements Spawning<Game> {}

        @FromBrowser
        record Score(int points) implements Message<Game> {}

        abstract int total();

        abstract void total(int value);

        @Spawn
        void begin(Begin begin) {}

        @Receive
        void score(Score score, World world) {
            total(total() + score.points());
            publishAndCheck(score.points(), world);
        }
    }

    private static void publishAndCheck(int points, World world) {
        world.publish(new Scored(points));
        if (points < 0) {
            throw new IllegalArgumentException("negative points");
        }
    }

    private static final class ToBoards implements EventSink {

        @Override
        public Set<Class<?>> publishers() {
            return Set.of(Game.class);
        }

        @Override
        public void accept(Object event, Publisher from) {
            from.world().send(from.world().all(Board.class), new Board.Post(Math.abs(((Scored) event).points())));
        }
    }

    @Test
    void theMessageOfAPagePublishesOnlyIfItsChangeStays() {
        try (ActorTestKit kay = ActorTestKit.of(Game.class, Board.class, Watcher.class)
                .failurePolicy(FailurePolicy.UNDO)
                .settings(builder -> builder.launcher().events(new ToBoards()))
                .inOrder()
                .allowFailures()) {
            Id<Board> board = kay.trySpawn(new Board.Open());
            Id<Game> game = kay.trySpawn(new Game.Begin());
            Page page = new Page((Engine) kay.system());

            List.of(1, -10, 100).forEach(points -> page.send(game, new Game.Score(points)));

            assertThat(kay.published()).containsExactly(new Scored(1), new Scored(100));
            assertThat(kay.state(game)).containsEntry("total", 101);
            assertThat(kay.state(board)).containsEntry("total", 101);
        }
    }
}
