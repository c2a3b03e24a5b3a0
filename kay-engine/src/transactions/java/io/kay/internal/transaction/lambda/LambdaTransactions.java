package io.kay.internal.transaction.lambda;

import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.dispatch.plain.CallMaker;
import io.kay.internal.dispatch.plain.LambdaRequest;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.dispatch.plain.OpenTransaction.Options;
import io.kay.internal.door.Ingress;
import io.kay.internal.guard.PlaceWarnings;
import io.kay.internal.inbox.BlockShelf;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.reply.Results;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.timer.Timers;
import io.kay.internal.transaction.DomainTransactions;
import io.kay.internal.transaction.Receipt;
import io.kay.internal.transaction.Retries;
import io.kay.internal.transaction.Setback;
import io.kay.internal.transaction.key.GeneratedKeys;
import io.kay.internal.transaction.lambda.LambdaAttempt.Refused;
import io.kay.internal.transaction.lambda.LambdaAttempt.Series;
import io.kay.internal.transaction.lambda.LambdaProtocol.Request;
import io.kay.internal.transaction.lambda.LambdaProtocol.Response;
import io.kay.internal.turn.Bytes;

/**
 * Runs lambdas as transactions. The partition of the first callee coordinates, so one that stays within a domain needs no
 * votes. Unlike a handler, a lambda has a thread that can wait, and runs again only after a setback. Any thread.
 */
public final class LambdaTransactions {

    final DomainTransactions domain;
    private final Registry registry;
    private final Function<Mailbox, LambdaRoots> partitions;
    final GeneratedKeys keys;
    private final Results results;
    final Timers timers;
    final Ingress ingress;
    private final Set<CompletableFuture<?>> waiting = ConcurrentHashMap.newKeySet();
    final BlockShelf blocks;
    final AtomicInteger births = new AtomicInteger();

    /** Volatile: any thread may make it first. */
    private volatile @Nullable LetterCodec letterCodec;

    public LambdaTransactions(DomainTransactions domain, GeneratedKeys keys, Function<Mailbox, LambdaRoots> partitions,
            Results results, Timers timers, Ingress ingress) {
        this.domain = domain;
        this.keys = keys;
        this.registry = domain.routing.registry();
        this.partitions = partitions;
        this.blocks = BlockShelf.none(domain.routing.blocks());
        this.results = results;
        this.timers = timers;
        this.ingress = ingress;
        domain.calls.serve(LambdaProtocol.SERVICE,
                bytes -> serve(Request.of(bytes, domain.router.codec)).thenApply(Response::bytes));
        domain.calls.serve(LambdaProtocol.SENDING_SERVICE,
                bytes -> Bytes.parse(bytes, this::serveSending).thenApply(Response::bytes));
    }

    private LetterCodec letterCodec() {
        LetterCodec known = letterCodec;
        if (known == null) {
            known = new LetterCodec(registry, domain.calls);
            letterCodec = known;
        }
        return known;
    }

    /** Brings a request to its coordinator. */
    CompletableFuture<Response> deliver(Request request, Duration timeout) {
        int home = Id.domain(request.attempt().root());
        if (home == registry.domain()) {
            return serve(request);
        }
        byte[] bytes = request.bytes(domain.router.codec);
        if (request.letters().isEmpty()) {
            return domain.calls.callBriefly(home, LambdaProtocol.SERVICE, bytes, timeout).thenApply(Response::of);
        }
        byte[] withLetters = Bytes.of(out -> {
            Bytes.write(out, bytes);
            letterCodec().write(request.letters(), out);
        });
        return domain.calls.callBriefly(home, LambdaProtocol.SENDING_SERVICE, withLetters, timeout)
                .thenApply(Response::of)
                .exceptionallyCompose(failure -> failure.getCause() instanceof DomainCallException known
                        && known.reason() == DomainCallException.Reason.UNSUPPORTED ? otherBuild(request)
                                : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Response> serveSending(DataInputStream in) throws IOException {
        Request request = Request.of(Bytes.read(in), domain.router.codec);
        List<byte[]> letters = letterCodec().read(in);
        return letters == null ? otherBuild(request) : serve(request.with(letters));
    }

    private static CompletableFuture<Response> otherBuild(Request request) {
        return CompletableFuture.completedFuture(new Response(request.attempt(), null, LambdaProtocol.OTHER_BUILD));
    }

    private CompletableFuture<Response> serve(Request request) {
        Mailbox mailbox = registry.mailboxOf(request.attempt().root());
        CompletableFuture<Response> response = new CompletableFuture<>();
        Consumer<String> turnAway = why -> response.complete(
                new Response(request.attempt(), null, Setback.busy("domain " + registry.domain() + ", which " + why)));
        if (mailbox == null) {
            turnAway.accept("runs another version of the application");
        } else if (domain.lifeCycle.isStopped() || (request.begins() && !domain.lifeCycle.accepting())) {
            turnAway.accept("is stopping");
        } else {
            mailbox.execute(() -> partitions.apply(mailbox).serve(request, response),
                    _ -> turnAway.accept("has stopped"), request.attempt().readOnly());
        }
        return response;
    }

    public PlaceWarnings warnings() {
        return domain.warnings;
    }

    /** Runs a lambda until an attempt has an outcome, or as a part of the transaction that is open. */
    public <R extends @Nullable Object> R run(Supplier<R> calls, Options options, boolean forcesRepetition,
            Consumer<Object> check) {
        if (OpenTransaction.current() instanceof LambdaAttempt outer) {
            if (!outer.belongsTo(this)) {
                throw new IllegalStateException(
                        "The transactions of two systems cannot be nested; run one after the other");
            }
            return outer.runNested(calls);
        }
        domain.requireSupported();
        ingress.awaitPeersOfBatch();
        Series series = series(options, check);
        series.forcesRepetition = forcesRepetition;
        requireRunning();
        while (true) {
            LambdaAttempt attempt = new LambdaAttempt(this, series);
            R result;
            try {
                result = OpenTransaction.within(attempt, () -> attempt.runOutermost(calls));
            } catch (Throwable thrown) { // rethrown, once it is certain that what the lambda has seen was true
                if (attempt.end(false) && keepRefusals(attempt.refusedBy(thrown), check)) {
                    throw thrown;
                }
                continue;
            }
            if (attempt.end(true)) {
                return result;
            }
        }
    }

    /** Throws if no attempt may begin. */
    void requireRunning() {
        domain.lifeCycle.requireBefore(LifeCycle.Phase.STOPPING);
        ingress.durability().requireWritable();
    }

    /** {@link Retries} leaves a tenth of the time to an asker, but a lambda may use all of a timeout of its own. */
    private Series series(Options options, Consumer<Object> check) {
        Duration own = options.timeout() == null ? null : options.timeout().dividedBy(9).multipliedBy(10);
        long now = ingress.time().nanoTime();
        return own != null && own.compareTo(domain.options.timeout()) < 0
                ? new Series(options, check, new Retries(own, now))
                : new Series(new Options(options.readOnly(), null, options.whyReadOnly(), options.givesWayLate()),
                        check, new Retries(domain.options.timeout(), now));
    }

    /**
     * Stores refusals by a transaction of their own, before anybody hears of them. Returns false if a repetition of one
     * of the requests has come in between. Its outcome counts then, and the next attempt finds it.
     */
    private boolean keepRefusals(List<Refused> requests, Consumer<Object> check) {
        return requests.isEmpty() || run(() -> {
            CallMaker transaction = Objects.requireNonNull(OpenTransaction.current());
            for (Refused request : requests) {
                if (request.receipt().read(transaction).length > 0) {
                    return false;
                }
                request.receipt().keepThrown(transaction, request.refusal());
            }
            return true;
        }, new Options(false, null), false, check);
    }

    void requireReceipts(LambdaRequest request) {
        if (registry.types().stream().noneMatch(type -> type.type() == Receipt.class)) {
            throw new IllegalStateException("The transaction " + request + " has a request id, but this system keeps"
                    + " none. Set kay.transactions.request-ids=true (builder: transactionRequestIds)");
        }
    }

    /** A class whose loader sees the application, also where kay has another loader. */
    Class<?> classOfApplication() {
        return registry.types()
                .stream()
                .<Class<?>>map(RegisteredType::type)
                .filter(type -> !Objects.equals(type.getClassLoader(), Receipt.class.getClassLoader()))
                .findFirst()
                .orElse(Receipt.class);
    }

    /** Waits so that the test kit can run the system meanwhile, whose code is no part of the transaction. */
    @SuppressWarnings("UndefinedEquals") // a future equals only itself
    <T> Optional<T> await(CompletableFuture<T> answer, Duration timeout) {
        CompletableFuture<Optional<T>> result = results.of("a transaction", List.of());
        Future<?> timer = timers.cancellable(timeout, () -> result.complete(Optional.empty()));
        var _ = answer.whenComplete((value, _) -> result.complete(Optional.ofNullable(value)));
        waiting.add(result);
        try {
            return domain.lifeCycle.isStopped() ? result.getNow(Optional.empty())
                    : OpenTransaction.within(null, result::join);
        } finally {
            waiting.remove(result);
            timer.cancel(false);
        }
    }

    /** The system has stopped, and with it the clock that would end each wait. */
    public void abandonAll(Throwable reason, List<Runnable> abandonments) {
        waiting.forEach(result -> abandonments.add(() -> result.completeExceptionally(reason)));
    }
}
