package io.kay.imports;

import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.External;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Reply;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.hidden.Hidden;
import io.kay.imports.Verdict.Kind;
import io.kay.message.Block;

/**
 * The record of {@link #ROWS} consecutive rows of one import. One call spawns rows and marks them as taken, so a commit
 * has both or neither, and any number of runs may offer the same rows at once. Batches have keys, so they spread over the
 * domains of a cluster, and births without a key with them.
 *
 * <p>A row without a key is taken when it is spawned, and given back if its birth fails. A restart loses the replies
 * that were awaited: such a row stays taken and is never confirmed. A row with a key can be tried again, so it is taken
 * only when it is confirmed.
 *
 * <p>It has the failure policy of the system. No message holds an {@link Answer}, which would change what
 * becomes of the handles of all dying instances.
 */
@ActorType(name = Batch.TYPE, partitions = 1)
abstract class Batch implements Actor<Batch> {

    static final String TYPE = "KayImportBatch";
    static final int ROWS = 1024;
    private static final int WORDS = ROWS / Long.SIZE;

    record Place(String actorType, String name, int number) {}

    record Open(@Key Place place) implements KeyedSpawning<Batch> {}

    /**
     * Spawns those of some rows that are not taken, and is answered when all of them have their verdict.
     *
     * @param file the hash of the file
     * @param checked the digest that the run has found to fit its file; 0 if it has seen no record
     * @param schema of the births, which another version of the application must not misread
     * @param rows their places in the batch
     * @param births the encoded births, one after the other
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Take(@Hidden UUID file, @Hidden long checked, String birthClass, String schema, int[] rows,
            @Hidden byte[] births) implements Question<Batch, Taken> {}

    /** With a conflict, nothing was done. */
    record Taken(boolean conflict, int born, int existed, int unconfirmed, List<Failure> failures) {}

    record Failure(int row, Verdict verdict) {}

    record Settle(int row, @Hidden long hash, Verdict verdict) implements Message<Batch> {}

    /** For all batches. Those of other imports answer with an empty list. */
    record Look(String actorType, String name) implements Question<Batch, List<Status>> {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Status(int number, @Hidden UUID file, @Hidden long digest, long[] taken, long[] confirmed) {

        boolean isTaken(int row) {
            return (taken[row / Long.SIZE] & 1L << row) != 0;
        }

        boolean isConfirmed(int row) {
            return (confirmed[row / Long.SIZE] & 1L << row) != 0;
        }
    }

    record Forget(String actorType, String name) implements Message<Batch> {}

    /** Is answered when all before it is durable, even if other answers do not wait for that. The instance then dies. */
    record Flush() implements Question<Batch, Boolean> {}

    record Flushed() implements Message<Batch> {}

    /** A {@link Take} that is not answered yet. */
    static final class Waiter {

        private final Answer<Taken> answer;
        private final BitSet open = new BitSet();
        /** The open rows that it has spawned itself. */
        private final BitSet own = new BitSet();
        private final List<Failure> failures = new ArrayList<>();
        private int born;
        private int existed;
        private int unconfirmed;

        private Waiter(Answer<Taken> answer) {
            this.answer = answer;
        }

        private void settle(int row, Verdict verdict) {
            open.clear(row);
            if (verdict.kind() == Kind.BORN && own.get(row)) {
                born++;
            } else if (verdict.kind() == Kind.BORN || verdict.kind() == Kind.EXISTED) {
                existed++;
            } else {
                failures.add(new Failure(row, verdict));
            }
        }

        private boolean answerIfDone(World world) {
            if (open.isEmpty()) {
                world.answer(answer, new Taken(false, born, existed, unconfirmed, failures));
            }
            return open.isEmpty();
        }
    }

    private final BirthTypes births;

    Batch(BirthTypes births) {
        this.births = births;
    }

    @Key
    abstract Place place();

    /** The hash of the last file that has offered rows. It identifies the import even if the class of the births changes. */
    @Hidden
    abstract UUID file();

    abstract void file(UUID value);

    /** The sum of the hashes of the taken rows. It identifies the import if its file was mended. */
    @Hidden
    abstract long digest();

    abstract void digest(long value);

    /** A bit for each row that must not be spawned again. */
    @MaxLength(WORDS)
    abstract LongList taken();

    /** A bit for each taken row that is known to have had an instance. */
    @MaxLength(WORDS)
    abstract LongList confirmed();

    /** They end with a restart or a move, as the replies do for which they wait. */
    abstract External<List<Waiter>> waiters();

    abstract Answer<Boolean> flushing();

    abstract void flushing(Answer<Boolean> value);

    @Spawn
    void open(Open open) {
        for (int word = 0; word < WORDS; word++) {
            taken().add(0);
            confirmed().add(0);
        }
    }

    @Receive
    void take(Take take, Answer<Taken> answer, World world) {
        BirthType type = births.named(take.birthClass());
        if (type == null || !type.codec().schema().equals(take.schema())) {
            throw new RefusedException("A domain runs a version with another " + take.birthClass()
                    + "; wait until all run the same");
        }
        if (!file().equals(take.file()) && digest() != take.checked()) {
            world.answer(answer, new Taken(true, 0, 0, 0, List.of()));
            return;
        }
        file(take.file());
        Waiter waiter = new Waiter(answer);
        try (Arena arena = Arena.ofConfined()) {
            offer(take, type, new Block(arena.allocateFrom(ValueLayout.JAVA_BYTE, take.births())), waiter, world);
        }
        if (!waiter.answerIfDone(world)) {
            waiters().getOrSet(ArrayList::new).add(waiter);
        }
    }

    private void offer(Take take, BirthType type, Block block, Waiter waiter, World world) {
        int[] starts = new int[take.rows().length + 1];
        for (int i = 1; i < starts.length; i++) {
            starts[i] = type.codec().check(block, starts[i - 1], block.capacity());
        }
        BitSet awaited = new BitSet();
        waiters().get().ifPresent(others -> others.forEach(other -> awaited.or(other.open)));
        Hashes hashes = new Hashes();
        for (int i = 0; i < take.rows().length; i++) {
            int row = take.rows()[i];
            if (awaited.get(row)) {
                waiter.open.set(row);
            } else if (has(taken(), row)) {
                waiter.existed++;
                waiter.unconfirmed += has(confirmed(), row) ? 0 : 1;
            } else {
                long hash = hashes.ofRow(row, take.births(), starts[i], starts[i + 1]);
                Verdict refused = spawn(type, block, starts[i], row, hash, world);
                if (refused == null) {
                    waiter.open.set(row);
                    waiter.own.set(row);
                } else {
                    waiter.settle(row, refused);
                }
            }
        }
    }

    /** Returns null if the birth is on its way. */
    private @Nullable Verdict spawn(BirthType type, Block block, int start, int row, long hash, World world) {
        Object birth;
        Reply<?> reply;
        try {
            birth = type.codec().read(block, start);
            reply = birth instanceof KeyedSpawning<?> keyed ? world.trySpawn(keyed)
                    : world.trySpawn((Spawning<?>) birth);
        } catch (RuntimeException e) { // its text may quote a hidden value of a birth that could not be made
            return new Verdict(Kind.NOT_SENT, "the birth cannot be sent, as it throws " + e.getClass().getName());
        }
        Id<Batch> self = id();
        reply.thenSend(self, _ -> new Settle(row, hash, Verdict.BORN))
                .orElseSend(self, failure -> new Settle(row, hash, Verdict.of(birth, failure)));
        if (!type.isKeyed()) {
            markTaken(row, hash, true);
        }
        return null;
    }

    @Receive
    void settle(Settle settle, World world) {
        int row = settle.row();
        switch (settle.verdict().kind()) {
            case BORN, EXISTED -> {
                markTaken(row, settle.hash(), true);
                flip(confirmed(), row, true);
            }
            case REFUSED, THREW, NOT_SENT -> markTaken(row, settle.hash(), has(confirmed(), row));
            case PANICKED, QUEUED, IN_DOUBT -> {}
        }
        List<Waiter> waiting = waiters().get().orElse(List.of());
        for (int i = waiting.size() - 1; i >= 0; i--) {
            Waiter waiter = waiting.get(i);
            if (waiter.open.get(row)) {
                waiter.settle(row, settle.verdict());
                if (waiter.answerIfDone(world)) {
                    waiting.remove(i);
                }
            }
        }
        if (waiting.isEmpty()) {
            waiters().clear();
        }
    }

    private void markTaken(int row, long hash, boolean value) {
        if (flip(taken(), row, value)) {
            digest(digest() + (value ? hash : -hash));
        }
    }

    private static boolean has(LongList bits, int row) {
        return (bits.get(row / Long.SIZE) & 1L << row) != 0;
    }

    /** Returns whether the bit had the other value. */
    private static boolean flip(LongList bits, int row, boolean value) {
        if (has(bits, row) == value) {
            return false;
        }
        bits.set(row / Long.SIZE, bits.get(row / Long.SIZE) ^ 1L << row);
        return true;
    }

    @Receive
    List<Status> look(Look look) {
        return isOf(look.actorType(), look.name())
                ? List.of(new Status(place().number(), file(), digest(), taken().toArray(), confirmed().toArray()))
                : List.of();
    }

    @Receive
    Fate forget(Forget forget) {
        return isOf(forget.actorType(), forget.name()) ? Fate.DIE : Fate.LIVE;
    }

    private boolean isOf(String actorType, String name) {
        return place().actorType().equals(actorType) && place().name().equals(name);
    }

    @Receive
    void flush(Flush flush, Answer<Boolean> answer, World world) {
        flushing(answer);
        // Offloaded work waits for its commit.
        world.offload(() -> true).thenSend(id(), _ -> new Flushed()).orElseSend(id(), new Flushed());
    }

    @Receive
    Fate flushed(Flushed flushed, World world) {
        world.answer(flushing(), true);
        return Fate.DIE;
    }
}
