package io.kay.internal.storage.parking;

import io.kay.Spawning;
import io.kay.hidden.Hidden;
import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;

/**
 * Brings a message from the turn in which it failed to the instance that keeps it.
 *
 * @param letter see {@code Letter#bytes}
 * @param evidence see {@code Evidence#bytes}
 * @param digest names the stack trace
 * @param stackTrace empty if another instance has it already
 * @param attempts how often it has failed
 * @param automatic whether kay retries it by itself
 */
@SuppressWarnings("ArrayRecordComponent") // passed on, never compared
record ParkedBirth(@Hidden byte[] letter, @Hidden byte[] evidence, long digest, byte[] stackTrace, int attempts,
        boolean automatic)
        implements Spawning<Parked> {

    static final MessageCodec<ParkedBirth> CODEC = new Codec();

    /** The bytes never come from another domain, so they need no check. */
    private static final class Codec extends MessageCodec<ParkedBirth> {

        private static final int FIXED = 4 * Integer.BYTES + Long.BYTES + 1;

        Codec() {
            super(ParkedBirth.class, Kind.SPAWNING, false, VARIABLE, "(letter [byte], evidence [byte], digest long,"
                    + " stackTrace [byte], attempts int, automatic boolean)");
        }

        @Override
        public boolean carriesArrays() {
            return true;
        }

        @Override
        public int bound(ParkedBirth birth) {
            return FIXED + birth.letter.length + birth.evidence.length + birth.stackTrace.length;
        }

        @Override
        public int write(ParkedBirth birth, Block block, int offset) {
            block.seek(offset);
            block.putBytes(birth.letter);
            block.putBytes(birth.evidence);
            block.putLong(birth.digest);
            block.putBytes(birth.stackTrace);
            block.putInt(birth.attempts);
            block.putBoolean(birth.automatic);
            return block.cursor();
        }

        @Override
        public ParkedBirth read(Block block, int offset) {
            block.seek(offset);
            return new ParkedBirth(block.nextBytes(), block.nextBytes(), block.nextLong(), block.nextBytes(),
                    block.nextInt(), block.nextBoolean());
        }
    }
}
