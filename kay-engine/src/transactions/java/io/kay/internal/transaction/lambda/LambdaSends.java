package io.kay.internal.transaction.lambda;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KayException;
import io.kay.KeyAddress;
import io.kay.KeyTakenException;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.internal.door.Input;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeyedRecipient;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.timer.StagedTimers;
import io.kay.internal.timer.TimerSetter;
import io.kay.internal.transaction.Invocation;
import io.kay.internal.transaction.Outcome;
import io.kay.internal.transaction.Recipient;
import io.kay.internal.transaction.UsedRequestIds;
import io.kay.internal.turn.Bytes;

/**
 * What one attempt of a lambda sends, spawns and sets by {@code ActorSystem} and {@code Actors}. Messages and timers are
 * written down as letters, which the coordinator installs with its decision. A spawn is a call, as it needs an id at once.
 * So is a question. The lambda's thread only.
 */
final class LambdaSends implements OpenWork {

    private static final int MAX_BYTES = 16 << 20;

    final List<byte[]> letters = new ArrayList<>();

    private final LambdaAttempt attempt;
    private final LambdaTransactions system;
    private final Registry registry;
    private final LambdaAttempt.Series series;

    private final List<Held> held = new ArrayList<>();
    private int counted;
    private long bytes;

    /** One send that waits for the commit. */
    private record Held(Recipient recipient, boolean withBirth) {}

    /** The suffix is empty unless a key names the recipient. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Address(long to, byte[] suffix) {

        Recipient named() {
            return Recipient.of(to, suffix);
        }
    }

    LambdaSends(LambdaAttempt attempt, LambdaTransactions system, LambdaAttempt.Series series) {
        this.attempt = attempt;
        this.system = system;
        this.registry = system.domain.routing.registry();
        this.series = series;
    }

    @Override
    public void send(Object to, Message<?> message) {
        requireJoins("A send");
        KeyedRecipient key = keyOf(to);
        Address recipient = recipient(to);
        Input birth = to instanceof KeyedSpawning ? admit(Envelope.SPAWN, recipient.to, key, to) : null;
        Input input =
                admit(Envelope.MESSAGE, recipient.to, birth == null || key == null ? key : key.afterBirth(), message);
        List<byte[]> written = new ArrayList<>(2);
        for (Input each : birth == null ? List.of(input) : List.of(birth, input)) {
            EncodedMessage encoded = ((EncodedMessage) each.message()).before(recipient.suffix);
            pinned(each.to()).forEach(address -> written.add(encoded.letter(each.kind(), address)));
        }
        EncodedMessage sent = (EncodedMessage) input.message();
        if (UsedRequestIds.isIn(sent)) {
            attempt.requestIds().note(recipient.to, recipient.suffix, sent, message);
        }
        letters.addAll(written);
        held.add(new Held(recipient.named(), birth != null));
    }

    private Input admit(byte kind, long to, @Nullable KeyedRecipient key, Object message) {
        EncodedMessage encoded = encode(message, Bytes.NONE);
        system.ingress.awaitRoom(to, encoded);
        return new Input(kind, key == null ? to : key.to(), encoded.type(), encoded, key, false);
    }

    /** "Here" would mean another domain to the coordinator. */
    private List<Long> pinned(long to) {
        return Id.domain(to) != Id.HERE ? List.of(to)
                : (registry.livesAtGuests(to) ? List.of(registry.domain()) : registry.fronts().here()).stream()
                        .map(domain -> Id.bits(domain, Id.type(to), Id.slot(to), Id.version(to)))
                        .toList();
    }

    private EncodedMessage encode(Object message, byte[] suffix) {
        series.check.accept(message);
        return EncodedMessage.keyed(system.blocks, registry.messages().of(message), message, suffix);
    }

    @Override
    public <A> Id<A> spawn(Spawning<A> birth) {
        try {
            return call(birth);
        } catch (RefusedException _) {
            return Id.none(); // messages to it are dead letters, as after any refused birth
        }
    }

    @Override
    public <A> CompletableFuture<Id<A>> spawn(Object birth, byte kind) {
        try {
            return CompletableFuture.completedFuture(call(birth));
        } catch (KeyTakenException taken) {
            return kind == Envelope.FIND_OR_SPAWN ? CompletableFuture.completedFuture(new Id<>(taken.owner().bits()))
                    : CompletableFuture.failedFuture(taken);
        } catch (RefusedException refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
    }

    private <A> Id<A> call(Object birth) {
        requireJoins("A spawn");
        return new Id<>(((Id<?>) Objects.requireNonNull(attempt.invoke(birth, null))).bits());
    }

    /** A call that breaks a rule of transactions throws at once, as its future might be ignored. */
    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the question declares its answer, which is null only for Void
    public <R> CompletableFuture<R> ask(Object to, Question<?, R> question, Duration timeout) {
        requireNoneHeld("ask", recipient(to).named(), false);
        try {
            return CompletableFuture.completedFuture((R) attempt.invoke(to, question));
        } catch (KayException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    @Override
    public boolean finds(KeyAddress<?> key) {
        if (registry.possibleRecipient(key) == null) {
            return false;
        }
        requireNoneHeld("find", recipient(key).named(), true);
        return true;
    }

    /** A birth without a key has no earlier messages. */
    void requireNoneHeld(Invocation call) {
        if (call.birth() == null || call.suffix().length > 0) {
            requireNoneHeld("A call", Recipient.of(call.to(), call.suffix()), false);
        }
    }

    private void requireNoneHeld(String what, Recipient asked, boolean onlyBirths) {
        for (Held each : held) {
            if ((each.withBirth || !onlyBirths) && each.recipient.mayBe(asked)) {
                throw Recipient.overtaken(what, String.valueOf(registry.typeAnywhere(Id.bits(0, asked.type(), 0, 0))));
            }
        }
    }

    @Override
    public IllegalStateException refusal(String method) {
        return new IllegalStateException(method + " cannot be part of a transaction, so it would be repeated with that,"
                + " and never be undone. Use calls or a query, or do it before or after the transaction");
    }

    @Override
    public TimerSetter timers() {
        requireJoins("A timer");
        return new StagedTimers(system.timers, this::encode, () -> letters);
    }

    @Override
    public int domainOfTimers(long to) {
        return Id.domain(attempt.coordinatorNear(to));
    }

    private void requireJoins(String what) {
        String obstacle = obstacle();
        if (attempt.isReadOnly()) {
            throw new IllegalStateException(
                    what + " may change an instance, but " + attempt.whyReadOnly(Outcome.ONLY_READS));
        }
        if (obstacle != null) {
            throw new IllegalStateException(what + " cannot be part of the transaction, as " + obstacle);
        }
    }

    /** Why nothing can join, with the way out; null if it can. */
    private @Nullable String obstacle() {
        attempt.requireNoSetback();
        while (counted < letters.size()) {
            bytes += letters.get(counted++).length;
        }
        return bytes > MAX_BYTES ? "that has sent more than " + (MAX_BYTES >> 20) + " MiB. Split it" : null;
    }

    private Address recipient(Object to) {
        KeyedRecipient key = keyOf(to);
        return key == null ? new Address(((Id<?>) to).bits(), Bytes.NONE) : new Address(key.to(), key.suffix());
    }

    private @Nullable KeyedRecipient keyOf(Object to) {
        return to instanceof Id ? null
                : to instanceof KeyAddress<?> address ? registry.recipient(address) : spawnedBy(to).keyOf(to);
    }

    private RegisteredType<?> spawnedBy(Object birth) {
        return registry.spawned(registry.messages().of(birth));
    }
}
