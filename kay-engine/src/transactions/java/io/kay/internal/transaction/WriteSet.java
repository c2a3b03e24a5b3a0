package io.kay.internal.transaction;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.message.Envelope;
import io.kay.internal.panic.RollbackFormat;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.row.StateBefore;
import io.kay.internal.row.StateLayout;
import io.kay.internal.turn.Bytes;
import io.kay.message.Block;

/** The changes and sends of callees that are yet to be installed. Owner only. */
public final class WriteSet {

    /** That of a branch until it has added up its versions. Nothing is ever added to it. */
    static final WriteSet NONE = new WriteSet();

    final ArrayDeque<Change> changes = new ArrayDeque<>(1);
    /** Messages, births and commands for timers, each with its envelope. A birth with a key gets its id when it leaves. */
    public final ArrayDeque<byte[]> letters = new ArrayDeque<>(0);
    /** What else has waited for the success of the handlers. It concerns only the heap, and is not stored. */
    final List<Runnable> actions = new ArrayList<>(0);

    /**
     * What becomes of one instance.
     *
     * @param key empty if its type has none
     * @param state relative to its row, or for a birth to a blank one
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Change(long id, byte[] key, boolean born, boolean dies, StateBefore.Image state) {}

    /** Makes what another build has stored fit this one. */
    public interface Conversion {

        StateLayout storedLayout();

        /** Returns null if an operator has killed the instance meanwhile. */
        StateBefore.@Nullable Image state(Change stored);

        /** Returns null if the letter is discarded. */
        byte @Nullable [] letter(byte[] stored);
    }

    public WriteSet() {}

    boolean isEmpty() {
        return changes.isEmpty() && letters.isEmpty();
    }

    boolean hasBirth() {
        return changes.stream().anyMatch(Change::born);
    }

    /** Adds what a later call has done. Its states contain the earlier ones. Returns this write set. */
    WriteSet followedBy(WriteSet later) {
        for (Change change : later.changes) {
            changes.removeIf(earlier -> earlier.id == change.id);
            changes.add(change);
        }
        if (!later.letters.isEmpty() || !later.actions.isEmpty()) {
            letters.addAll(later.letters);
            actions.addAll(later.actions);
        }
        return this;
    }

    /** The memory that installing may take. */
    long bytes() {
        long bytes = 0;
        for (Change change : changes) {
            bytes += change.state.tailBytes() + (change.born ? change.state.row().length : 0);
        }
        for (byte[] letter : letters) {
            bytes += letter.length;
        }
        return bytes;
    }

    /** The id that a letter gives to an instance without a key; that of none for other letters. */
    static long promisedBy(byte[] letter) {
        Block block = EncodedMessage.open(letter);
        long to = Envelope.recipient(block, 0);
        return Envelope.kind(block, 0) == Envelope.SPAWN && !KeySuffix.isNamedBy(to) ? to : Id.none().bits();
    }

    void forEachPromised(LongConsumer action) {
        for (byte[] letter : letters) {
            long id = promisedBy(letter);
            if (id != Id.none().bits()) {
                action.accept(id);
            }
        }
    }

    public void forEachUnborn(LongConsumer action) {
        forEachPromised(action);
        for (Change change : changes) {
            if (change.born) {
                action.accept(change.id);
            }
        }
    }

    /** Takes back an id that a handler has seen, but whose instance is never born. */
    static void retire(Site site, long id) {
        site.domain.promised.remove(id);
        if (site.routing.registry().mailboxOf(id) == site.turn.mailbox()) {
            site.store.retire(id);
        } else {
            Objects.requireNonNull(site.routing.registry().typeOf(id)).reservations().retire(new long[] {id});
        }
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(changes.size());
        for (Change change : changes) {
            out.writeLong(change.id);
            Bytes.write(out, change.key);
            out.writeBoolean(change.born);
            out.writeBoolean(change.dies);
            RollbackFormat.write(out, change.state);
        }
        out.writeInt(letters.size());
        for (byte[] letter : letters) {
            Bytes.write(out, letter);
        }
    }

    public static WriteSet read(DataInputStream in, Conversion conversion) throws IOException {
        WriteSet writes = new WriteSet();
        for (int left = in.readInt(); left > 0; left--) {
            Change stored = new Change(in.readLong(), Bytes.read(in), in.readBoolean(), in.readBoolean(),
                    Objects.requireNonNull(RollbackFormat.read(in, conversion.storedLayout())));
            StateBefore.Image state = conversion.state(stored);
            if (state != null) {
                writes.changes.add(new Change(stored.id, stored.key, stored.born, stored.dies, state));
            }
        }
        for (int left = in.readInt(); left > 0; left--) {
            byte[] letter = conversion.letter(Bytes.read(in));
            if (letter != null) {
                writes.letters.add(letter);
            }
        }
        return writes;
    }
}
