package io.kay.internal.memory;

/**
 * SipHash-1-3 (Aumasson and Bernstein, 2012) of whole words: whoever does not know the key cannot find values with one
 * hash. For one hash, by one thread.
 */
final class SipHash {

    private long v0;
    private long v1;
    private long v2;
    private long v3;
    private long bytes;

    SipHash(long key0, long key1) {
        v0 = key0 ^ 0x736F6D6570736575L;
        v1 = key1 ^ 0x646F72616E646F6DL;
        v2 = key0 ^ 0x6C7967656E657261L;
        v3 = key1 ^ 0x7465646279746573L;
    }

    SipHash add(long word) {
        v3 ^= word;
        round();
        v0 ^= word;
        bytes += Long.BYTES;
        return this;
    }

    long finish() {
        add(bytes << (Long.SIZE - Byte.SIZE));
        v2 ^= 0xFF;
        round();
        round();
        round();
        return v0 ^ v1 ^ v2 ^ v3;
    }

    private void round() {
        v0 += v1;
        v2 += v3;
        v1 = Long.rotateLeft(v1, 13) ^ v0;
        v3 = Long.rotateLeft(v3, 16) ^ v2;
        v0 = Long.rotateLeft(v0, 32) + v3;
        v2 += v1;
        v1 = Long.rotateLeft(v1, 17) ^ v2;
        v3 = Long.rotateLeft(v3, 21) ^ v0;
        v2 = Long.rotateLeft(v2, 32);
    }
}
