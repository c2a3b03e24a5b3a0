package io.kay.benchmarks.scaling;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

import io.kay.benchmarks.harness.Meter;
import io.kay.benchmarks.harness.Outcome;
import io.kay.benchmarks.harness.Scale;
import io.kay.benchmarks.harness.Scenario;

/** Threads take turns to raise one number. With two, its cache line goes to the other core for each step. */
record SharedLine(int threads) implements Scenario {

    /** Lets a thread that shares its core with the other one make progress. */
    private static final int SPINS_BEFORE_YIELD = 1 << 10;

    @Override
    public Outcome run(Scale scale) throws Exception {
        try (ExecutorService executor = Executors.newFixedThreadPool(threads)) {
            Map<String, Double> figures = Meter.perUnit(scale, scale.count(), () -> {
                AtomicLong number = new AtomicLong();
                List<Callable<Long>> shares = new ArrayList<>();
                for (int i = 0; i < threads; i++) {
                    int first = i;
                    shares.add(() -> raise(number, first, scale.count()));
                }
                for (Future<Long> share : executor.invokeAll(shares)) {
                    share.get();
                }
            });
            return new Outcome(figures, scale.count());
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // only a hint; see SPINS_BEFORE_YIELD
    private long raise(AtomicLong number, int first, int end) {
        for (long own = first; own < end; own += threads) {
            for (int spins = 1; number.get() != own; spins++) { // volatile: pairs with the other thread's increment
                if (spins % SPINS_BEFORE_YIELD == 0) {
                    Thread.yield();
                }
            }
            number.getAndIncrement();
        }
        return end;
    }
}
