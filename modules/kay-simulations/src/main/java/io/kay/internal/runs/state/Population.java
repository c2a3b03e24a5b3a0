package io.kay.internal.runs.state;

import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Actors;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.dispatch.plain.PlainType;
import io.kay.runs.Birth;
import io.kay.runs.RowBirth;

/** Describes the instances that a run begins with. Immutable. */
public final class Population<A> {

    /** Instead of a count: only reading the rows tells it. */
    static final int UNKNOWN = -1;

    private final Class<A> type;
    private final int count;
    private final Source<A, ?> source;

    /** @param key null if the type has none, or if the index is the key */
    record Source<A, R>(Callable<? extends Stream<R>> rows, @Nullable Function<? super R, ?> key,
            RowBirth<A, ? super R> birth) {}

    private Population(Actors<A> actors, int count, Source<A, ?> source) {
        this.type = actors.type();
        this.count = count;
        this.source = source;
        var _ = PlainType.of(type); // refuses a type whose methods cannot be called
        requireKeys(actors.name(), ActorTypeDefinitions.of(type).key(), source.key() != null);
    }

    /** So many instances. If the type has a key, that is the index. */
    public static <A> Population<A> of(Actors<A> actors, int count, Birth<A> birth) {
        return counted(actors, count, null, birth);
    }

    /** So many instances, whose keys follow from their indexes. */
    public static <A> Population<A> of(Actors<A> actors, int count, IntFunction<?> key, Birth<A> birth) {
        return counted(actors, count, key::apply, birth);
    }

    /** One instance for each row. Each attempt opens the stream anew, and closes it. */
    public static <A, R> Population<A> of(Actors<A> actors, Callable<? extends Stream<R>> rows,
            RowBirth<A, ? super R> birth) {
        return new Population<>(actors, UNKNOWN, new Source<A, R>(rows, null, birth));
    }

    /** The same for instances whose keys follow from their rows. */
    public static <A, R> Population<A> of(Actors<A> actors, Callable<? extends Stream<R>> rows,
            Function<? super R, ?> key, RowBirth<A, ? super R> birth) {
        return new Population<>(actors, UNKNOWN, new Source<A, R>(rows, Objects.requireNonNull(key), birth));
    }

    private static <A> Population<A> counted(Actors<A> actors, int count, @Nullable Function<Integer, ?> key,
            Birth<A> birth) {
        if (count < 0) {
            throw new IllegalArgumentException(
                    "The population of " + actors.name() + " has the size " + count + "; use 0 or more");
        }
        return new Population<>(actors, count,
                new Source<A, Integer>(() -> IntStream.range(0, count).boxed(), key, birth::give));
    }

    private static void requireKeys(String type, @Nullable KeyDefinition declared, boolean given) {
        if (declared == null && given) {
            throw new IllegalArgumentException(
                    type + " has no key; leave the function for keys out of populate, or annotate a field with @Key");
        } else if (declared != null && !given && declared.type() != Integer.class && declared.type() != Long.class) {
            throw new IllegalArgumentException("The key " + type + "." + declared.name() + " is a "
                    + declared.type().getSimpleName()
                    + ", so it cannot be the index; give populate a function for keys");
        }
    }

    public Class<A> type() {
        return type;
    }

    int count() {
        return count;
    }

    Source<A, ?> source() {
        return source;
    }
}
