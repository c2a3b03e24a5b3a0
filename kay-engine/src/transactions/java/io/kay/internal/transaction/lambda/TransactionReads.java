package io.kay.internal.transaction.lambda;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.reply.Throttled;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.transaction.Attempt;
import io.kay.internal.transaction.Claim;
import io.kay.internal.transaction.Invocation;
import io.kay.internal.transaction.Outcome;
import io.kay.internal.transaction.Read;
import io.kay.internal.turn.Bytes;

/** Sends the {@link Read}s of one attempt of a lambda, and waits for their answers. The lambda's thread only. */
public final class TransactionReads {

    /** How many ids, keys and unique values the queries of one transaction lock. */
    public static final int MOST = 256;

    private final Registry registry;
    private final Supplier<@Nullable Attempt> attempt;
    private final Function<Invocation, Outcome> exchange;
    private final boolean byLease;
    private final Set<Object> named = new HashSet<>();

    /** What the open transaction of a lambda is too. */
    public interface Source {

        TransactionReads reads();
    }

    /** Something cannot be locked. Its message completes the words "because". */
    public static final class NotLocked extends RuntimeException {

        private static final long serialVersionUID = 1;

        public NotLocked(String reason) {
            super(reason, null, false, false);
        }
    }

    /** The response of an instance to a plan. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Found(long id, byte[] response) {}

    /**
     * What a transaction has done before a query that takes no locks.
     *
     * @param locks whether it has locked anything
     * @param changes whether it has changed an instance of the queried type, or is to spawn or send to one
     */
    public record Guard(boolean locks, boolean changes) {}

    /**
     * Sends nothing yet.
     *
     * @param attempt gives null before the first call
     * @param exchange makes a call, and throws the signal of a setback
     * @param byLease whether it only reads, and ends without a commit
     */
    TransactionReads(Registry registry, Supplier<@Nullable Attempt> attempt, Function<Invocation, Outcome> exchange,
            boolean byLease) {
        this.byLease = byLease;
        this.registry = registry;
        this.attempt = attempt;
        this.exchange = exchange;
    }

    public boolean belongsTo(Registry system) {
        return registry == system;
    }

    /** Whether this domain coordinates it, so that its end waits for a commit of all that it has read here. */
    public boolean endsHere() {
        Attempt begun = attempt.get();
        return begun != null && !byLease && Id.domain(begun.root()) == registry.domain();
    }

    /** Counts the names of what a query is about to lock, or throws {@link NotLocked} if they are too many. */
    public void admit(Set<?> names) {
        if (named.size() + names.stream().filter(name -> !named.contains(name)).count() > MOST) {
            throw new NotLocked("the queries of a transaction lock at most " + MOST
                    + " keys, ids and unique values. Split the transaction, or query before it");
        }
        named.addAll(names);
    }

    public Optional<Found> byKey(RegisteredType<?> type, byte[] key, byte[] plan) {
        byte[] suffix = KeySuffix.of(key);
        return found(ask(new Read.OfRow(plan).at(type.keyed(suffix), suffix)));
    }

    public Optional<Found> byId(RegisteredType<?> type, long id, byte[] plan) {
        boolean possible = Id.type(id) == type.number() && Id.slot(id) != Id.ALL_SLOTS && Id.version(id) != 0;
        return possible ? found(ask(new Read.OfRow(plan).at(id, Bytes.NONE))) : Optional.empty();
    }

    private static Optional<Found> found(byte[] answer) {
        return answer.length == 0 ? Optional.empty()
                : Optional.of(new Found(ByteBuffer.wrap(answer).getLong(),
                        Arrays.copyOfRange(answer, Long.BYTES, answer.length)));
    }

    /** The ids that the entry of a unique value lists. */
    public long[] owners(UUID digest) {
        var entry = registry.recipient(Claim.at(digest));
        byte[] answer = ask(new Read.OfOwners().at(entry.to(), entry.suffix()));
        long[] ids = new long[answer.length / Long.BYTES];
        ByteBuffer.wrap(answer).asLongBuffer().get(ids);
        return ids;
    }

    /** Makes the locks so far exclusive, unless the transaction only reads, so that they guard a query of a type. */
    public Guard guard(RegisteredType<?> type) {
        Attempt begun = attempt.get();
        boolean sent = OpenTransaction.current() instanceof LambdaAttempt open && open.hasSentTo(type.number());
        if (begun == null) {
            return new Guard(false, sent);
        }
        Read.OfBranches all = (Read.OfBranches) Read
                .of(ask(new Read.OfBranches(type.number(), 0, false, false).at(begun.root(), Bytes.NONE)));
        return new Guard(all.locks(), sent || all.changes());
    }

    private byte[] ask(Invocation read) {
        Outcome outcome = exchange.apply(read);
        return switch (outcome.kind()) {
            case ANSWER -> outcome.bytes();
            case ILLEGAL -> throw new NotLocked(outcome.text());
            case UNAVAILABLE -> throw new NotLocked(
                    "a machine that takes part lacks the type. That ends when all machines have one version");
            default -> throw new Throttled(outcome.text()).forAsker();
        };
    }
}
