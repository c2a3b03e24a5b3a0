package io.kay.chaos;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.DirectoryProbe;
import io.kay.engine.Engine;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;

/** A process whose clients use wallets and print each {@link Fact}, until it is killed or its input ends. */
public final class WalletProcess {

    static final int WALLETS = 32;
    /** Printed once the disk takes no more writes. Any byte of input asks for that. */
    static final String STALLED = "stalled";

    private static final int CLIENTS = 16;
    private static final int ORDERS_PER_RUN = 1_000_000;
    private static final Duration NEVER = Duration.ofHours(1);

    private WalletProcess() {}

    /** Arguments: the directory, the number of this run from 1, and whether the gate is open. */
    public static void main(String[] args) throws Exception {
        ClassLoader classes =
                Boolean.parseBoolean(args[2]) ? Fault.OPEN_GATE.plant() : ClassLoader.getSystemClassLoader();
        classes.loadClass(WalletProcess.class.getName())
                .getMethod("run", Path.class, long.class)
                .invoke(null, Path.of(args[0]), Long.parseLong(args[1]));
    }

    static ActorSystemBuilder builder(Path directory, Consumer<Fact> facts) {
        return Wallet.builder(new Wallet.Outside(WALLETS, new Random(), facts))
                .workers(2)
                .chunkBytes(64 << 10)
                .askTimeout(NEVER)
                .inboxWait(NEVER)
                .snapshots(SnapshotSettings.in(directory))
                .commits(true);
    }

    public static void run(Path directory, long run) throws IOException {
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        AtomicBoolean stalled = new AtomicBoolean();
        ActorSystemBuilder builder = builder(directory, WalletProcess::print);
        DirectoryProbe.opening(builder, path -> SnapshotDirectory.open(path, new Disk() {
            @Override
            public void before(Call call) {
                while (call == Call.WRITE && stalled.get()) {
                    LockSupport.park();
                }
            }
        }));
        Engine system = builder.start();
        AtomicLong orders = new AtomicLong(run * ORDERS_PER_RUN);
        for (int i = 0; i < CLIENTS; i++) {
            Thread.ofPlatform().start(() -> repeat(() -> call(system, orders.incrementAndGet())));
        }
        if (run % 3 == 0) {
            Thread.ofPlatform().start(() -> repeat(() -> system.snapshot().join()));
        }
        while (System.in.read() >= 0) {
            stalled.set(true);
            print(STALLED);
        }
        Runtime.getRuntime().halt(1);
    }

    private static void repeat(Runnable action) {
        while (true) {
            action.run();
        }
    }

    /** By one write, which a kill cannot tear. */
    private static synchronized void print(Object line) {
        System.out.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }

    private static void call(Engine system, long order) {
        KeyAddress<Wallet> wallet = Wallet.at(ThreadLocalRandom.current().nextInt(WALLETS));
        switch ((int) (order % 8)) {
            case 0, 1 -> {
                system.send(wallet, new Wallet.Pay(order));
                print(Fact.done(Output.SEND, order));
            }
            case 2 -> {
                system.sendAfter(Duration.ofMillis(order % 50), wallet, new Wallet.Pay(order));
                print(Fact.done(Output.SET_TIMER, order));
            }
            case 3 -> print(Fact.seen(Output.READ, system.ask(wallet, new Wallet.Look()).join()));
            case 4 -> {
                request(system, order - ORDERS_PER_RUN); // the run before may have made it
                request(system, order);
            }
            default -> await(Output.ANSWER, order, system.ask(wallet, new Wallet.Transfer(order)));
        }
    }

    private static void request(Engine system, long order) {
        await(Output.ANSWER_TO_REQUEST, order, system.ask(Wallet.at(order / 8 % WALLETS), new Wallet.Request(order)));
    }

    private static void await(Output output, long order, CompletableFuture<Long> answer) {
        try {
            print(Fact.answered(output, order, answer.join()));
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof RefusedException)) {
                throw e;
            }
            print(Fact.notDone(Output.REFUSAL, order));
        }
    }
}
