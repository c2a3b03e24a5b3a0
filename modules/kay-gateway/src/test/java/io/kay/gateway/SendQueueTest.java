package io.kay.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.emit.SubscriberBudget.Backlog;

class SendQueueTest {

    private static final long ONE = Id.bits(9000, 1, 1, 1);
    private static final long OTHER = Id.bits(9000, 1, 2, 1);
    private static final long EACH = Id.bits(Id.EVERYWHERE, 1, Id.ALL_SLOTS, 0);

    private final QueueMemory memory = new QueueMemory(Long.MAX_VALUE, () -> {}, _ -> {});
    private final SendQueue queue = new SendQueue(10_000, memory);
    private long frames;

    /** A message to a page. Only the latest with the same key counts, unless the key is 0. */
    private record Sent(long to, int key, int number) {

        private byte[] record() {
            ByteBuffer record = ByteBuffer.allocate(24).order(ByteOrder.LITTLE_ENDIAN);
            return record.putInt(24).putInt(1).putLong(to).putInt(key).putInt(number).array();
        }

        private boolean isReplacedBy(Sent newer) {
            return key != 0 && key == newer.key && to == newer.to;
        }

        private boolean isInOrderWith(Sent other) {
            return to == other.to || to == EACH || other.to == EACH;
        }
    }

    private boolean send(Sent sent) {
        byte[] record = sent.record();
        return sent.key == 0 ? queue.add(sent.to, record.length, frame -> frame.put(record))
                : queue.replace(sent.to, new LatestRecord(record, 16, 20)) != SendQueue.Result.TOO_MUCH;
    }

    private List<Sent> take() throws InterruptedException {
        List<Sent> taken = new ArrayList<>();
        ByteBuffer frame = queue.take(this, 0);
        if (frame != null) {
            assertThat(queue.confirm(++frames)).isTrue();
            ByteBuffer wire = frame.slice().order(ByteOrder.LITTLE_ENDIAN);
            while (wire.hasRemaining()) {
                wire.position(wire.position() + 8);
                taken.add(new Sent(wire.getLong(), wire.getInt(), wire.getInt()));
            }
        }
        return taken;
    }

    @Test
    @Slow
    void onlyTheLatestWaits() throws InterruptedException {
        queue.hand(this);
        for (int i = 0; i < 100_000; i++) {
            assertThat(send(new Sent(ONE, 1 + i % 2, i))).isTrue();
        }

        assertThat(take()).containsExactly(new Sent(ONE, 1, 99_998), new Sent(ONE, 2, 99_999));
        assertThat(queue.bytes()).isZero();
    }

    @Test
    void anotherMessageKeepsTheLatestBeforeIt() throws InterruptedException {
        queue.hand(this);
        send(new Sent(ONE, 1, 1));
        send(new Sent(OTHER, 1, 2));
        send(new Sent(ONE, 0, 3));
        send(new Sent(ONE, 1, 4));
        send(new Sent(OTHER, 1, 5));

        assertThat(take()).containsExactly(new Sent(ONE, 1, 1), new Sent(ONE, 0, 3), new Sent(ONE, 1, 4),
                new Sent(OTHER, 1, 5));
    }

    @Test
    void smallFramesThatAreNotConfirmedAreCountedWithTheirHeap() throws InterruptedException {
        queue.hand(this);
        for (int i = 0; i < 100; i++) {
            assertThat(send(new Sent(ONE, 0, i))).isTrue();
            assertThat(queue.take(this, 0)).isNotNull().extracting(ByteBuffer::capacity).isEqualTo(24);
        }

        assertThat(queue.backlog(() -> {})).isNotNull()
                .extracting(Backlog::bytes)
                .isEqualTo(100L * (24 + SendQueue.FRAME_OVERHEAD));
        assertThat(queue.confirm(100)).isTrue();
        assertThat(queue.backlog(() -> {})).isNull();
    }

    @Test
    void manyKeysAreTooMuch() {
        int key = 1;
        while (send(new Sent(ONE, key, key))) {
            key++;
        }

        assertThat(key).isBetween(10_000 / 200, 10_000 / 24);
        queue.close();
        assertThat(queue.bytes()).isZero();
    }

    /** What is left out was replaced, and nothing overtakes another message to the same recipient. */
    @Test
    @Slow
    void inAnyMixtureNoMessageOvertakesAnother() {
        Seeds.of(SendQueueTest.class, 300, 2_000).forEach(seed -> {
            Random random = new Random(seed);
            SendQueueTest page = new SendQueueTest();
            page.queue.hand(page);
            List<Sent> sent = new ArrayList<>();
            List<Sent> received = new ArrayList<>();
            for (int i = 0; i < 60; i++) {
                long to = List.of(ONE, OTHER, EACH).get(random.nextInt(3));
                sent.add(new Sent(to, random.nextInt(4), i));
                assertThat(page.send(sent.getLast())).isTrue();
                if (random.nextInt(10) == 0) {
                    received.addAll(page.take());
                }
            }
            received.addAll(page.take());
            assertExplained(sent, received, seed);
            assertThat(page.queue.bytes()).isZero();
        });
    }

    private static void assertExplained(List<Sent> sent, List<Sent> received, long seed) {
        Set<Sent> arrived = new HashSet<>(received);
        assertThat(received).as("seed %s", seed).doesNotHaveDuplicates();
        for (Sent message : sent) {
            boolean replaced = sent.subList(message.number + 1, sent.size()).stream().anyMatch(message::isReplacedBy);
            assertThat(arrived.contains(message) || replaced).as("seed %s: %s arrived", seed, message).isTrue();
        }
        for (int i = 0; i < received.size(); i++) {
            Sent first = received.get(i);
            assertThat(received.subList(i, received.size())).as("seed %s: after %s", seed, first)
                    .allMatch(later -> later.number >= first.number || !later.isInOrderWith(first));
        }
    }
}
