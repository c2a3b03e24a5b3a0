package io.kay.benchmarks.transactions;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

import org.HdrHistogram.Histogram;

/** One client that sums all balances again and again. */
final class SumLoop {

    private final Future<Figures> figures;
    /** Volatile: set by the thread that ends the loop. */
    private volatile boolean ending;

    /** The times of the sums, and how many of them were not the total. */
    record Figures(Histogram nanos, long wrong) {}

    SumLoop(ExecutorService threads, Bank bank, long total) {
        figures = threads.submit(() -> {
            Histogram nanos = new Histogram(3);
            long wrong = 0;
            do {
                long start = System.nanoTime();
                wrong += bank.sum() == total ? 0 : 1;
                nanos.recordValue(System.nanoTime() - start);
            } while (!ending);
            return new Figures(nanos, wrong);
        });
    }

    /** Waits for the sum that is under way. */
    Figures end() throws InterruptedException, ExecutionException {
        ending = true;
        return figures.get();
    }
}
