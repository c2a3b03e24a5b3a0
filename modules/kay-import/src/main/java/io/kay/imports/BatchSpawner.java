package io.kay.imports;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.PanickedException;
import io.kay.imports.Batch.Failure;
import io.kay.imports.Batch.Status;
import io.kay.imports.Batch.Taken;
import io.kay.internal.guard.StoredName;

/** Has each row spawned by its {@link Batch}, which it sends them to in pieces. */
final class BatchSpawner implements Spawner {

    private static final int PIECE_BYTES = 256 << 10;
    /** Of a {@link Batch.Take} without rows and texts, with its key. */
    private static final int ENVELOPE_BYTES = 128;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Entry(int row, long line, byte[] birth) {}

    private final Plan plan;
    private final ActorSystem system;
    private final Ledger ledger;
    private final UUID file;
    private final Tally tally;
    private final Window window;
    private final BirthType.Encoder encoder;
    private final int pieceBytes;

    private int number = -1;
    private @Nullable Status recorded;
    /** Whether the batch has yet to learn the hash of this file, even if it needs no row of it. */
    private boolean untold;
    private List<Entry> entries = new ArrayList<>();
    private int bytes;

    BatchSpawner(Plan plan, Ledger ledger, UUID file, int maxBirthBytes, Tally tally) {
        this.plan = plan;
        this.system = plan.system().get();
        this.ledger = ledger;
        this.file = file;
        this.tally = tally;
        this.window = new Window(plan);
        this.encoder = plan.birth().encoder();
        this.pieceBytes = Math.min(PIECE_BYTES, maxBirthBytes);
    }

    /** What a piece takes besides its births. */
    static int overhead(BirthType type) {
        return ENVELOPE_BYTES
                + Character.BYTES * (StoredName.of(type.record()).length() + type.codec().schema().length());
    }

    @Override
    public void spawn(int row, long line, Object birth) {
        if (row / Batch.ROWS != number) {
            send();
            number = row / Batch.ROWS;
            recorded = ledger.batch(number);
            untold = recorded != null && !recorded.file().equals(file);
        }
        if (recorded != null && recorded.isConfirmed(row % Batch.ROWS)) {
            tally.existed++;
            return;
        }
        byte[] encoded = encoder.encode(birth);
        if (entries.size() >= window.limit() / 4 || bytes + encoded.length + Integer.BYTES > pieceBytes) {
            send();
        }
        entries.add(new Entry(row % Batch.ROWS, line, encoded));
        bytes += encoded.length + Integer.BYTES;
    }

    private void send() {
        if (untold || !entries.isEmpty()) {
            window.send(new Piece(number, recorded == null ? 0 : recorded.digest(), entries, bytes));
            untold = false;
            entries = new ArrayList<>();
            bytes = 0;
        }
    }

    @Override
    public void finish() {
        send();
        window.drain();
    }

    private final class Piece implements Window.Call<Taken> {

        private final int batch;
        private final long checked;
        private final List<Entry> rows;
        private final int size;

        Piece(int batch, long checked, List<Entry> rows, int size) {
            this.batch = batch;
            this.checked = checked;
            this.rows = rows;
            this.size = size;
        }

        @Override
        public int rows() {
            return Math.max(1, rows.size());
        }

        @Override
        public int bytes() {
            return size;
        }

        @Override
        public CompletableFuture<Taken> send() {
            ByteBuffer births = ByteBuffer.allocate(size - Integer.BYTES * rows.size());
            rows.forEach(entry -> births.put(entry.birth()));
            BirthType type = plan.birth();
            return system.ask(new Batch.Open(new Batch.Place(type.actorType(), plan.name(), batch)),
                    new Batch.Take(file, checked, StoredName.of(type.record()), type.codec().schema(),
                            rows.stream().mapToInt(Entry::row).toArray(), births.array()),
                    Ledger.TIMEOUT);
        }

        @Override
        public void answered(Taken taken) {
            if (taken.conflict()) {
                throw Ledger.conflict(plan, "it has done so from another file during this run");
            }
            tally.born += taken.born();
            tally.existed += taken.existed();
            tally.unconfirmed += taken.unconfirmed();
            for (Failure failure : taken.failures()) {
                if (failure.verdict().stops()) {
                    throw window.stop(failure.verdict(), null);
                }
                tally.fail(List.of(failure.verdict().problem(lineOf(entry -> entry.row() == failure.row()))));
            }
        }

        @Override
        public void failed(Throwable failure) {
            throw window.stop(Verdict.of(null, failure), failure);
        }

        /** If the panic has paused the batch too, only its evidence tells the row. */
        @Override
        public long panickedLine(@Nullable Taken taken, @Nullable Throwable failure) {
            if (failure instanceof PanickedException paused
                    && plan.birth().record().isInstance(paused.panic().message())) {
                byte[] birth = encoder.encode(paused.panic().message());
                return lineOf(entry -> Arrays.equals(entry.birth(), birth));
            }
            return taken == null ? 0
                    : lineOf(entry -> taken.failures()
                            .stream()
                            .anyMatch(
                                    one -> one.row() == entry.row() && one.verdict().kind() == Verdict.Kind.PANICKED));
        }

        private long lineOf(Predicate<Entry> which) {
            return rows.stream().filter(which).mapToLong(Entry::line).findFirst().orElse(0);
        }
    }
}
