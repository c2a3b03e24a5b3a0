package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.gateway.CloseCode;
import io.kay.internal.message.MessageTypes;

/** Whatever bytes a page sends, they are handled or refused, or the page is closed. */
@ExtendWith(OutputCaptureExtension.class)
@Slow
class BrowserFuzzTests {

    private static final int TRIES = Effort.count(2_000, 10_000);
    private static final long SEED = Seeds.first();
    /** Many messages may wait, and handlers that throw take long. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final List<Class<?>> MESSAGES = List.of(Board.Subscribe.class, Board.SubscribeAll.class,
            Board.Post.class, Board.Sign.class, Board.Clear.class, Board.Burn.class, Board.Posts.class,
            Lockable.Lock.class, Watcher.Posted.class, Watcher.Seen.class);

    @Test
    void noBytesDoMoreThanBeRefused(CapturedOutput output) {
        try (BoardApplication application = new BoardApplication("kay.browser.messages-per-second=1000000000",
                "kay.browser.bytes-per-second=100GB", "kay.browser.pages=8000", "kay.browser.pages-per-principal=8000",
                "logging.level.io.kay=error")) {
            BrowserGateway gateway = application.context.getBean(BrowserGateway.class);
            MessageTypes types = application.context.getBean(Engine.class).guests().orElseThrow().registry().messages();
            QuietPage page = new QuietPage(gateway, true);
            List<CompletableFuture<Integer>> closed = new ArrayList<>();
            for (int i = 0; i < TRIES; i++) {
                Random random = new Random(SEED * 1_000_003 + i);
                page.receive(frame(random, types, application.board, page.watcher));
                if (page.connection.isEnding()) {
                    closed.add(page.closed);
                    page = new QuietPage(gateway, true);
                }
            }

            assertThat(closed).hasSizeBetween(TRIES / 10, TRIES * 9 / 10)
                    .allSatisfy(
                            code -> assertThat(code.join()).isIn(CloseCode.VIOLATION.number(), CloseCode.BYE.number()));
            assertThat(application.failures()).isZero();
            assertThat(application.system().ask(application.board, new Board.Posts(), PATIENCE).join())
                    .isPositive();
            assertThat(output).doesNotContain("could not be handled", "was lost");
        }
    }

    /** Some records of which some bytes are wrong. */
    private static byte[] frame(Random random, MessageTypes types, Id<Board> board, long watcher) {
        Wire frame = Wire.empty();
        for (int records = 1 + random.nextInt(3); records > 0; records--) {
            Class<?> message = MESSAGES.get(random.nextInt(MESSAGES.size()));
            long to = random.nextInt(10) == 0 ? random.nextLong() : board.bits();
            int kind = message == Board.Posts.class ? 2 : random.nextInt(20) == 0 ? random.nextInt(21) : 0;
            frame.all(Wire.record(types.ofClass(message).tag(), kind, to, content(random, message, watcher)));
        }
        byte[] bytes = frame.bytes();
        for (int wrong = random.nextInt(3); wrong > 0; wrong--) {
            bytes[random.nextInt(bytes.length)] = (byte) (random.nextBoolean() ? random.nextInt() : 0xFF);
        }
        return random.nextInt(20) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes;
    }

    private static byte[] content(Random random, Class<?> message, long watcher) {
        Wire content = Wire.empty();
        if (message == Board.Subscribe.class) {
            content.large(watcher);
        } else if (message == Board.SubscribeAll.class) {
            content.number(2).large(watcher).large(random.nextBoolean() ? 0 : random.nextLong());
        } else if (message == Board.Post.class || message == Board.Sign.class) {
            content.text("x".repeat(random.nextInt(120)));
        } else if (message == Board.Posts.class) {
            content.large(random.nextInt());
        }
        return content.bytes();
    }
}
