package io.kay.benchmarks.transactions;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

import io.kay.benchmarks.harness.ResidentJvm;
import io.kay.benchmarks.harness.Shares;

/** The clients of one side, in its process. */
final class Payers implements ResidentJvm.Commands {

    private static final int CLIENTS = 64;
    private static final int HOT_ACCOUNTS = 8;

    enum Command {
        START, RUN, CALL, RESET, LATENCY, AUDIT, BEGIN_SUMS, END_SUMS, SUM_LATENCY, WRONG_SUMS
    }

    /** Between which accounts the money moves. */
    enum Pairs {
        IN_BRANCH("random, within a branch"), HOT_IN_BRANCH("eight hot, within a branch"),
        ANY("random, across branches"), HOT("eight hot, across branches");

        final String label;

        Pairs(String label) {
            this.label = label;
        }
    }

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<Pairs, Histogram> latencies = new EnumMap<>(Pairs.class);
    private @Nullable Bank bank;
    private AtomicLongArray received = new AtomicLongArray(0);
    private @Nullable SumLoop loop;
    /** Of the last loop. */
    private SumLoop.Figures sums = new SumLoop.Figures(new Histogram(3), 0);

    public static void main(String[] arguments) {
        ResidentJvm.serve(new Payers());
    }

    @Override
    public long obey(String[] words) throws Exception {
        return switch (Command.valueOf(words[0])) {
            case START -> {
                int domains = Integer.parseInt(words[1]);
                received = new AtomicLongArray(Math.max(HOT_ACCOUNTS * Bank.BRANCHES, Integer.parseInt(words[4])));
                bank = domains == 0 ? new JdbcBank(words[2]) : KayBank.start(words[2], words[3], domains);
                bank.open(received.length());
                yield 0;
            }
            case RUN, CALL -> run(Objects.requireNonNull(bank), Command.valueOf(words[0]), Pairs.valueOf(words[1]),
                    Integer.parseInt(words[2]));
            case RESET -> {
                latencies.clear();
                yield 0;
            }
            case LATENCY -> latenciesOf(Pairs.valueOf(words[1])).getValueAtPercentile(Double.parseDouble(words[2]));
            case AUDIT -> {
                long[] balances = Objects.requireNonNull(bank).balances(received.length());
                yield IntStream.range(0, balances.length)
                        .filter(account -> balances[account] != Bank.FIRST_BALANCE + received.get(account))
                        .count();
            }
            case BEGIN_SUMS -> {
                loop = new SumLoop(threads, Objects.requireNonNull(bank), received.length() * Bank.FIRST_BALANCE);
                yield 0;
            }
            case END_SUMS -> {
                sums = Objects.requireNonNull(loop).end();
                yield sums.nanos().getTotalCount();
            }
            case SUM_LATENCY -> sums.nanos().getValueAtPercentile(Double.parseDouble(words[1]));
            case WRONG_SUMS -> sums.wrong();
        };
    }

    private long run(Bank called, Command work, Pairs pairs, int millis) throws Exception {
        int step = pairs == Pairs.IN_BRANCH || pairs == Pairs.HOT_IN_BRANCH ? Bank.BRANCHES : 1;
        int choices = pairs == Pairs.HOT || pairs == Pairs.HOT_IN_BRANCH ? HOT_ACCOUNTS : received.length() / step;
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        List<long[]> byClient = Shares.run(threads, CLIENTS, _ -> {
            SplittableRandom random = new SplittableRandom();
            LongStream.Builder nanos = LongStream.builder();
            long now = System.nanoTime();
            do {
                int branch = pairs == Pairs.IN_BRANCH ? random.nextInt(Bank.BRANCHES) : 0;
                int first = random.nextInt(choices);
                int from = branch + step * first;
                int to = branch + step * ((first + random.nextInt(1, choices)) % choices);
                if (work == Command.CALL) {
                    called.rewrite(from);
                } else {
                    called.transfer(from, to);
                    received.decrementAndGet(from);
                    received.incrementAndGet(to);
                }
                long before = now;
                now = System.nanoTime();
                nanos.add(now - before);
            } while (now - end < 0);
            return nanos.build().toArray();
        });
        byClient.stream().flatMapToLong(LongStream::of).forEach(latenciesOf(pairs)::recordValue);
        return byClient.stream().mapToLong(nanos -> nanos.length).sum();
    }

    private Histogram latenciesOf(Pairs pairs) {
        return latencies.computeIfAbsent(pairs, _ -> new Histogram(3));
    }
}
