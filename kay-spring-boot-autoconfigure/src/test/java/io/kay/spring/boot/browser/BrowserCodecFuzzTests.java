package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Objects;
import java.util.Random;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Message;
import io.kay.annotation.ActorType;
import io.kay.annotation.Caller;
import io.kay.annotation.FromBrowser;
import io.kay.annotation.Receive;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.gateway.PageRefusal;
import io.kay.gateway.PageRefusedException;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.message.BrowserCodec;
import io.kay.internal.message.BrowserIds;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;

/**
 * Messages with wrong bytes go through the code that checks them. {@link BrowserFuzzTests} sends some to a whole
 * server.
 */
@Slow
class BrowserCodecFuzzTests {

    private static final int MESSAGES = Effort.count(50_000, 200_000);
    private static final long SEED = Seeds.first();
    /** On average for each message. One that could claim a longer array than it has would take megabytes. */
    private static final long MOST_ALLOCATED = 16 << 10;

    /** What a page can send: values of each size, at several depths. */
    @ActorType
    abstract static class Canvas implements Actor<Canvas> {

        enum Colour {
            RED, GREEN, BLUE
        }

        record Line(String name, double[] places, Colour colour, boolean thick) {}

        record Group(List<Group> groups, Line line, Id<Canvas> on) {}

        record Dot() {}

        @FromBrowser
        record Draw(List<Group> groups, @Caller String by, byte[] image, List<Dot> dots, char sign, List<String> names)
                implements Message<Canvas> {}

        @Receive
        void draw(Draw draw) {}
    }

    /** The message as a page writes it: without the caller. */
    @ActorType
    abstract static class Page implements Actor<Page> {

        record Draw(List<Canvas.Group> groups, byte[] image, List<Canvas.Dot> dots, char sign, List<String> names)
                implements Message<Page> {}

        @Receive
        void draw(Draw draw) {}
    }

    private static final BrowserIds IDS = new BrowserIds() {
        @Override
        public void ofPage(long id, Class<?> type, String component) {
            ofServer(id, type, component);
        }

        @Override
        public void ofServer(long id, Class<?> type, String component) {
            if (id != 1) {
                throw new PageRefusedException(PageRefusal.FOREIGN_ID);
            }
        }

        @Override
        public void ofPageOrServer(long id, Class<?> type, String component) {
            ofServer(id, type, component);
        }
    };

    private final Block sent = new Block(MemorySegment.ofArray(new byte[1024]));
    private final Block copy = new Block(MemorySegment.ofArray(new byte[2048]));
    private final MessageCodec<?> codec = ActorTypeDefinitions.of(Canvas.class).handled().getFirst();
    private final BrowserCodec browser = Objects.requireNonNull(codec.browser());

    private static byte[] sample() {
        Canvas.Line line = new Canvas.Line("\u2600", new double[] {1, 2}, Canvas.Colour.GREEN, true);
        Canvas.Group inner = new Canvas.Group(List.of(), line, new Id<>(1));
        Canvas.Group outer = new Canvas.Group(List.of(inner, inner), line, new Id<>(1));
        @SuppressWarnings("unchecked") // it is the only one
        MessageCodec<Page.Draw> written =
                (MessageCodec<Page.Draw>) ActorTypeDefinitions.of(Page.class).handled().getFirst();
        Block block = new Block(MemorySegment.ofArray(new byte[1024]));
        byte[] sample = new byte[written.write(new Page.Draw(List.of(outer, inner), new byte[] {1, 2, 3},
                List.of(new Canvas.Dot(), new Canvas.Dot()), 'x', List.of("one", "two")), block, 0)];
        block.copyTo(0, sample, 0, sample.length);
        return sample;
    }

    /** Whether the message is read; otherwise it was refused. Anything else that is thrown fails the test. */
    private boolean isRead(int length) {
        try {
            browser.accept(sent, 0, length, IDS, "Ada", copy, 0);
        } catch (MalformedMessageException | PageRefusedException e) {
            return false;
        }
        assertThat(codec.read(copy, 0)).isInstanceOf(Canvas.Draw.class);
        return true;
    }

    @Test
    void aMessageWithWrongBytesIsReadOrRefusedAndTakesLittleMemory() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        byte[] sample = sample();
        long before = threads.getCurrentThreadAllocatedBytes();
        int read = 0;
        for (int i = 0; i < MESSAGES; i++) {
            Random random = new Random(SEED * 1_000_003 + i);
            for (int at = 0; at < sample.length; at++) {
                sent.putByte(at, sample[at]);
            }
            for (int wrong = random.nextInt(4); wrong > 0; wrong--) {
                sent.putByte(random.nextInt(sample.length), (byte) (random.nextBoolean() ? random.nextInt() : 0xFF));
            }
            int length = random.nextInt(20) == 0 ? random.nextInt(sample.length) : sample.length;
            read += isRead(length) ? 1 : 0;
        }

        assertThat((threads.getCurrentThreadAllocatedBytes() - before) / MESSAGES).isLessThan(MOST_ALLOCATED);
        assertThat(read).isBetween(MESSAGES / 10, MESSAGES * 9 / 10);
    }
}
