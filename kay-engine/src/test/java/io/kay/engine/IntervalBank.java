package io.kay.engine;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import io.kay.Actor;
import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.commits.CommitSync;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;

/**
 * A process with {@code sync=interval} whose clients move money and print each {@link Acknowledged} order, until it is
 * killed. A byte of input stalls its disk; it prints {@link #HELD} once no client is acknowledged any more.
 */
final class IntervalBank {

    static final int ACCOUNTS = 16;
    /** Each pays from the account with its number. */
    static final int CLIENTS = 2;
    static final long OPENING_BALANCE = 1_000;
    static final String HELD = "held";
    static final Duration INTERVAL = Duration.ofMillis(Long.getLong("test.interval.millis", 20));

    private static final Duration NEVER = Duration.ofHours(1);
    private static final OutputStream OUT = new FileOutputStream(FileDescriptor.out);

    /**
     * An order whose call has returned.
     *
     * @param order counts the orders of its client from 1, over all processes
     * @param open the open commit after the call; this or an earlier one contains the order
     */
    record Acknowledged(int client, long order, long open, long nanos) {

        static Acknowledged parse(String line) {
            String[] words = line.split(" ", -1);
            return new Acknowledged(Integer.parseInt(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]),
                    Long.parseLong(words[3]));
        }

        String line() {
            return client + " " + order + " " + open + " " + nanos;
        }
    }

    record Open(@Key int number) implements KeyedSpawning<Saver> {}

    record Pay(long order, Id<Saver> to, long amount) implements Message<Saver> {}

    record PayAndTell(long order, Id<Saver> to, long amount) implements Question<Saver, Long> {}

    record Credit(long amount) implements Message<Saver> {}

    record Look() implements Question<Saver, Statement> {}

    /** Unless an order was lost before a later one, or doubled, the last one equals their count. */
    record Statement(long balance, long orders, long lastOrder) {}

    @ActorType
    abstract static class Saver implements Actor<Saver> {

        @Key
        protected abstract int number();

        protected abstract long balance();

        protected abstract void balance(long value);

        protected abstract long orders();

        protected abstract void orders(long value);

        protected abstract long lastOrder();

        protected abstract void lastOrder(long value);

        @Spawn
        void open(Open open) {
            balance(OPENING_BALANCE);
        }

        @Receive
        void pay(Pay pay, World world) {
            orders(orders() + 1);
            lastOrder(pay.order());
            balance(balance() - pay.amount());
            world.send(pay.to(), new Credit(pay.amount()));
        }

        @Receive
        long payAndTell(PayAndTell pay, World world) {
            pay(new Pay(pay.order(), pay.to(), pay.amount()), world);
            return orders();
        }

        @Receive
        void credit(Credit credit) {
            balance(balance() + credit.amount());
        }

        @Receive
        Statement look(Look look) {
            return new Statement(balance(), orders(), lastOrder());
        }
    }

    private IntervalBank() {}

    static ActorSystemBuilder builder(Path directory) {
        return new ActorSystemBuilder().actorType(Saver.class)
                .workers(2)
                .chunkBytes(64 << 10)
                .askTimeout(NEVER)
                .commitTimeout(NEVER)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .commits(true)
                .commitSync(CommitSync.INTERVAL)
                .commitInterval(INTERVAL);
    }

    /** The argument is the directory. */
    public static void main(String[] args) throws IOException {
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        AtomicBoolean stalled = new AtomicBoolean();
        ActorSystemBuilder builder = builder(Path.of(args[0]));
        builder.launcher().opening(path -> SnapshotDirectory.open(path, new Disk() {
            @Override
            public void before(Call call) {
                while (call == Call.WRITE && stalled.get()) {
                    LockSupport.park();
                }
            }
        }));
        Engine system = builder.start();
        for (int i = 0; i < CLIENTS; i++) {
            int client = i;
            Thread.ofPlatform().start(() -> pay(system, client));
        }
        while (System.in.read() >= 0) {
            stalled.set(true);
            while (system.parts().ingress.gate().statistics().waiting() < CLIENTS) {
                LockSupport.parkNanos(1_000_000);
            }
            print(HELD);
        }
        Runtime.getRuntime().halt(1);
    }

    private static void pay(Engine system, int client) {
        Id<Saver> own = system.findOrSpawn(new Open(client)).join();
        ThreadLocalRandom random = ThreadLocalRandom.current();
        for (long order = system.ask(own, new Look()).join().orders() + 1;; order++) {
            Id<Saver> to = system.findOrSpawn(new Open(random.nextInt(ACCOUNTS))).join();
            if (random.nextBoolean()) {
                system.send(own, new Pay(order, to, 1 + random.nextInt(50)));
            } else {
                system.ask(own, new PayAndTell(order, to, 1 + random.nextInt(50))).join();
            }
            print(new Acknowledged(client, order, system.parts().commits.open(), System.nanoTime()).line());
        }
    }

    /** By one write, which a kill cannot tear. */
    private static synchronized void print(String line) {
        try {
            OUT.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
