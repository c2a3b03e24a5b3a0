package io.kay.internal.dispatch.plain;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Question;
import io.kay.Spawning;

/** Makes the calls of one transaction: the world of a handler, or the transaction of a lambda. */
public abstract class CallMaker {

    protected CallMaker() {}

    /**
     * Returns the answer to a question, or without one the id of the instance that is born.
     *
     * @param to an id, a key's address, a birth, or a {@link Creation}, for which the key is returned
     */
    public abstract @Nullable Object invoke(Object to, @Nullable Object question);

    public final <A, R> R call(Id<A> to, Question<? super A, R> question) {
        return typed(invoke(to, Objects.requireNonNull(question, "question")));
    }

    public final <A, R> R call(KeyAddress<A> to, Question<? super A, R> question) {
        return typed(invoke(to, Objects.requireNonNull(question, "question")));
    }

    public final <A, R> R call(KeyedSpawning<A> to, Question<? super A, R> question) {
        return typed(invoke(to, Objects.requireNonNull(question, "question")));
    }

    public final <A> Id<A> call(KeyedSpawning<A> birth) {
        return typed(invoke(birth, null));
    }

    public final <A> Id<A> call(Spawning<A> birth) {
        return typed(invoke(birth, null));
    }

    /** Returns the key of the new instance. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // the creation was made for this class of keys
    final <K> K create(Creation creation) {
        return typed(invoke(creation, null));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals", "NullAway"}) // only the answer Void is null
    private static <R> R typed(@Nullable Object answer) {
        return (R) answer;
    }

    /** Makes the call that a reference has turned into a message. */
    final @Nullable Object invokePlain(PlainType<?> type, Object to, Object message) {
        if (message instanceof KeyedSpawning) {
            return invoke(message, null);
        }
        Object birth = type.firstUse(to);
        return invoke(birth != null ? birth : to instanceof Id ? to : type.address(to), type.message(message));
    }
}
