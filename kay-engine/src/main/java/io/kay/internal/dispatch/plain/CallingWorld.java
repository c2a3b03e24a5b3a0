package io.kay.internal.dispatch.plain;

import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.Reply;
import io.kay.World;
import io.kay.plain.AnswersLater;

/** Gives a world the calls of plain classes, by its methods that take records. */
public abstract class CallingWorld extends CallMaker implements World {

    private final CallChecks checks;
    private @Nullable CallingWorld callee;
    /** Set while a method with {@link AnswersLater} runs. */
    @Nullable LateCall<?> lateCall;

    protected CallingWorld(CallChecks checks) {
        this.checks = checks;
    }

    /** Tells the world of a worker that a callee runs with a world of its own, or with null that it has ended. */
    public final void standIn(@Nullable CallingWorld ofCallee) {
        callee = ofCallee;
    }

    /** The world of the callee that this world's worker runs; null if it runs none. */
    public final @Nullable CallingWorld callee() {
        return callee;
    }

    public final CallChecks checks() {
        return checks;
    }

    @Override
    public <A> void send(Class<A> type, Object to, Consumer<? super A> call) {
        sendRecorded(type, to, PlainType.of(type).record(to, call));
    }

    /** Sends the message or birth of the call that a lambda has made. */
    protected final <A> void sendRecorded(Class<A> type, Object to, Object call) {
        PlainType<A> plain = PlainType.of(type);
        Object recorded = checks.checkedInHandler(call);
        if (recorded instanceof KeyedSpawning<?> only) {
            sendBirth(only);
            return;
        }
        Message<A> message = plain.message(recorded);
        KeyedSpawning<A> birth = plain.firstUse(to);
        if (birth != null) {
            send(birth, message);
        } else if (to instanceof Id<?> id) {
            send(new Id<A>(id.bits()), message);
        } else {
            send(plain.address(to), message);
        }
    }

    @Override
    public final <A, R> Reply<R> ask(Class<A> type, Object to, Function<? super A, R> call) {
        PlainType<A> plain = PlainType.of(type);
        Question<A, R> question = checks.checkedInHandler(plain.question(call));
        KeyedSpawning<A> birth = plain.firstUse(to);
        return birth != null ? ask(birth, question)
                : to instanceof Id<?> id ? ask(new Id<A>(id.bits()), question) : ask(plain.address(to), question);
    }

    @Override
    public <A> Id<A> create(Class<A> type, Consumer<? super A> call) {
        return spawn(checks.checkedInHandler(PlainType.of(type).spawning(call)));
    }

    /** Spawns an instance without a key by the call that a lambda has made. */
    protected final <A> Id<A> spawnRecorded(Class<A> type, Object call) {
        return spawn(checks.checkedInHandler(PlainType.of(type).asSpawning(call)));
    }

    /** The error of a call to null. */
    protected static RuntimeException noRecipient(Class<?> type) {
        return PlainType.of(type).missing();
    }

    @Override
    public final <A, K> K create(Class<A> type, Class<K> keyClass, Consumer<? super A> call) {
        Creation creation = PlainType.of(type).creation(keyClass, null, call);
        var _ = checks.checkedInHandler(creation.call());
        return create(creation);
    }

    @Override
    public final <A> Message<A> message(Class<A> type, Consumer<? super A> call) {
        PlainType<A> plain = PlainType.of(type);
        return checks.checkedInHandler(plain.message(plain.record(null, call)));
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the method returns the blank as its own result, which is then ignored
    public final <R> R answerLater(Consumer<Answer<R>> keeper) {
        LateCall<R> running = (LateCall<R>) lateCall;
        if (running == null) {
            throw new IllegalStateException("The running handler cannot answer later; annotate its public method with"
                    + " @AnswersLater, and use answerLater only while that runs");
        }
        keeper.accept(running.take());
        return running.blank();
    }

    /** Sends a birth whose outcome nobody waits for. */
    public void sendBirth(KeyedSpawning<?> birth) {
        var _ = trySpawn(birth);
    }

    @Override
    public final <A> A of(Class<A> type, Object to) {
        PlainType<A> plain = PlainType.of(type);
        return plain.referenceIn(this, plain.present(to));
    }

    @Override
    public final <A> A existing(Class<A> type, Object to) {
        return of(type, to instanceof Id ? to : PlainType.of(type).address(to));
    }
}
