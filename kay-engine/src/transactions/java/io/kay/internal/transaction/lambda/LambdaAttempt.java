package io.kay.internal.transaction.lambda;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.AskTimeoutException;
import io.kay.Id;
import io.kay.KayException;
import io.kay.KeyAddress;
import io.kay.Message;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.internal.dispatch.plain.Creation;
import io.kay.internal.dispatch.plain.LambdaRequest;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.guard.PlaceWarnings;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.reply.Throttled;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.transaction.Attempt;
import io.kay.internal.transaction.CallSource;
import io.kay.internal.transaction.DomainTransactions;
import io.kay.internal.transaction.Invocation;
import io.kay.internal.transaction.KeySource;
import io.kay.internal.transaction.Outcome;
import io.kay.internal.transaction.Retries;
import io.kay.internal.transaction.Setback;
import io.kay.internal.transaction.UsedRequestIds;
import io.kay.internal.transaction.key.KeyNumbers;
import io.kay.internal.transaction.lambda.LambdaProtocol.Request;
import io.kay.internal.transaction.lambda.LambdaProtocol.Response;
import io.kay.internal.turn.Suspended;

/** One attempt of a lambda, as its thread sees it. That thread only. */
public final class LambdaAttempt extends OpenTransaction implements KeySource.Creator, TransactionReads.Source {

    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Setback UNHEARD = Setback.busy("its coordinator");

    private final LambdaTransactions system;
    private final DomainTransactions domain;
    private final Registry registry;
    private final TimeSource time;
    private final Series series;
    private final Retries retries;
    private final List<Refused> refused = new ArrayList<>(0);
    private @Nullable Attempt attempt;
    private @Nullable Setback setback;
    private @Nullable Listener listener;
    private @Nullable Throwable nestedFailure;
    private End end = End.ROLLED_BACK;
    private boolean rollbackOnly;
    private @Nullable TransactionReads reads;
    private @Nullable LambdaSends sends;
    private @Nullable UsedRequestIds requestIds;

    /** The address of the partition that coordinates the attempt, once that is chosen. */
    private @Nullable Long coordinator;

    /** What the attempts of one lambda share. */
    static final class Series {

        final Options options;
        final Consumer<Object> check;
        final Retries retries;
        long age = LambdaProtocol.NO_AGE;
        /** The {@linkplain Attempt#start start} of the domain that has given it that age. */
        long startOfAge;

        /** Whether the next attempt that comes to its end is repeated all the same, for a test. */
        boolean forcesRepetition;

        /** How many coordinators could not send the letters, as they run another version. */
        int otherBuilds;

        Series(Options options, Consumer<Object> check, Retries retries) {
            this.options = options;
            this.check = check;
            this.retries = retries;
        }
    }

    /** A request that this attempt has refused. A rollback undoes its receipt too. */
    record Refused(Receipts receipt, RefusedException refusal) {}

    LambdaAttempt(LambdaTransactions system, Series series) {
        this.system = system;
        this.domain = system.domain;
        this.registry = domain.routing.registry();
        this.time = system.ingress.time();
        this.series = series;
        this.retries = series.retries;
    }

    public boolean belongsTo(LambdaTransactions transactions) {
        return system.equals(transactions);
    }

    @Override
    public boolean isReadOnly() {
        return series.options.readOnly();
    }

    /** Completes the word "but" where a change is refused. */
    String whyReadOnly(String ifAskedFor) {
        return Objects.requireNonNullElse(series.options.whyReadOnly(), ifAskedFor);
    }

    @Override
    public boolean isRollbackOnly() {
        return rollbackOnly;
    }

    @Override
    public boolean hasSetback() {
        return setback != null;
    }

    @Override
    public @Nullable Listener listener() {
        return listener;
    }

    @Override
    public void listen(Listener only) {
        listener = only;
    }

    @Override
    public TransactionReads reads() {
        if (reads == null) {
            reads = new TransactionReads(registry, () -> attempt, this::exchange,
                    isReadOnly() && system.ingress.gate().usesLease());
        }
        return reads;
    }

    @Override
    public Instant now() {
        return time.now();
    }

    @Override
    public PlaceWarnings warnings() {
        return system.warnings();
    }

    // Sends

    public OpenWork work() {
        return sends();
    }

    private LambdaSends sends() {
        if (sends == null) {
            sends = new LambdaSends(this, system, series);
        }
        return sends;
    }

    @Override
    public boolean cancelTimer(Object ofTimer, String name) {
        boolean own = registry.equals(ofTimer) || registry.fronts().contains(registry.domain());
        if (own) {
            sends().timers().timer(name).cancel();
        }
        return own;
    }

    @Override
    public void send(Object to, Message<?> message) {
        sends().send(to, message);
    }

    private List<byte[]> letters() {
        return sends == null ? List.of() : sends.letters;
    }

    /** Whether something waits for the commit that goes to the actor type with a number. */
    public boolean hasSentTo(int type) {
        return letters().stream().anyMatch(letter -> Id.type(recipientOf(letter)) == type);
    }

    private static long recipientOf(byte[] letter) {
        return Envelope.recipient(EncodedMessage.open(letter), 0);
    }

    /** The address of the coordinator. The first recipient of any kind chooses it. */
    long coordinatorNear(long to) {
        RegisteredType<?> type = Objects.requireNonNullElse(registry.typeAnywhere(to), registry.types().getFirst());
        int home = registry.homes().all().contains(Id.domain(to)) ? Id.domain(to) : birthplace();
        return coordinatorAt(Id.bits(home, type.number(), Id.slot(to) == Id.ALL_SLOTS ? 0 : Id.slot(to), 0));
    }

    /** After a coordinator of another version, the domains are tried in turn, beginning with those of this machine. */
    private long coordinatorAt(long wanted) {
        if (coordinator == null && series.otherBuilds > 0) {
            List<Integer> domains =
                    Stream.concat(registry.fronts().here().stream(), registry.homes().all().stream()).toList();
            coordinator = Id.bits(domains.get((series.otherBuilds - 1) % domains.size()), Id.type(wanted), 0, 0);
        } else if (coordinator == null) {
            coordinator = wanted;
        }
        return coordinator;
    }

    // Lambdas

    /** Runs the outermost lambda, and throws unless the attempt may commit. */
    <R extends @Nullable Object> R runOutermost(Supplier<R> calls) {
        R result = calls.get();
        if (listener != null && !rollbackOnly && setback == null) {
            listener.beforeCommit();
        }
        if (rollbackOnly) {
            throw new IllegalStateException("The transaction is rolled back, as a nested one has thrown or asked for"
                    + " that. Let its exception pass, or catch it inside the nested transaction", nestedFailure);
        }
        if (series.options.timeout() != null) {
            requireTime();
        }
        return result;
    }

    <R extends @Nullable Object> R runNested(Supplier<R> calls) {
        try {
            return calls.get();
        } catch (Throwable thrown) { // any of them: half of the nested lambda must not be committed
            rollbackOnly = true;
            nestedFailure = thrown;
            throw thrown;
        }
    }

    // Requests

    UsedRequestIds requestIds() {
        if (requestIds == null) {
            requestIds = new UsedRequestIds();
        }
        return requestIds;
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the request declares the type of the answer
    public <R extends @Nullable Object> R once(LambdaRequest request, Supplier<R> calls) {
        system.requireReceipts(request);
        if (isReadOnly()) {
            throw new IllegalStateException(request + " has a request id, but "
                    + whyReadOnly("its transaction only reads; remove one of the two"));
        }
        Receipts receipt = new Receipts(request);
        long[] known = receipt.read(this);
        if (known.length > 0) {
            requestIds().note(request.operation(), request.id());
            return (R) receipt.outcome(known, system.classOfApplication(), system.domain.routing.refusals());
        }
        R answer;
        try {
            answer = calls.get();
        } catch (Throwable thrown) { // any of them: the caller may catch it, and commit
            if (thrown instanceof RefusedException refusal) {
                refused.add(new Refused(receipt, refusal));
            }
            keepOrRollBack(() -> receipt.keepThrown(this, thrown));
            throw thrown;
        }
        keepOrRollBack(() -> receipt.keepAnswer(this, answer));
        requestIds().note(request.operation(), request.id());
        return answer;
    }

    private void keepOrRollBack(Runnable keeping) {
        var _ = runNested(() -> {
            keeping.run();
            return true;
        });
    }

    /** The requests whose refusal has ended the outermost lambda. */
    List<Refused> refusedBy(Throwable thrown) {
        return refused.stream().filter(each -> each.refusal.equals(thrown)).toList();
    }

    // Calls

    void requireNoSetback() {
        if (setback != null) {
            throw Suspended.SIGNAL;
        }
    }

    @Override
    public @Nullable Object invoke(Object to, @Nullable Object question) {
        requireNoSetback();
        domain.lifeCycle.requireBefore(LifeCycle.Phase.STOPPED); // a system that has stopped has no memory for the call
        if (question == null && isReadOnly()) {
            throw new IllegalStateException("A spawn makes an instance, but " + whyReadOnly(Outcome.ONLY_READS));
        }
        if (to instanceof Creation creation) {
            Object key = system.keys.create(creation, this);
            if (creation.request() != null) {
                requestIds().note("the creation of a " + creation.type().name(), creation.request());
            }
            return key;
        }
        Object recipient = to instanceof Invocation.Drawn drawn ? drawn.birth() : to;
        if (!(to instanceof Id || to instanceof KeyAddress)) {
            series.check.accept(recipient);
        }
        if (question != null) {
            series.check.accept(question);
        }
        Invocation call =
                Invocation.of(registry, system.blocks, to instanceof Spawning ? birthplace() : registry.domain(),
                        to, question);
        if (sends != null) {
            sends.requireNoneHeld(call);
        }
        Outcome outcome = exchange(call);
        EncodedMessage asked = call.question();
        if (question != null && asked != null && UsedRequestIds.isIn(asked) && outcome.kind() == Outcome.Kind.ANSWER) {
            requestIds().note(call.to(), call.suffix(), asked, question);
        }
        if (outcome.kind() == Outcome.Kind.ILLEGAL && outcome.text().endsWith(Outcome.ONLY_READS)) {
            throw new IllegalStateException(
                    outcome.text().replace(Outcome.ONLY_READS, whyReadOnly(Outcome.ONLY_READS)));
        }
        if (outcome.kind() == Outcome.Kind.UNAVAILABLE) {
            throw new Throttled.Unavailable(outcome.text()).forAsker();
        }
        if (outcome.kind() == Outcome.Kind.THROTTLED) {
            throw new Throttled(outcome.text()).forAsker();
        }
        return outcome.get(system.domain.routing, system.blocks, call);
    }

    private Outcome exchange(Invocation call) {
        Outcome outcome =
                setback != null ? null : request(attempt == null ? beginAt(call.to()) : attempt, call, false).outcome();
        if (outcome == null) {
            throw Suspended.SIGNAL;
        }
        return outcome;
    }

    private Attempt beginAt(long wanted) {
        return new Attempt(coordinatorAt(wanted), series.startOfAge, 0, series.age, isReadOnly());
    }

    @Override
    public @Nullable Object call(Object to, @Nullable Object question) {
        return invoke(to, question);
    }

    @Override
    public UUID draw(Creation creation) {
        UUID bits;
        while ((bits = system.keys.draw(creation, Runnable::run)) == null) {
            KeyNumbers numbers = system.keys.numbers(creation);
            long now = time.nanoTime();
            if (retries.nanosLeft(now, time) <= 0) {
                retries.note(numbers.setback(creation.type().name()));
                requireTime();
            }
            domain.lifeCycle.requireBefore(LifeCycle.Phase.STOPPING);
            Duration left = Duration.ofNanos(retries.nanosLeft(now, time));
            if (!system.await(numbers.refill(Runnable::run), left).orElse(true)) {
                var _ = system.await(new CompletableFuture<>(), PAUSE);
            }
        }
        return bits;
    }

    private void requireTime() {
        RuntimeException failure = retries.failure(time.nanoTime(), time);
        Duration timeout = series.options.timeout();
        if (failure instanceof Throttled && timeout != null) {
            failure = new Throttled.Unavailable("The transaction did not end within its timeout of " + timeout
                    + ", and nothing was changed. Try again");
        }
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
                : all.get(Math.floorMod(system.births.getAndIncrement(), all.size()));
    }

    // The end

    /** Returns whether the attempt has come to its end without a setback. Otherwise another follows, or this throws. */
    boolean end(boolean returned) {
        try {
            if (series.forcesRepetition && setback == null) {
                series.forcesRepetition = false;
                abort(Setback.WOUNDED);
            }
            if (setback == null) {
                decide(returned && !isReadOnly());
            }
            if (setback != null) {
                end = End.ROLLED_BACK;
                prepareNext();
            }
            end = setback != null ? End.REPEATED : returned ? End.COMMITTED : End.ROLLED_BACK;
            return setback == null;
        } finally {
            if (listener != null) {
                listener.ended(end);
            }
        }
    }

    private void decide(boolean keeps) {
        if (attempt == null && keeps && !letters().isEmpty()) {
            attempt = beginAt(coordinatorNear(recipientOf(letters().getFirst())));
        }
        if (attempt != null) {
            end = keeps ? End.UNKNOWN : end;
            if (LambdaProtocol.OTHER_BUILD.equals(request(attempt, null, keeps).setback())) {
                end = End.ROLLED_BACK;
                abort(series.otherBuilds++ == 0 ? Setback.WOUNDED : LambdaProtocol.OTHER_BUILD);
            }
        }
    }

    /** Undoes the attempt, so that another one follows. */
    void abort(Setback reason) {
        if (attempt != null) {
            var _ = request(attempt, null, false);
        }
        setback = reason;
    }

    private Response request(Attempt known, @Nullable Invocation call, boolean keeps) {
        long nanosLeft = retries.nanosLeft(time.nanoTime(), time);
        Request request = new Request(known, nanosLeft, retries.patienceNanos(), call, keeps,
                keeps ? letters() : List.of(), CallSource.ofLambda(domain.routing.tracing(), time),
                series.options.givesWayLate());
        Duration timeout = keeps ? domain.options.timeout()
                : domain.options.timeout().dividedBy(10).plusNanos(Math.max(0, nanosLeft));
        int home = Id.domain(known.root());
        attempt = known;
        setback = UNHEARD; // stays if the wait throws, which the lambda may catch
        Optional<Response> heard = await(system.deliver(request, timeout), timeout);
        if (heard.isEmpty() && keeps) {
            throw KayException.inDoubt(
                    new AskTimeoutException("Domain " + home + " has not confirmed the commit of a transaction."
                            + " It may take effect or not, but only as a whole; repeat it only with request ids"));
        }
        Response response = heard.orElseGet(() -> new Response(known, null,
                Setback.busy("domain " + home + ", which does not answer")));
        attempt = response.attempt();
        setback = response.setback();
        return response;
    }

    private Optional<Response> await(CompletableFuture<Response> answer, Duration timeout) {
        boolean last;
        Optional<Response> heard;
        do {
            last = answer.isDone() || domain.lifeCycle.isStopped();
            heard = system.await(answer, timeout);
        } while (heard.isEmpty() && !last && !time.timesOut());
        return heard;
    }

    /** Throws if no further attempt may follow, as for lack of time. */
    private void prepareNext() {
        Setback last = Objects.requireNonNull(setback);
        retries.note(last);
        requireTime();
        if (retries.needsPause(time)) {
            var _ = system.await(new CompletableFuture<>(), PAUSE);
        }
        if (last.equals(Setback.TOO_OLD)) {
            series.age = LambdaProtocol.NO_AGE;
        } else if (attempt != null && attempt.age() != series.age) {
            series.age = attempt.age();
            series.startOfAge = attempt.start();
        }
        system.requireRunning();
        if (listener != null) {
            listener.beforeRepetition();
        }
    }
}
