package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Slow
class BrowserClusterTests {

    @Test
    void aMachineWithCommitsHasPagesUntilItRestarts(@TempDir Path directory) {
        String[] properties = {"kay.cluster.enabled=true", "kay.cluster.port=" + FreePorts.two(),
                "kay.cluster.directory=" + directory, "kay.snapshot.directory=" + directory.resolve("state"),
                "kay.commits.enabled=true"};
        Id<Board> board;
        try (BoardApplication application = new BoardApplication(properties); TestPage page = application.page()) {
            board = application.board;
            page.send(board.bits(), Board.Subscribe.class, Wire.empty().large(page.watcher(1)));
            page.send(board.bits(), Board.Post.class, Wire.empty().text("hello"));
            page.ask(board.bits(), Board.Posts.class, 1);
            application.system().send(application.system().all(Watcher.class), new Watcher.Posted("all"));

            await().untilAsserted(
                    () -> assertThat(page.received).containsExactlyInAnyOrder("Posted hello", "1: 1", "Posted all"));
        }

        try (BoardApplication application = new BoardApplication(properties)) {
            assertThat(application.system().ask(board, new Board.Posts()).join()).isOne();
            await().until(() -> application.system().ask(board, new Board.Watchers()).join() == 0);
        }
    }

    @Test
    void aPageMeetsTheActorsAndThePagesOfAnotherMachine(@TempDir Path directory) {
        List<Integer> ports = List.of(FreePorts.two(), FreePorts.two());
        try (BoardApplication near = machine(0, ports, directory);
                BoardApplication far = machine(1, ports, directory);
                TestPage page = near.page();
                TestPage other = far.page()) {
            awaitReached(near, far.board);
            awaitReached(far, near.board);

            page.send(far.board.bits(), Board.Subscribe.class, Wire.empty().large(page.watcher(1)));
            page.send(far.board.bits(), Board.Post.class, Wire.empty().text("hello"));
            page.ask(far.board.bits(), Board.Posts.class, 1);
            await().untilAsserted(() -> assertThat(page.received).containsExactlyInAnyOrder("Posted hello", "1: 1"));
            far.system().send(far.system().all(Watcher.class), new Watcher.Posted("all"));
            page.send(far.board.bits(), Lockable.Lock.class, Wire.empty());

            await().untilAsserted(() -> assertThat(page.received).contains("Posted all", "Lock refused: FORBIDDEN"));
            await().untilAsserted(() -> assertThat(other.received).containsExactly("Posted all"));
            page.vanish();
            await().until(() -> far.system().ask(far.board, new Board.Watchers()).join() == 0);
        }
    }

    private static BoardApplication machine(int number, List<Integer> ports, Path directory) {
        return new BoardApplication("kay.cluster.enabled=true", "kay.cluster.machine=m" + number,
                "kay.cluster.voters=m0", "kay.cluster.port=" + ports.get(number),
                "kay.cluster.directory=" + directory,
                "kay.cluster.discovery.seeds=127.0.0.1:" + (ports.get(0) + 1) + ",127.0.0.1:" + (ports.get(1) + 1));
    }

    private static void awaitReached(BoardApplication from, Id<Board> board) {
        await().ignoreExceptions().until(() -> from.system().ask(board, new Board.Posts()).join() == 0);
    }
}
