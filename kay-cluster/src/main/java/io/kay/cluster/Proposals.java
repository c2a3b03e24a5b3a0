package io.kay.cluster;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;

/**
 * Entries that this machine proposed and has not applied yet. Each one travels with the number of its proposal, by which
 * this machine recognises it when it was agreed.
 */
final class Proposals {

    private static final int HEAD = 2 * Long.BYTES;

    private final long proposer;
    private final Executor callbacks;
    private final AtomicLong last = new AtomicLong();
    private final Map<Long, Proposal> open = new ConcurrentHashMap<>();

    private static final class Proposal {

        /** The entry after the number of its proposal. */
        private final byte[] bytes;
        private final CompletableFuture<String> result = new CompletableFuture<>();

        Proposal(byte[] bytes) {
            this.bytes = bytes;
        }
    }

    /** @param callbacks runs what waits for results, so that it cannot hold up the next entry */
    Proposals(long proposer, Executor callbacks) {
        this.proposer = proposer;
        this.callbacks = callbacks;
    }

    /** Registers an entry and sends it for the first time. */
    CompletableFuture<String> add(byte[] entry, LongConsumer send) {
        long number = last.incrementAndGet();
        Proposal proposal = new Proposal(numbered(number, entry));
        open.put(number, proposal);
        CompletableFuture<String> _ = proposal.result.whenComplete((_, _) -> open.remove(number));
        send.accept(number);
        return proposal.result;
    }

    private byte[] numbered(long number, byte[] entry) {
        return ByteBuffer.allocate(HEAD + entry.length).putLong(proposer).putLong(number).put(entry).array();
    }

    /** The bytes of an entry that is sent once and whose answer nobody needs. */
    byte[] once(byte[] entry) {
        return numbered(0, entry);
    }

    /** The bytes of a proposal, or null if it is no longer open. */
    byte @Nullable [] bytes(long number) {
        Proposal proposal = open.get(number);
        return proposal == null ? null : proposal.bytes;
    }

    /** Has the replica apply an agreed proposal of any machine. */
    void apply(byte[] bytes, int offset, int length, Consensus.Replica replica) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
        long from = buffer.getLong();
        long number = buffer.getLong();
        String answer = replica.apply(entry(bytes, offset, length));
        Proposal own = from == proposer ? open.get(number) : null;
        if (own != null) {
            own.result.completeAsync(() -> answer, callbacks);
        }
    }

    /** The entry in the bytes of a proposal. */
    static byte[] entry(byte[] bytes, int offset, int length) {
        return Arrays.copyOfRange(bytes, offset + HEAD, offset + length);
    }

    /** Whether an agreed proposal comes from this start of this machine. */
    boolean isOwn(byte[] bytes, int offset) {
        return ByteBuffer.wrap(bytes, offset, Long.BYTES).getLong() == proposer;
    }

    void fail(RuntimeException reason) {
        open.values().forEach(proposal -> proposal.result.completeExceptionally(reason));
    }
}
