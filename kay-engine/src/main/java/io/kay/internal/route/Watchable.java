package io.kay.internal.route;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Question;

/** An actor system that can repeat a question at no cost to its store, for as long as the answer stays the same. */
public interface Watchable {

    /** Prepares a question, and asks nothing. Null if the system only wraps another one, which cannot do this. */
    <A, R> @Nullable WatchedQuestion<R> watched(Id<A> to, Question<? super A, R> question);

    /** The same for whichever instance has a key. */
    <A, R> @Nullable WatchedQuestion<R> watched(KeyAddress<A> to, Question<? super A, R> question);
}
