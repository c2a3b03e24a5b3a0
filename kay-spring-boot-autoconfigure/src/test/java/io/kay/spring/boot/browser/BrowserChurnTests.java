package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import org.junit.jupiter.api.Test;

import io.kay.engine.Engine;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Slow;
import io.kay.internal.message.MessageTypes;

/** Pages come and go while the server sends to them. */
@Slow
class BrowserChurnTests {

    private static final int PAGES = Effort.count(400, 2_000);
    private static final int THREADS = 8;

    @Test
    void pagesThatAreGoneLeaveNothing() throws Exception {
        try (BoardApplication application = new BoardApplication("kay.browser.pages=8000",
                "kay.browser.pages-per-principal=8000");
                ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            BrowserGateway gateway = application.context.getBean(BrowserGateway.class);
            MessageTypes types = application.context.getBean(Engine.class).guests().orElseThrow().registry().messages();
            int subscribe = types.ofClass(Board.Subscribe.class).tag();
            List<Future<?>> running = new ArrayList<>();
            for (int thread = 0; thread < THREADS; thread++) {
                Random random = new Random(thread);
                running.add(threads.submit(() -> {
                    for (int i = 0; i < PAGES / THREADS; i++) {
                        QuietPage page = new QuietPage(gateway, true);
                        page.receive(Wire.record(subscribe, 0, application.board.bits(),
                                Wire.empty().large(page.watcher).bytes()));
                        application.system().send(application.board, new Board.Post("hello"));
                        if (random.nextBoolean()) {
                            page.connection.closed();
                        } else {
                            page.receive(Wire.record(0, 19, 0, new byte[0]));
                        }
                    }
                }));
            }
            for (Future<?> each : running) {
                each.get();
            }

            await().until(() -> application.system().ask(application.board, new Board.Watchers()).join() == 0);
            await().untilAsserted(() -> assertThat(gateway.list()).isEmpty());
            assertThat(application.system().ask(application.board, new Board.Posts()).join())
                    .isEqualTo(PAGES / THREADS * THREADS);
        }
    }
}
