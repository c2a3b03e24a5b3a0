package io.kay.internal.transaction;

import java.lang.IllegalArgumentException;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.NoSuchInstanceException;
import io.kay.internal.inbox.BlockShelf;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.turn.Bytes;

/**
 * What a call asks of whom: a question, a birth, both, an audit, or a read for a query.
 *
 * @param to the recipient as in an envelope; for a birth without a key, all instances of its type until it has an id
 * @param suffix the {@link KeySuffix}; empty if an id names the recipient
 * @param migrates whether the question is that of an online migration; such a call never leaves its partition
 * @param generated whether kay has drawn the number that is the key of the birth
 */
@SuppressWarnings("ArrayRecordComponent") // compared by isSameAs
public record Invocation(long to, byte[] suffix, @Nullable EncodedMessage birth, @Nullable EncodedMessage question,
        @Nullable Audit audit, @Nullable Read read, boolean migrates, boolean generated) {

    public Invocation(long to, byte[] suffix, @Nullable EncodedMessage birth, @Nullable EncodedMessage question,
            @Nullable Audit audit, @Nullable Read read, boolean migrates) {
        this(to, suffix, birth, question, audit, read, migrates, false);
    }

    Invocation(long to, byte[] suffix, @Nullable EncodedMessage birth, @Nullable EncodedMessage question,
            @Nullable Audit audit, @Nullable Read read) {
        this(to, suffix, birth, question, audit, read, false);
    }

    public Invocation(long to, byte[] suffix, @Nullable EncodedMessage birth, @Nullable EncodedMessage question,
            @Nullable Audit audit) {
        this(to, suffix, birth, question, audit, null);
    }

    /** Asks whether an instance has the unique value with a digest. No handler runs, and the instance does not count as used. */
    public record Audit(String rule, UUID digest) {

        /** Has the instance claim all its values instead. */
        public static final Audit CLAIM_ALL = new Audit("", new UUID(0, 0));
    }

    /**
     * A birth whose key is a number that kay has drawn. It may be answered with {@link Outcome.Spent}.
     *
     * @param viaOldest whether it also passes a former single process that has no such key, but may have had it
     */
    public record Drawn(Object birth, boolean viaOldest) {}

    /**
     * Encodes the arguments of {@link io.kay.internal.dispatch.plain.CallMaker#invoke}. A birth without a key takes
     * place in the given domain.
     */
    public static Invocation of(Registry registry, BlockShelf blocks, int domain, Object to,
            @Nullable Object question) {

        if (to instanceof Drawn drawn) {
            Invocation call = of(registry, blocks, domain, drawn.birth, null).asGenerated();
            return drawn.viaOldest
                    ? call.at(Objects.requireNonNull(registry.typeAnywhere(call.to)).keyedInOldest(call.suffix))
                    : call;
        }
        if (to instanceof Id<?> id) {
            requireInstance(registry, id);
            return question instanceof Audit audit ? new Invocation(id.bits(), Bytes.NONE, null, null, audit)
                    : new Invocation(id.bits(), Bytes.NONE, null, encode(registry, blocks, question), null);
        }
        if (to instanceof KeyAddress<?> address) {
            KeyedRecipient key = registry.recipient(address);
            return new Invocation(key.to(), key.suffix(), null, encode(registry, blocks, question), null);
        }
        RegisteredType<?> born = registry.spawned(registry.messages().of(to));
        if (born.keyFormat() == null) {
            return new Invocation(Id.bits(domain, born.number(), Id.ALL_SLOTS, 0), Bytes.NONE,
                    encode(registry, blocks, to),
                    null, null);
        }
        KeyedRecipient key = born.keyOf(to);
        return new Invocation(key.to(), key.suffix(), encode(registry, blocks, to), encode(registry, blocks, question),
                null);
    }

    private static void requireInstance(Registry registry, Id<?> id) {
        int domain = Id.domain(id.bits());
        if (id.isAll() || (domain != registry.domain() && OtherDomains.isGuest(domain))) {
            throw new IllegalArgumentException(
                    "A call goes to one instance on a server, which " + id + " is not; use send or collect");
        }
        if (Id.version(id.bits()) == 0 || !registry.isReachable(id.bits())
                || registry.typeAnywhere(id.bits()) == null) {
            throw new NoSuchInstanceException("No instance has the id " + id + ", so it cannot be called");
        }
    }

    private static @Nullable EncodedMessage encode(Registry registry, BlockShelf blocks, @Nullable Object message) {
        return message == null ? null
                : EncodedMessage.keyed(blocks, registry.messages().of(message), message, Bytes.NONE);
    }

    Invocation at(long recipient) {
        return new Invocation(recipient, suffix, birth, question, audit, read, migrates, generated);
    }

    Invocation asGenerated() {
        return new Invocation(to, suffix, birth, question, audit, read, migrates, true);
    }

    boolean isByKey() {
        return suffix.length > 0;
    }

    long keyHash() {
        return KeySuffix.hash(MemorySegment.ofArray(suffix), suffix.length);
    }

    byte[] key() {
        return Arrays.copyOf(suffix, KeySuffix.length(MemorySegment.ofArray(suffix), suffix.length));
    }

    /** The question, or without one the birth; null for an audit or a read. */
    @Nullable
    public EncodedMessage message() {
        return question == null ? birth : question;
    }

    /** Whether the objects that it was made of may have changed since. */
    boolean isOfMutable() {
        return (birth != null && birth.type().isMutable()) || (question != null && question.type().isMutable());
    }

    boolean isSameAs(Invocation other) {
        return to == other.to && Arrays.equals(suffix, other.suffix) && areSame(birth, other.birth)
                && areSame(question, other.question) && Objects.equals(audit, other.audit);
    }

    private static boolean areSame(@Nullable EncodedMessage one, @Nullable EncodedMessage other) {
        return (one == null || other == null) ? (one == null && other == null)
                : (one.type().tag() == other.type().tag() && Arrays.equals(one.payload(), other.payload()));
    }
}
