package io.kay.internal.route;

import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.internal.guard.UserCode;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.message.Block;

/** Passes dead letters to their listeners. Any worker. */
public final class DeadLetters {

    /** Replaces the name of the actor type, for ids that never belonged to an actor type of this system. */
    public static final String NOBODY = "nobody";

    private static final Logger LOG = LoggerFactory.getLogger(DeadLetter.class);

    private final List<Consumer<? super DeadLetter>> observers;
    private final LongAdder toNobody = new LongAdder();
    private final DeadLetterSamples samples;
    /** Null in a system without partitions. Set before the first message is sent, which publishes it. */
    private @Nullable HandleFailer handles;

    /** Fails the answer handles in a message that has reached no partition. Any thread. */
    public interface HandleFailer {

        void fail(long recipient, EncodedMessage message);
    }

    public DeadLetters(List<Consumer<? super DeadLetter>> observers, DeadLetterSamples samples) {
        this.observers = List.copyOf(observers);
        this.samples = samples;
    }

    public DeadLetterSamples samples() {
        return samples;
    }

    /** Offers to fail handles. The first offer counts: the partitions that rehearse a cut come later, and never run. */
    public void failHandlesBy(HandleFailer failer) {
        if (handles == null) {
            handles = failer;
        }
    }

    /** A message with handles has reached no partition. */
    void failHandles(long recipient, EncodedMessage message) {
        if (handles != null) {
            handles.fail(recipient, message);
        }
    }

    /** A message to an id that belongs to no actor type of this system. */
    void nobody(long recipient, String className, Supplier<?> message) {
        toNobody.increment();
        misdirected(NOBODY, recipient, className, message);
    }

    /** A message to a type that does not understand it. */
    void misdirected(String type, long recipient, String className, Supplier<?> message) {
        if (samples.takes()) {
            samples.add(type, recipient, null, new MessageSample(className, null));
        }
        if (observed()) {
            show(new DeadLetter(type, new Id<>(recipient), message.get()));
        }
    }

    /**
     * A message in a block that found no instance.
     *
     * @param key the key that named the recipient; null if its id did
     * @param offset where its envelope starts
     */
    public void dead(String type, long recipient, @Nullable String key, MessageType message, Block block,
            int offset) {
        if (samples.takes()) {
            samples.add(type, recipient, key, MessageSample.at(message, block, offset));
        }
        if (observed()) {
            int payload = offset + Envelope.size(Envelope.kind(block, offset));
            show(new DeadLetter(type, new Id<>(recipient), EncodedMessage.shown(message, block, payload), key));
        }
    }

    /** Number of messages to ids that belong to no actor type. */
    public long toNobody() {
        return toNobody.sum();
    }

    private boolean observed() {
        return !observers.isEmpty() || LOG.isDebugEnabled();
    }

    private void show(DeadLetter letter) {
        UserCode.log(() -> LOG.debug("{}", letter));
        for (Consumer<? super DeadLetter> observer : observers) {
            UserCode.run("The listener to dead letters", observer, () -> observer.accept(letter));
        }
    }
}
