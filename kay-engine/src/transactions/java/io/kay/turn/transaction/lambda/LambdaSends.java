package io.kay.turn.transaction.lambda;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyTakenException;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.door.Capability;
import io.kay.door.Input;
import io.kay.door.Policy;
import io.kay.failure.HandlerFailedException;
import io.kay.message.Envelope;
import io.kay.plain.OpenTransaction;
import io.kay.plain.OutsideCalls;
import io.kay.route.EncodedMessage;
import io.kay.route.KeyedRecipient;
import io.kay.route.RegisteredType;
import io.kay.route.Registry;
import io.kay.timer.StagedTimers;
import io.kay.timer.TimerSetter;
import io.kay.turn.Bytes;
import io.kay.turn.Suspended;
import io.kay.turn.transaction.Progress;
import io.kay.turn.transaction.Setback;
import io.kay.turn.transaction.UsedRequestIds;

/**
 * What one attempt of a lambda sends, spawns and sets by {@code ActorSystem} and {@code Actors}. Messages and timers are
 * written down as letters, which the coordinator installs with its decision. A spawn is a call, as it needs an id at once.
 *
 * <p>Programs of earlier releases may ask within the lambda for what they have sent. Such a message leaves early, with a
 * warning. A birth cannot leave its transaction. So before anything else leaves, an attempt that has spawned begins again,
 * and the next one spawns at once. The lambda's thread only.
 */
final class LambdaSends implements OpenWork {

    private static final int MAX_BYTES = 16 << 20;

    final List<byte[]> letters = new ArrayList<>();

    private final LambdaAttempt attempt;
    private final LambdaTransactions system;
    private final Registry registry;
    private final LambdaAttempt.Series series;

    private final List<Held> held = new ArrayList<>();

    /** Whether a spawn or a find has taken a lock, for which a question from outside would wait. */
    private boolean locks;
    private int counted;
    private long bytes;

    /** One send, as letters and as it would leave early. */
    private record Held(Recipient recipient, List<byte[]> letters, @Nullable Input birth, Input message) {}

    /** The suffix is empty unless a key names the recipient. */
    @SuppressWarnings("ArrayRecordComponent") // compared by mayBe
    private record Recipient(long to, byte[] suffix) {

        int type() {
            return Id.type(to);
        }

        boolean mayBe(Recipient other) {
            boolean comparable = Id.slot(to) != Id.ALL_SLOTS && Id.slot(other.to) != Id.ALL_SLOTS
                    && (suffix.length == 0) == (other.suffix.length == 0);
            return type() == other.type() && (!comparable || (to == other.to && Arrays.equals(suffix, other.suffix)));
        }
    }

    LambdaSends(LambdaAttempt attempt, LambdaTransactions system, LambdaAttempt.Series series) {
        this.attempt = attempt;
        this.system = system;
        this.registry = system.domain.routing.registry();
        this.series = series;
    }

    @Override
    public boolean send(Object to, Message<?> message) {
        if (!joins("A send", obstacle())) {
            return false;
        }
        held.add(write(to, message));
        return true;
    }

    /** See {@link OpenTransaction#send}. */
    void sendOrRefuse(Object to, Message<?> message) {
        String obstacle = obstacle();
        if (obstacle != null) {
            throw new IllegalStateException("Actors.send cannot be part of the transaction, as " + obstacle);
        }
        OutsideCalls.note(message);
        var _ = write(to, message);
    }

    private Held write(Object to, Message<?> message) {
        KeyedRecipient key = keyOf(to);
        Recipient recipient = recipient(to);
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
        return new Held(recipient, written, birth, input);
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
    public <A> @Nullable Id<A> spawn(Spawning<A> birth) {
        try {
            return call(birth);
        } catch (RefusedException _) {
            return Id.none(); // messages to it are dead letters, as after any refused birth
        }
    }

    @Override
    public <A> @Nullable CompletableFuture<Id<A>> spawn(Object birth, byte kind) {
        try {
            Id<A> born = call(birth);
            return born == null ? null : CompletableFuture.completedFuture(born);
        } catch (KeyTakenException taken) {
            return kind == Envelope.FIND_OR_SPAWN ? CompletableFuture.completedFuture(new Id<>(taken.owner().bits()))
                    : CompletableFuture.failedFuture(taken);
        } catch (RefusedException refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
    }

    private <A> @Nullable Id<A> call(Object birth) {
        if (!joins("A spawn", series.whySpawnsLeave == null ? obstacle() : series.whySpawnsLeave)) {
            return null;
        }
        locks = true;
        try {
            return new Id<>(((Id<?>) Objects.requireNonNull(attempt.invoke(birth, null))).bits());
        } catch (IllegalStateException | HandlerFailedException _) {
            letSpawnsLeave(spawnedBy(birth).name() + " has failed as a callee. Give it the failure policy undo, and let"
                    + " its birth use neither ask nor offload");
            throw Suspended.SIGNAL;
        }
    }

    /** The transaction may make no further call. */
    void callsAreUsedUp() {
        letSpawnsLeave("that makes at most " + Progress.MAX_CALLS + " calls and spawns. Split the transaction");
    }

    @Override
    public <R> @Nullable CompletableFuture<R> ask(Object to, Question<?, R> question, Duration timeout) {
        staysOutside("ask", to);
        return null;
    }

    @Override
    public boolean finds(KeyAddress<?> key) {
        if (registry.possibleRecipient(key) == null) {
            return false;
        }
        Recipient recipient = recipient(key);
        if (series.whySpawnsLeave != null
                || held.stream().anyMatch(each -> each.birth != null && each.recipient.mayBe(recipient))) {
            staysOutside("find", key);
            return false;
        }
        locks = true;
        return true;
    }

    @Override
    public void staysOutside(String method, @Nullable Object to) {
        letSpawnsLeave("that also uses " + method + ". Call a method of of(key) instead");
        if (to != null) {
            sendEarly(recipient(to), method);
        }
        system.warnings()
                .warn(method, () -> method + " is no part of the open transaction. It is repeated with that, never"
                        + " undone, sees none of its changes, and may wait for its locks. "
                        + (to == null ? "Do" : "Call a method of of(key), or do") + " it outside the transaction");
    }

    private void sendEarly(Recipient asked, String method) {
        for (Iterator<Held> all = held.iterator(); all.hasNext();) {
            Held next = all.next();
            if (next.recipient.mayBe(asked)) {
                warn("A send before this line",
                        "that goes on to use " + method + " on the recipient. Call a method of of(key) instead");
                all.remove();
                letters.removeAll(next.letters);
                counted = Math.min(counted, letters.size());
                if (next.birth == null) {
                    var _ = system.ingress.submit(Policy.USER, next.message);
                } else {
                    system.ingress.submit(Policy.USER, next.birth, next.message);
                }
            }
        }
    }

    /** Precedes all that leaves early, so that beginning again never repeats any of it. */
    private void letSpawnsLeave(String reason) {
        attempt.requireNoSetback();
        series.whySpawnsLeave = Objects.requireNonNullElse(series.whySpawnsLeave, reason);
        if (locks) {
            attempt.abort(Setback.WOUNDED);
            throw Suspended.SIGNAL;
        }
    }

    @Override
    public @Nullable TimerSetter timers() {
        return joins("A timer", obstacle()) ? new StagedTimers(system.timers, this::encode, () -> letters) : null;
    }

    @Override
    public int domainOfTimers(long to) {
        return Id.domain(attempt.coordinatorNear(to));
    }

    private boolean joins(String what, @Nullable String obstacle) {
        if (obstacle != null) {
            letSpawnsLeave(obstacle);
            warn(what, obstacle);
        }
        return obstacle == null;
    }

    private void warn(String what, String reason) {
        system.warnings()
                .warn(what, () -> what + " takes effect in each attempt, and is never undone. It is no part of the open"
                        + " transaction, as " + reason);
    }

    /** Why nothing can join, with the way out; null if it can. */
    private @Nullable String obstacle() {
        attempt.requireNoSetback();
        while (counted < letters.size()) {
            bytes += letters.get(counted++).length;
        }
        if (attempt.isReadOnly()) {
            return "that only reads. Use one that may change";
        } else if (system.ingress.durability().obstacleTo(Capability.UNDO).isPresent()) {
            return "the journal has no transactions. Use commits";
        }
        return bytes > MAX_BYTES ? "that has sent more than " + (MAX_BYTES >> 20) + " MiB. Split it" : null;
    }

    private Recipient recipient(Object to) {
        KeyedRecipient key = keyOf(to);
        return key == null ? new Recipient(((Id<?>) to).bits(), Bytes.NONE) : new Recipient(key.to(), key.suffix());
    }

    private @Nullable KeyedRecipient keyOf(Object to) {
        return to instanceof Id ? null
                : to instanceof KeyAddress<?> address ? registry.recipient(address) : spawnedBy(to).keyOf(to);
    }

    private RegisteredType<?> spawnedBy(Object birth) {
        return registry.spawned(registry.messages().of(birth));
    }
}
