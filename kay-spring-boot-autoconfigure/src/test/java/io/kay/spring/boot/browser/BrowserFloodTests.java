package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.fixtures.Flood;
import io.kay.fixtures.Slow;
import io.kay.internal.guard.Heap;

/** Sends pages that do not read ten times the budget of subscribers, which is more than the heap of their server. */
@Slow
class BrowserFloodTests {

    private static final int PAGES = 60;
    private static final int CHARS = 50_000;

    @Test
    void pagesThatDoNotReadAreClosedBeforeTheHeapIsFull(@TempDir Path folder) throws IOException, InterruptedException {
        Flood.inSmallProcess(folder, 128, BrowserFloodTests.class);
    }

    public static void main(String[] arguments) {
        // DevTools would load the tests' classes again, which then cannot reach into the gateway's package.
        System.setProperty("spring.devtools.restart.enabled", "false");
        Thread.currentThread().setUncaughtExceptionHandler((_, thrown) -> {
            thrown.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        try (BoardApplication application = new BoardApplication("kay.memory-limit=64MB", "kay.browser.ping=10m",
                "kay.browser.pages-per-principal=" + PAGES); TestPage reader = application.page()) {
            flood(application, reader);
        }
        Runtime.getRuntime().halt(0);
    }

    /** No page reaches its own limit. */
    private static void flood(BoardApplication application, TestPage reader) {
        ActorSystem system = application.system();
        BrowserGateway gateway = application.context.getBean(BrowserGateway.class);
        long heap = usedHeap();
        List<QuietPage> quiet = Stream.generate(() -> new QuietPage(gateway, false)).limit(PAGES).toList();
        Watcher.Posted posted = new Watcher.Posted("x".repeat(CHARS));
        int rounds = (int) (10 * (Heap.MAX_BYTES / 8) / PAGES / CHARS);

        for (int round = 1; round <= rounds; round++) {
            quiet.forEach(page -> system.send(new Id<Watcher>(page.watcher), posted));
            system.send(new Id<Watcher>(reader.watcher(1)), new Watcher.Posted("round " + round));
            assertThat(system.ask(application.board, new Board.Posts()).join()).isZero();
            int sent = round;
            await().pollInterval(Duration.ofMillis(5))
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(reader.received).hasSize(sent).endsWith("Posted round " + sent));
        }

        await().untilAsserted(() -> assertThat(quiet).filteredOn(page -> page.closed.getNow(0) == 4008)
                .hasSizeGreaterThan(PAGES * 3 / 4));
        assertThat(reader.closed).isNotDone();
        gateway.list()
                .stream()
                .filter(page -> page.queuedBytes() > CHARS)
                .forEach(page -> gateway.close(page.domain()));
        await().untilAsserted(() -> assertThat(usedHeap()).isLessThan(heap + Heap.MAX_BYTES / 16));
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
