package io.kay.internal.door.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.link.Arrival;
import io.kay.internal.link.Channel;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.UnreadableMessageException;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.OtherDomains;
import io.kay.link.DomainIdentity;
import io.kay.message.Block;

/** Messages with equal heads take a shorter way. Each of them is still checked, translated and routed. */
class ArrivalsTest {

    private static final int DOMAIN = 4;
    private static final int PAYLOAD = Envelope.size(Envelope.MESSAGE);
    private static final int LENGTH = PAYLOAD + 1;
    /** The tags of the other build. This build has the first class under another tag, and does not have the second. */
    private static final short SWITCH = 7;
    private static final short NEW = 8;

    private final Queue<DeadLetter> dead = new ConcurrentLinkedQueue<>();
    private final Engine system = new ActorSystemBuilder().domain(new DomainIdentity(DOMAIN, 1, DOMAIN, Map.of()))
            .actorType(Lamp.class)
            .workers(1)
            .deadLetters(dead::add)
            .start();
    private final Id<Lamp> lamp = install();

    @AfterEach
    void stop() {
        system.close();
    }

    private Id<Lamp> install() {
        Id<Lamp> installed = system.spawn(new Lamp.Install());
        assertThat(history(installed)).isEmpty();
        return installed;
    }

    private String history(Id<Lamp> of) {
        return system.ask(of, new Lamp.History()).join();
    }

    private static Block block(int messages) {
        return new Block(MemorySegment.ofArray(new byte[messages * LENGTH]));
    }

    private static void append(Block block, short tag, long recipient, boolean on) {
        int start = block.end();
        Envelope.write(block, start, LENGTH, tag, Envelope.MESSAGE, recipient, 0, 0);
        block.putBoolean(start + PAYLOAD, on);
        block.append(start + LENGTH, false);
    }

    private Block alike(int messages) {
        Block block = block(messages);
        for (int i = 0; i < messages; i++) {
            append(block, SWITCH, lamp.bits(), true);
        }
        return block;
    }

    private void deliver(Block block) {
        short[] tags = new short[NEW + 1];
        tags[SWITCH] = system.endpoint().messages().ofClass(Lamp.Switch.class).tag();
        tags[NEW] = PeerMessages.UNKNOWN;
        system.endpoint()
                .deliver(new Arrival(new StreamId(DOMAIN + 1, DOMAIN, Channel.USER), 0, 0, block),
                        PeerMessages.of(tags, Collections.nCopies(tags.length, "other.Message")));
    }

    /** A block is refused as a whole: only what arrives after it is handled. */
    private void assertRefused(Block block) {
        String before = history(lamp);
        assertThatThrownBy(() -> deliver(block)).isInstanceOf(MalformedFrameException.class);
        Block next = block(1);
        append(next, SWITCH, lamp.bits(), false);
        deliver(next);
        assertThat(history(lamp)).isEqualTo(before + "0");
    }

    @Test
    void eachMessageReachesItsRecipientInOrderWhateverLiesBetween() {
        List<Id<Lamp>> lamps = new ArrayList<>(Stream.generate(this::install).limit(1_000).toList());
        Random random = new Random(1);
        Collections.shuffle(lamps, random);
        List<StringBuilder> expected = Stream.generate(StringBuilder::new).limit(8).toList();
        Block block = block(5_000);
        int lost = 0;
        while (block.free() > 0) {
            boolean on = random.nextBoolean();
            int which = random.nextInt(expected.size());
            long to = lamps.get(which).bits();
            int way = random.nextInt(20);
            if (way == 0) {
                append(block, NEW, Id.bits(OtherDomains.FIRST_GUEST, Id.type(to), Id.slot(to), Id.version(to)), on);
                lost++;
            } else if (way == 1) {
                append(block, SWITCH, Id.bits(DOMAIN + 2, Id.type(to), Id.slot(to), Id.version(to)), on);
                lost++;
            } else {
                append(block, SWITCH, to, on);
                expected.get(which).append(on ? '1' : '0');
            }
        }

        deliver(block);

        for (int i = 0; i < expected.size(); i++) {
            assertThat(history(lamps.get(i))).isEqualTo(expected.get(i).toString());
        }
        int deadLetters = lost;
        await().untilAsserted(() -> assertThat(dead).hasSize(deadLetters));
    }

    @Test
    void aBlockWithAnUnknownMessageForAnInstanceIsLeftWholeWithItsSender() {
        Block block = block(2);
        append(block, SWITCH, lamp.bits(), true);
        append(block, NEW, lamp.bits(), true);

        assertThatThrownBy(() -> deliver(block)).isInstanceOf(UnreadableMessageException.class);

        assertThat(history(lamp)).isEmpty();
        assertThat(dead).isEmpty();
    }

    @Test
    void aWrongPayloadIsFoundInEachMessage() {
        for (int wrong = 0; wrong < 4; wrong++) {
            Block block = alike(4);
            block.putByte(wrong * LENGTH + PAYLOAD, (byte) 2);
            assertRefused(block);
        }
    }

    @Test
    void aMissingKeyIsFoundInEachMessage() {
        for (int wrong = 0; wrong < 4; wrong++) {
            Block block = alike(4);
            Envelope.recipient(block, wrong * LENGTH, Id.bits(DOMAIN, Id.type(lamp.bits()), 0, 0));
            assertRefused(block);
        }
    }

    @Test
    void aBlockThatEndsInsideAMessageIsRefused() {
        for (int missing = 1; missing < LENGTH; missing++) {
            Block block = alike(4);
            block.load(4, block.end() - missing);
            assertRefused(block);
        }
    }
}
