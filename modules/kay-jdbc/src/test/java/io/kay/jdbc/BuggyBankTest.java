package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.junit.jupiter.Testcontainers;

import io.kay.DomainLostException;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Slow;
import io.kay.jdbc.Account.Transfer;

/** Three processes run a bank with bugs under the policy undo. Its books are compared with what customers were told. */
@Slow
@Timeout(3600)
@Testcontainers(disabledWithoutDocker = true)
class BuggyBankTest {

    private static final int ACCOUNTS = 100;
    private static final int CUSTOMERS = 12;
    private static final int TRANSFERS_BETWEEN_EVENTS = 200;
    /** Between two transfers of a customer, so that a small machine has time left to start pods. */
    private static final long MAX_PAUSE_NANOS = 100_000_000;
    private static final ConditionFactory EVENTUALLY = await().atMost(Duration.ofMinutes(3))
            .pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(100))
            .pollInSameThread()
            .dontCatchUncaughtExceptions();

    /** A pod that gets requests. Each holds the read lock, so the write lock waits for the open ones. */
    private record Served(BankPod pod, ReadWriteLock requests) {}

    /** Has the logs of the pods. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS) private Path folder;

    private final String schema = Postgres.newName();
    private final List<BankPod> started = new ArrayList<>();
    private final List<Served> serving = new CopyOnWriteArrayList<>();
    private final Queue<Transfer> done = new ConcurrentLinkedQueue<>();
    private final Queue<Transfer> failed = new ConcurrentLinkedQueue<>();
    private final Queue<String> repeated = new ConcurrentLinkedQueue<>();
    private final AtomicInteger requests = new AtomicInteger();
    /** Odd from a kill until the domains are spread again. */
    private final AtomicInteger phase = new AtomicInteger();
    private List<CompletableFuture<Void>> customers = List.of();
    private volatile boolean open = true;

    @AfterEach
    void endAll() {
        open = false;
        started.forEach(BankPod::close);
    }

    @Test
    void afterKillsAFixAndOneBulkRetryEachDebitHasOneCredit() throws IOException {
        for (int pod = 0; pod < BankMain.PODS; pod++) {
            add(false);
        }
        awaitSpread();
        customers = IntStream.range(0, CUSTOMERS)
                .mapToObj(seed -> CompletableFuture.runAsync(() -> pay(new Random(seed)), Thread::startVirtualThread))
                .toList();
        awaitTransfers();

        int kills = Effort.count(1, 2);
        for (int kill = 0; kill < kills; kill++) {
            phase.incrementAndGet();
            serving.remove(kill % BankMain.PODS).pod().close();
            add(false);
            awaitSpread();
            phase.incrementAndGet();
            awaitTransfers();
        }
        long refusedBefore = count(Transfer::creditIsRefused);
        long parkedBefore = Long.parseLong(call("parked"));
        serving.forEach(each -> assertThat(each.pod().call("panics")).isEqualTo("[]"));

        for (Served old : List.copyOf(serving)) {
            add(true);
            serving.remove(old);
            old.requests().writeLock().lock();
            old.pod().stop();
            awaitSpread();
        }
        long retried = Long.parseLong(call("retry"));
        awaitTransfers();
        open = false;
        customers.forEach(CompletableFuture::join);

        System.out.printf(
                "%d kills: %d debits, %d failed transfers, %d credits parked before the update, %d in the bulk"
                        + " retry. Repeated attempts: %s%n",
                kills, done.size(), failed.size(), parkedBefore, retried,
                repeated.stream()
                        .collect(Collectors.groupingBy(result -> result.replaceFirst("(Exception).*", "$1"),
                                Collectors.counting())));
        EVENTUALLY.untilAsserted(() -> IntStream.range(0, ACCOUNTS)
                .forEach(account -> assertThat(call("statement " + account)).as("Account %d", account)
                        .isEqualTo(told(account).toString())));
        assertThat(call("parked")).isEqualTo("0");
        assertThat(failed).isNotEmpty().allMatch(Transfer::debitThrows);
        assertThat(parkedBefore).as("Credits that threw were parked too").isGreaterThan(refusedBefore);
        assertThat(retried).isPositive().isGreaterThanOrEqualTo(refusedBefore);
        assertThat(repeated).as("The kills met open requests").isNotEmpty();
    }

    private void add(boolean fixed) throws IOException {
        BankPod pod = new BankPod("bank-" + started.size(), fixed, folder, Postgres.source(Postgres.port()), schema);
        started.add(pod);
        assertThat(pod.call("panics")).as("The start; see %s", pod.log).isEqualTo("[]");
        serving.add(new Served(pod, new ReentrantReadWriteLock()));
    }

    private void awaitSpread() {
        EVENTUALLY.until(() -> serving.stream().allMatch(each -> each.pod().call("settled").equals("true")));
    }

    private void awaitTransfers() {
        int enough = requests.get() + TRANSFERS_BETWEEN_EVENTS;
        EVENTUALLY.until(() -> requests.get() >= enough || customers.stream().anyMatch(CompletableFuture::isDone));
        customers.forEach(customer -> customer.getNow(null));
    }

    private String call(String command) {
        return serving.getFirst().pod().call(command);
    }

    private void pay(Random random) {
        while (open) {
            Transfer transfer = new Transfer(requests.incrementAndGet(), random.nextInt(ACCOUNTS),
                    random.nextInt(ACCOUNTS), 1 + random.nextInt(1000));
            if (!attempt(transfer, random)) {
                EVENTUALLY.until(() -> attempt(transfer, random));
            }
            LockSupport.parkNanos(random.nextLong(MAX_PAUSE_NANOS));
        }
    }

    /** Returns whether the bank has told what became of the transfer. */
    private boolean attempt(Transfer transfer, Random random) {
        int before = phase.get();
        List<Served> pods = List.copyOf(serving);
        Served served = pods.get(random.nextInt(pods.size()));
        Lock request = served.requests().readLock();
        if (!request.tryLock()) {
            return false;
        }
        String result;
        try {
            result = served.pod()
                    .call("transfer %s %s %s %s".formatted(transfer.request(), transfer.from(), transfer.to(),
                            transfer.cents()));
        } finally {
            request.unlock();
        }
        if (result.equals(Long.toString(transfer.request()))) {
            return done.add(transfer);
        }
        if (result.startsWith(BankMain.NO_EFFECT + HandlerFailedException.class.getName())) {
            return failed.add(transfer);
        }
        assertThat(result).containsAnyOf(BankPod.ENDED, DomainLostException.class.getName());
        assertThat(before % 2 == 1 || phase.get() != before).as("A kill explains %s", result).isTrue();
        repeated.add(result);
        return false;
    }

    private long count(Predicate<Transfer> which) {
        return done.stream().filter(which).count();
    }

    /** What an account holds if each transfer that was confirmed has happened once, and no other. */
    private Account.Statement told(int account) {
        List<Transfer> debits = done.stream().filter(transfer -> transfer.from() == account).toList();
        List<Transfer> credits = done.stream().filter(transfer -> transfer.to() == account).toList();
        return new Account.Statement(
                credits.stream().mapToLong(Transfer::cents).sum() - debits.stream().mapToLong(Transfer::cents).sum(),
                debits.stream().map(Transfer::request).sorted().toList(),
                credits.stream().map(Transfer::request).sorted().toList());
    }
}
