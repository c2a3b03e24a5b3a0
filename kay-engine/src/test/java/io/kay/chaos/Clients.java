package io.kay.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.KayException;
import io.kay.KeyAddress;
import io.kay.KeyTakenException;
import io.kay.NamedTimer;
import io.kay.NoSuchInstanceException;
import io.kay.Panic;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.Timer;
import io.kay.engine.Engine;
import io.kay.reactive.ReactiveActorSystem;

/** Makes calls that lead to each {@link Output} of a simulated system, and remembers what it learns. One thread. */
final class Clients {

    static final int WALLETS = 4;
    /** The delay of timers that are cancelled. */
    static final Duration LATE = Duration.ofHours(1);

    final List<Fact> facts = new ArrayList<>();
    /** Each output, in the order of time. */
    final List<Output> learnt = new ArrayList<>();
    final Set<String> violations = new LinkedHashSet<>();

    private final RandomGenerator random;
    private final List<Id<Wallet>> wallets = new ArrayList<>();
    private final List<Promise> promises = new ArrayList<>();
    private final List<Long> requests = new ArrayList<>();
    private final List<Id<Voucher>> untouchedVouchers = new ArrayList<>();
    /** Orders whose panic was told, whose resumption was tried, and whose resumption was confirmed. */
    private final Set<Long> panicked = new HashSet<>();
    private final Set<Long> resuming = new HashSet<>();
    private final Set<Long> resumed = new HashSet<>();
    private final List<SetTimer> timers = new ArrayList<>();
    private final List<CompletableFuture<Boolean>> futures = new ArrayList<>();
    private long orders;

    private record SetTimer(Engine system, Timer timer, long order) {}

    /** What is not about wallets, and must be true at the end. */
    private record Promise(Output output, Object subject, Predicate<Engine> holds) {}

    Clients(RandomGenerator random) {
        this.random = random;
    }

    void learn(Fact fact) {
        facts.add(fact);
        learnt.add(fact.output());
    }

    private void promise(Output output, Object subject, Predicate<Engine> holds) {
        promises.add(new Promise(output, subject, holds));
        learnt.add(output);
    }

    boolean hasWallets() {
        return wallets.size() == WALLETS;
    }

    void openWallet(Engine system) {
        int number = wallets.size();
        then(system.findOrSpawn(new Wallet.Open(number)), id -> {
            if (wallets.size() == number) {
                wallets.add(id);
            }
        });
    }

    private Id<Wallet> anyWallet() {
        return wallets.get(random.nextInt(WALLETS));
    }

    /** Makes calls that may lead to an output. Waits only in those that have no future. */
    void provoke(Output output, Engine system, Page page) {
        long order = ++orders;
        Id<Wallet> wallet = anyWallet();
        Id<Wallet> all = system.all(Wallet.class);
        Wallet.Pay pay = new Wallet.Pay(order);
        Consumer<Long> seen = digest -> learn(Fact.seen(output, digest));
        switch (output) {
            case SEND -> call(output, order, () -> system.send(wallet, pay));
            case BROADCAST -> call(output, order, () -> system.send(all, new Wallet.Stamp(order)));
            case SEND_ALL, TOGETHER -> sendMany(output, system);
            case SET_TIMER -> call(output, order,
                    () -> system.sendAfter(Duration.ofMillis(random.nextInt(2_000)), wallet, pay));
            case CANCEL_TIMER -> {
                Timer timer = random.nextBoolean() ? system.sendAfter(LATE, wallet, pay)
                        : system.timer("order " + order).sendAfter(LATE, wallet, pay);
                timers.add(new SetTimer(system, timer, order));
                cancelTimer(system);
            }
            case SPAWN -> issued(output, order, system.spawn(new Voucher.Issue(order)));
            case TRY_SPAWN -> then(system.trySpawn(new Voucher.Issue(order)), id -> issued(output, order, id));
            case DEAD_INSTANCE -> redeem(system);
            case FIND_OR_SPAWN, FIND, TAKEN_KEY -> book(order, system);
            case ANSWER, REFUSAL, OFFLOAD -> transfer(system, wallet);
            case ANSWER_BY_HANDLE -> answer(output, order, system.ask(wallet, new Wallet.Remit(order)));
            case ANSWER_TO_REQUEST -> {
                requests.add(order);
                request(system, order);
                request(system, requests.get(random.nextInt(requests.size())));
            }
            case PANIC -> answer(Output.ANSWER, order, system.ask(wallet, new Wallet.Risk(order)));
            case RESUME -> resume(system);
            case ANSWER_TO_PAGE -> page.ask(wallet, new Wallet.Transfer(order));
            case READ, MESSAGE_TO_PAGE, COLLECT, ASK_NEXT, ASK_EACH -> {
                transfer(system, wallet); // so that there is something uncommitted to see
                read(output, system, wallet, seen);
            }
        }
    }

    private void read(Output output, Engine system, Id<Wallet> wallet, Consumer<Long> seen) {
        Id<Wallet> all = system.all(Wallet.class);
        Wallet.Look look = new Wallet.Look();
        switch (output) {
            case MESSAGE_TO_PAGE -> then(system.ask(wallet, new Wallet.Show()),
                    digest -> learn(Fact.seen(Output.ANSWER, digest)));
            case COLLECT -> then(system.collect(all, look, Collectors.toList()), digests -> digests.forEach(seen));
            case ASK_NEXT -> then(system.askNext(all, look, AnswerPage.START, WALLETS),
                    some -> some.answers().forEach(seen));
            case ASK_EACH -> new ReactiveActorSystem(system).askEach(all, look).subscribe(seen, this::failed);
            default -> then(system.ask(wallet, look), seen);
        }
    }

    private <T> void then(CompletableFuture<T> future, Consumer<T> success) {
        then(future, success, _ -> {
        });
    }

    private <T> void then(CompletableFuture<T> future, Consumer<T> success, Consumer<KayException> failure) {
        futures.add(future.handle((result, thrown) -> {
            if (thrown == null) {
                success.accept(result);
            } else {
                failed(thrown).ifPresent(failure);
            }
            return true;
        }));
    }

    private Optional<KayException> failed(Throwable thrown) {
        if ((thrown instanceof CompletionException ? thrown.getCause() : thrown) instanceof KayException known) {
            return Optional.of(known);
        }
        violations.add("FAILURE: " + thrown);
        return Optional.empty();
    }

    // Wallets

    private void call(Output output, long order, Runnable call) {
        try {
            call.run();
            learn(Fact.done(output, order));
        } catch (KayException e) {
            rejected(output, order, e);
        }
    }

    private void rejected(Output output, long order, KayException failure) {
        if (!failure.mayTakeEffect()) {
            facts.add(Fact.notDone(output, order));
        }
    }

    private void sendMany(Output output, Engine system) {
        List<Long> many = Stream.generate(() -> ++orders).limit(random.nextInt(8) == 0 ? 100 : 3).toList();
        if (output == Output.SEND_ALL) {
            system.sendAll(many, _ -> anyWallet(), Wallet.Pay::new);
        } else {
            system.together(() -> many.forEach(order -> system.send(anyWallet(), new Wallet.Pay(order))));
        }
        many.forEach(order -> learn(Fact.done(output, order)));
    }

    /** The oldest, if there are several, so that a commit has it. */
    private void cancelTimer(Engine system) {
        timers.removeIf(set -> !set.system().equals(system) && !(set.timer() instanceof NamedTimer));
        SetTimer set = timers.size() == 1 && random.nextBoolean() ? null : timers.removeFirst();
        if (set != null) {
            (set.system().equals(system) ? set.timer() : system.timer("order " + set.order())).cancel();
            learn(Fact.notDone(Output.CANCEL_TIMER, set.order()));
        }
    }

    private void transfer(Engine system, Id<Wallet> wallet) {
        long order = ++orders;
        answer(Output.ANSWER, order, system.ask(wallet, new Wallet.Transfer(order)));
    }

    private CompletableFuture<Long> request(Engine system, long order) {
        CompletableFuture<Long> future = system.ask(Wallet.at(order % WALLETS), new Wallet.Request(order));
        answer(Output.ANSWER_TO_REQUEST, order, future);
        return future;
    }

    private void answer(Output output, long order, CompletableFuture<Long> future) {
        then(future, digest -> learn(Fact.answered(output, order, digest)), failure -> {
            if (failure instanceof RefusedException) {
                learn(Fact.notDone(Output.REFUSAL, order));
            } else if (failure instanceof PanickedException own && orderOf(own.panic()) == order) {
                panicked.add(order);
                learn(Fact.notDone(Output.PANIC, order));
            } else if (output != Output.ANSWER_TO_REQUEST) {
                rejected(output, order, failure);
            }
        });
    }

    // Births and deaths

    private void issued(Output output, long order, Id<Voucher> voucher) {
        untouchedVouchers.add(voucher);
        promise(output, voucher, system -> orderOf(system, voucher).map(found -> found == order)
                .orElse(!untouchedVouchers.contains(voucher)));
    }

    private static Optional<Long> orderOf(Engine system, Id<Voucher> voucher) {
        return system.actors(Voucher.class).inspect(voucher).join().map(found -> (Long) found.state().get("order"));
    }

    private void redeem(Engine system) {
        if (untouchedVouchers.isEmpty()) {
            return;
        }
        Id<Voucher> voucher = untouchedVouchers.removeFirst();
        Predicate<Engine> isDead = later -> orderOf(later, voucher).isEmpty();
        for (int i = 0; i < 2; i++) {
            then(system.ask(voucher, new Voucher.Redeem()), _ -> promise(Output.ANSWER, voucher, isDead), failure -> {
                if (failure instanceof NoSuchInstanceException) {
                    promise(Output.DEAD_INSTANCE, voucher, isDead);
                }
            });
        }
    }

    private void book(long number, Engine system) {
        KeyAddress<Seat> key = new KeyAddress<>(Seat.class, number);
        BiConsumer<Output, Id<?>> owns = (output, id) -> promise(output, id,
                later -> later.find(key).join().filter(found -> found.bits() == id.bits()).isPresent());
        then(system.findOrSpawn(new Seat.Book(number)), id -> owns.accept(Output.FIND_OR_SPAWN, id));
        then(system.trySpawn(new Seat.Book(number)), id -> owns.accept(Output.TRY_SPAWN, id), failure -> {
            if (failure instanceof KeyTakenException taken) {
                owns.accept(Output.TAKEN_KEY, taken.owner());
            }
        });
        then(system.find(key), found -> found.ifPresent(id -> owns.accept(Output.FIND, id)));
    }

    // Panics

    private long orderOf(Panic panic) {
        if (panic.message() instanceof Wallet.Risk risk) {
            return risk.order();
        }
        violations.add("FAILURE: " + panic + ": " + panic.cause());
        return 0;
    }

    void resume(Engine system) {
        for (Panic panic : system.panics()) {
            long order = orderOf(panic);
            resuming.add(order);
            then(system.resume(open -> open.number() == panic.number(), ResumeAction.SKIP_MESSAGE), count -> {
                if (count > 0) {
                    resumed.add(order);
                    learn(Fact.notDone(Output.RESUME, order));
                }
            });
        }
    }

    /** After a start. Returns the number of open panics. */
    int checkPanics(Engine system) {
        List<Long> open = system.panics().stream().map(this::orderOf).toList();
        panicked.stream()
                .filter(order -> !resuming.contains(order) && !open.contains(order))
                .forEach(order -> violations.add(Output.PANIC + ": that of order " + order + " is gone"));
        open.stream()
                .filter(resumed::contains)
                .forEach(order -> violations.add(Output.RESUME + ": the panic of order " + order + " is back"));
        return open.size();
    }

    // The end

    /** Each request must get its outcome now, whatever became of its first asker. */
    void repeatRequests(Engine system) {
        for (long order : requests) {
            then(request(system, order), _ -> {
            }, failure -> {
                if (!(failure instanceof RefusedException)) {
                    violations.add("UNANSWERED: request " + order + ": " + failure);
                }
            });
        }
    }

    void checkPromises(Engine system) {
        promises.stream()
                .filter(promise -> !promise.holds().test(system))
                .forEach(promise -> violations.add(promise.output() + ": " + promise.subject()));
        if (!futures.stream().allMatch(future -> future.getNow(false))) {
            violations.add("UNANSWERED: a future was never completed");
        }
    }
}
