package io.kay.internal.space;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.turn.Runner;
import io.kay.internal.turn.UndoableCall;
import io.kay.internal.worker.WorkerMarks;

/**
 * The entries that are not shown yet. A band is a range of cells, and each thread writes into a page of its own for each
 * band. It takes the lock only for a new page. The end of the step publishes the pages to the threads that sort them.
 *
 * <pre>
 * page   | the index after its last entry | entry | entry | ... | free |
 * </pre>
 */
public final class Puts {

    /** Where the first entry of a page begins. */
    static final int FIRST = 1;

    private static final int PAGE_WORDS = 1024;
    private static final int MOST_BANDS_SHIFT = 8;
    private static final int LEAST_BAND_SHIFT = 8;
    /** Fewer words are sorted sooner than another thread wakes up. */
    private static final int WORTH_THREADS = 20_000;
    /** A page without room. While the space is closed, it is the only one that a thread has. */
    private static final long[] FULL = {FIRST};
    private static final MethodHandle FIND_PAGE = findPage();

    /**
     * The JIT cannot inline a handle that is no constant. That keeps the compiled {@code put} small enough to be inlined
     * into a handler, which then makes no record.
     */
    private final MethodHandle findPage = FIND_PAGE;
    private final String name;
    private final int stride;
    private final int bandShift;
    private final ThreadLocal<Writer> ofThread;
    /** The lock guards all that follows. */
    private final List<List<long[]>> bands;
    private final List<long[]> spare = new ArrayList<>();
    private final List<Writer> writers = new ArrayList<>();
    private boolean open;
    private boolean undone;

    /** The pages of one thread. It must not refer to its {@code Puts}, or the thread would keep the space alive. */
    static final class Writer implements Runnable {

        private final long[][] pages;
        private @Nullable UndoableCall call;
        private boolean listed;
        /** Volatile: the worker sets it, and {@link #seal} reads it. */
        private volatile boolean undone;

        private Writer(int bands) {
            pages = new long[bands][];
            Arrays.fill(pages, FULL);
        }

        /** A handler that has put something is undone. */
        @Override
        public void run() {
            undone = true;
        }
    }

    Puts(String name, int stride, int cells) {
        this.name = name;
        this.stride = stride;
        this.bandShift = bandShift(cells);
        int bands = (cells >>> bandShift) + 1;
        this.bands = Stream.<List<long[]>>generate(ArrayList::new).limit(bands).toList();
        this.ofThread = ThreadLocal.withInitial(() -> new Writer(bands));
    }

    /** The band of a cell is its number without so many low bits. */
    static int bandShift(int cells) {
        return Math.max(LEAST_BAND_SHIFT, Integer.SIZE - Integer.numberOfLeadingZeros(cells) - MOST_BANDS_SHIFT);
    }

    /** The calling thread's page for a cell, with room for an entry at its {@link #end}. Any thread. */
    public long[] page(int cell) {
        try {
            return (long[]) findPage.invokeExact(this, cell);
        } catch (Throwable thrown) {
            throw Templates.unchecked(thrown);
        }
    }

    private static MethodHandle findPage() {
        try {
            return MethodHandles.lookup()
                    .findVirtual(Puts.class, "findPage", MethodType.methodType(long[].class, int.class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @SuppressWarnings("UnusedMethod") // a handle calls it
    private long[] findPage(int cell) {
        Writer writer = ofThread.get();
        UndoableCall call = writer.call;
        if (call == null || !call.isOnThisThread()) { // on a pod, a thread serves several workers
            call = findCall(writer);
        }
        if (call != null) {
            call.hasLastingEffect(writer);
        }
        int band = cell >>> bandShift;
        long[] page = writer.pages[band];
        return end(page) < page.length ? page : nextPage(writer, band);
    }

    private @Nullable UndoableCall findCall(Writer writer) {
        if (OpenTransaction.current() != null) {
            throw new IllegalStateException("A transaction cannot put into " + name + ", since it may be undone or"
                    + " repeated; put after the transaction");
        }
        Runner worker = WorkerMarks.current();
        if (worker == null) {
            return null;
        }
        writer.call = worker.call();
        return writer.call;
    }

    private synchronized long[] nextPage(Writer writer, int band) {
        if (!open) {
            writer.call = null;
            throw new IllegalStateException("Nothing can be put into " + name + " now, as no phase that fills it is"
                    + " running; write fills(space) after the run's phase or population that puts");
        }
        if (!writer.listed) {
            writer.listed = true;
            writers.add(writer);
        }
        long[] page = newPage(band);
        writer.pages[band] = page;
        return page;
    }

    private synchronized long[] newPage(int band) {
        long[] page = spare.isEmpty() ? new long[FIRST + PAGE_WORDS / stride * stride] : spare.removeLast();
        end(page, FIRST);
        bands.get(band).add(page);
        return page;
    }

    /** The index after the last entry of a page. */
    public static int end(long[] page) {
        return (int) page[0];
    }

    /** Sets the index after the last entry of a page. */
    public static void end(long[] page, int end) {
        page[0] = end;
    }

    /** Adds entries that were put elsewhere, once this is sealed. Several threads may do that at once. */
    void addAll(LongBuffer entries, Geometry geometry) {
        long[][] pages = new Writer(bands.size()).pages;
        long[] batch = new long[PAGE_WORDS * stride];
        while (entries.hasRemaining()) {
            int words = Math.min(batch.length, entries.remaining());
            entries.get(batch, 0, words);
            for (int at = 0; at < words; at += stride) {
                int band = geometry.cell(batch, at) >>> bandShift;
                if (end(pages[band]) == pages[band].length) {
                    pages[band] = newPage(band);
                }
                long[] page = pages[band];
                Entries.copy(batch, at, page, end(page), stride);
                end(page, end(page) + stride);
            }
        }
    }

    synchronized void open() {
        forget();
        open = true;
    }

    synchronized void seal() {
        open = false;
        for (Writer writer : writers) {
            undone |= writer.undone;
            writer.undone = false;
            writer.listed = false;
            writer.call = null;
            Arrays.fill(writer.pages, FULL);
        }
        writers.clear();
    }

    /** Seals, and throws unless each entry comes from a call that was kept. */
    synchronized void requireKept() {
        seal();
        if (undone) {
            throw new IllegalStateException("A handler has put into " + name + " and was then undone, as it threw or"
                    + " took part in a transaction; put only in handlers that neither call other instances, nor are"
                    + " called by them, nor set @Unique values");
        }
    }

    /** Seals, and drops all entries. */
    synchronized void forget() {
        seal();
        undone = false;
        for (List<long[]> band : bands) {
            while (!band.isEmpty()) {
                spare.add(band.removeLast());
            }
        }
    }

    /** Also gives up the memory. */
    synchronized void free() {
        forget();
        spare.clear();
    }

    /** The pages of a band, once this is sealed. */
    List<long[]> pages(int band) {
        return bands.get(band);
    }

    long words(int band) {
        long words = 0;
        for (long[] page : pages(band)) {
            words += end(page) - FIRST;
        }
        return words;
    }

    /** The words of all bands. */
    long words() {
        return IntStream.range(0, bands()).mapToLong(this::words).sum();
    }

    /** Works on all bands, with several threads if there is much to do. */
    void forEachBand(IntConsumer work) {
        IntStream all = IntStream.range(0, bands());
        (words() < WORTH_THREADS ? all : all.parallel()).forEach(work);
    }

    int bands() {
        return bands.size();
    }
}
