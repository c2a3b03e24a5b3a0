package io.kay.turn.transaction;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.AskTimeoutException;
import io.kay.Id;
import io.kay.KayException;
import io.kay.KeyAddress;
import io.kay.Spawning;
import io.kay.door.Ingress;
import io.kay.inbox.BlockShelf;
import io.kay.lifecycle.LifeCycle;
import io.kay.plain.Caller;
import io.kay.plain.Creation;
import io.kay.plain.OpenTransaction;
import io.kay.reply.Results;
import io.kay.reply.Throttled;
import io.kay.route.Mailbox;
import io.kay.route.Registry;
import io.kay.timer.Timers;
import io.kay.turn.Suspended;
import io.kay.turn.transaction.LambdaProtocol.Request;
import io.kay.turn.transaction.LambdaProtocol.Response;

/**
 * Runs lambdas as transactions. The partition of the first callee coordinates, so one that stays within a domain needs no
 * votes. Unlike a handler, a lambda has a thread that can wait, and runs again only after a setback. Any thread.
 */
public final class LambdaTransactions {

    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Setback UNHEARD = Setback.busy("its coordinator");

    private final DomainTransactions domain;
    private final Registry registry;
    private final Function<Mailbox, PartitionTransactions> partitions;
    private final Results results;
    private final Timers timers;
    private final Ingress ingress;
    private final Set<CompletableFuture<?>> waiting = ConcurrentHashMap.newKeySet();
    private final BlockShelf blocks;
    private final AtomicInteger births = new AtomicInteger();

    public LambdaTransactions(DomainTransactions domain, Function<Mailbox, PartitionTransactions> partitions,
            Results results, Timers timers, Ingress ingress) {
        this.domain = domain;
        this.registry = domain.routing.registry();
        this.partitions = partitions;
        this.blocks = BlockShelf.none(domain.routing.blocks());
        this.results = results;
        this.timers = timers;
        this.ingress = ingress;
        domain.calls.serve(LambdaProtocol.SERVICE,
                bytes -> serve(Request.of(bytes, domain.router.codec)).thenApply(Response::bytes));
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
                    _ -> turnAway.accept("has stopped"));
        }
        return response;
    }

    /** Runs a lambda until an attempt has an outcome. */
    public <R extends @Nullable Object> R run(Supplier<R> calls, boolean readOnly, Consumer<Object> check) {
        domain.requireSupported();
        Retries retries = new Retries(domain.options.timeout(), ingress.time().nanoTime());
        for (long age = LambdaProtocol.NO_AGE;;) {
            domain.lifeCycle.requireBefore(LifeCycle.Phase.STOPPING);
            ingress.durability().requireWritable();
            Run run = new Run(retries, age, readOnly, check);
            R result;
            try {
                result = OpenTransaction.within(run, calls);
            } catch (Throwable thrown) { // rethrown, once it is certain that what the lambda has seen was true
                if (run.end(false)) {
                    throw thrown;
                }
                age = run.prepareNext();
                continue;
            }
            if (run.end(!readOnly)) {
                return result;
            }
            age = run.prepareNext();
        }
    }

    /** Waits so that the test kit can run the system meanwhile, whose code is no part of the transaction. */
    @SuppressWarnings("UndefinedEquals") // a future equals only itself
    private <T> Optional<T> await(CompletableFuture<T> answer, Duration timeout) {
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

    /** One attempt. The lambda's thread only. */
    private final class Run extends Caller implements GeneratedKeys.Creator {

        private final Retries retries;
        private final long age;
        private final boolean readOnly;
        private final Consumer<Object> check;
        private @Nullable Attempt attempt;
        private @Nullable Setback setback;

        Run(Retries retries, long age, boolean readOnly, Consumer<Object> check) {
            this.retries = retries;
            this.age = age;
            this.readOnly = readOnly;
            this.check = check;
        }

        @Override
        public @Nullable Object invoke(Object to, @Nullable Object question) {
            if (setback != null) {
                throw Suspended.SIGNAL;
            }
            if (to instanceof Creation creation) {
                return domain.keys.create(creation, this);
            }
            if (!(to instanceof Id || to instanceof KeyAddress)) {
                check.accept(to);
            }
            if (question != null) {
                check.accept(question);
            }
            Invocation call = Invocation.of(registry, blocks, to instanceof Spawning ? birthplace() : registry.domain(),
                    to, question);
            Outcome outcome = send(attempt == null ? new Attempt(call.to(), 0, 0, age, readOnly) : attempt, call, false)
                    .outcome();
            if (outcome == null) {
                throw Suspended.SIGNAL;
            }
            if (outcome.kind() == Outcome.Kind.UNAVAILABLE) {
                throw new Throttled.Unavailable(outcome.text()).forAsker();
            }
            if (outcome.kind() == Outcome.Kind.THROTTLED) {
                throw new Throttled(outcome.text()).forAsker();
            }
            return outcome.get(registry, blocks, call);
        }

        @Override
        public @Nullable Object call(Object to, @Nullable Object question) {
            return invoke(to, question);
        }

        @Override
        public UUID draw(Creation creation) {
            UUID bits;
            while ((bits = domain.keys.draw(creation, Runnable::run)) == null) {
                KeyNumbers numbers = domain.keys.numbers(creation);
                long now = ingress.time().nanoTime();
                if (retries.nanosLeft(now) <= 0) {
                    retries.note(numbers.setback(creation.type().name()));
                    requireTime();
                }
                domain.lifeCycle.requireBefore(LifeCycle.Phase.STOPPING);
                if (!await(numbers.refill(Runnable::run), Duration.ofNanos(retries.nanosLeft(now))).orElse(true)) {
                    var _ = await(new CompletableFuture<>(), PAUSE);
                }
            }
            return bits;
        }

        private void requireTime() {
            RuntimeException failure = retries.failure(ingress.time().nanoTime());
            if (failure != null) {
                throw failure instanceof Throttled late ? late.forAsker() : failure;
            }
        }

        private int birthplace() {
            if (attempt != null) {
                return Id.domain(attempt.root());
            }
            List<Integer> all = registry.homes().all();
            return all.isEmpty() || all.contains(registry.domain()) ? registry.domain()
                    : all.get(Math.floorMod(births.getAndIncrement(), all.size()));
        }

        /** Returns whether the attempt has come to its end without a setback. */
        boolean end(boolean keeps) {
            return setback == null && (attempt == null || send(attempt, null, keeps).setback() == null);
        }

        private Response send(Attempt known, @Nullable Invocation call, boolean keeps) {
            long nanosLeft = retries.nanosLeft(ingress.time().nanoTime());
            Request request = new Request(known, nanosLeft, retries.patienceNanos(), call, keeps);
            Duration timeout = keeps ? domain.options.timeout()
                    : domain.options.timeout().dividedBy(10).plusNanos(Math.max(0, nanosLeft));
            int home = Id.domain(known.root());
            attempt = known;
            setback = UNHEARD; // stays if the wait throws, which the lambda may catch
            Optional<Response> heard = await(home == registry.domain() ? serve(request)
                    : domain.calls
                            .callBriefly(home, LambdaProtocol.SERVICE, request.bytes(domain.router.codec), timeout)
                            .thenApply(Response::of),
                    timeout);
            if (heard.isEmpty() && keeps) {
                throw KayException.inDoubt(
                        new AskTimeoutException("Domain " + home + " has not confirmed the commit of a transaction."
                                + " It may take effect or not, but only as a whole; repeat it only with request ids"));
            }
            Response response = heard.orElseGet(() -> new Response(known, null,
                    Setback.busy("domain " + home + ", which does not answer, or runs an older kay")));
            attempt = response.attempt();
            setback = response.setback();
            return response;
        }

        /** Returns the age for the next attempt, or throws if there is none. */
        long prepareNext() {
            Setback last = Objects.requireNonNull(setback);
            retries.note(last);
            requireTime();
            if (retries.needsPause(ingress.time())) {
                var _ = await(new CompletableFuture<>(), PAUSE);
            }
            return Objects.requireNonNull(attempt).age();
        }
    }
}
