package io.kay.internal.route;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

import io.kay.internal.inbox.BlockPool;
import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/** Messages that were taken out of an outbox, to be put into that of a later turn. One thread at a time. */
public final class HeldMessages implements OutboxSavepoint.Withdrawn {

    /** A message with its envelope, and with its follower if it is the birth of a pair. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Letter(int lane, byte[] bytes) {}

    private final ArrayDeque<Letter> letters = new ArrayDeque<>(1);
    private int lane;

    /** Takes all that an outbox has got since its savepoint. */
    public HeldMessages(Outbox outbox) {
        outbox.truncate(this);
    }

    @Override
    public void lane(int next) {
        lane = next;
    }

    @Override
    public void message(Block block, int offset) {
        int length = Envelope.length(block, offset);
        boolean follows = BirthPair.isFollower(Envelope.kind(block, offset), Envelope.recipient(block, offset))
                && !letters.isEmpty() && letters.getLast().lane == lane
                && letters.getLast().bytes.length + length <= BlockPool.MAX_MESSAGE_BYTES;
        byte[] before = follows ? letters.removeLast().bytes : new byte[0];
        byte[] bytes = Arrays.copyOf(before, before.length + length);
        block.copyTo(offset, bytes, before.length, length);
        letters.add(new Letter(lane, bytes));
    }

    /** Moves the messages into an outbox. If memory runs out, the rest stays here. */
    public void moveTo(Outbox outbox) {
        // A full block leaves early, and must not overtake the birth of an instance whose id it carries.
        Set<Integer> withBirths = new HashSet<>();
        Set<Integer> lanes = new LinkedHashSet<>();
        for (Letter letter : letters) {
            lanes.add(letter.lane);
            if (Envelope.isSpawn(Envelope.kind(EncodedMessage.open(letter.bytes), 0))) {
                withBirths.add(letter.lane);
            }
        }
        for (int left = letters.size(); left > 0; left--, letters.remove()) {
            Letter letter = letters.element();
            if (withBirths.contains(letter.lane)) {
                outbox.putBack(letter.lane, letter.bytes);
            } else {
                letters.add(letter);
            }
        }
        for (; !letters.isEmpty(); letters.remove()) {
            outbox.putBack(letters.element().lane, letters.element().bytes);
        }
        lanes.forEach(outbox::appended);
    }

    /** Gives the messages up. */
    public void withdraw(OutboxSavepoint.Withdrawn withdrawn) {
        for (Letter letter; (letter = letters.poll()) != null;) {
            Block block = EncodedMessage.open(letter.bytes);
            for (int at = 0; at < letter.bytes.length; at += Envelope.length(block, at)) {
                withdrawn.message(block, at);
            }
        }
    }
}
