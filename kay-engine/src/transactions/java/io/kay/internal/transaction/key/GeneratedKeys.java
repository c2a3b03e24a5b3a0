package io.kay.internal.transaction.key;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.kay.KeyAddress;
import io.kay.KeyTakenException;
import io.kay.KeyedSpawning;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.internal.dispatch.plain.Creation;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.Registry;
import io.kay.internal.transaction.Invocation;
import io.kay.internal.transaction.KeyEntry;
import io.kay.internal.transaction.KeySource;
import io.kay.internal.transaction.Outcome;
import io.kay.internal.transaction.Setback;
import io.kay.internal.turn.request.FormerContent;
import io.kay.internal.turn.request.RequestHash;

/**
 * Creates instances with generated keys, by the calls of a transaction. So a request's receipt exists exactly if its
 * instance was born. There is one for each domain or front. Any thread.
 */
public final class GeneratedKeys implements KeySource {

    /** Asks a counter from outside any transaction. */
    public interface Counters {
        CompletableFuture<long[]> ask(KeyEntry.Open counter, KeyEntry.Reserve reserve);
    }

    private final Registry registry;
    private final TimeSource time;
    private final long start;
    private final Counters counters;
    private final Map<String, KeyNumbers> numbers = new ConcurrentHashMap<>();
    /** Only makes each value differ, and orders nothing. */
    private final AtomicLong simulated = new AtomicLong();

    /** The number {@code start} differs for each start of a simulated system. */
    public GeneratedKeys(Registry registry, TimeSource time, long start, Counters counters) {
        this.registry = registry;
        this.time = time;
        this.start = start;
        this.counters = counters;
    }

    @Override
    public Object create(Creation creation, Creator creator) {
        String request = creation.request();
        return Creation.key(creation.keyClass(),
                request == null ? spawn(creation, creator) : spawnOnce(creation, request, creator));
    }

    private UUID spawnOnce(Creation creation, String request, Creator creator) {
        UUID digest = KeyEntry.digestOf(creation.type().name(), request);
        MessageType type = registry.messages().of(creation.call());
        MessageCodec<?> codec = type.codec();
        long content = RequestHash.byValue(codec, creation.call());
        KeyEntry.Keep first = receipt(digest, creator);
        if (first == null) {
            UUID key = spawn(creation, creator);
            var _ = creator.call(new KeyEntry.Open(digest), new KeyEntry.Keep(key.getMostSignificantBits(),
                    key.getLeastSignificantBits(), codec.nameHash(), codec.schema().hashCode(), content));
            return key;
        }
        boolean differs = first.schema() == codec.schema().hashCode() ? first.content() != content
                : FormerContent.differs(registry.formerCalls(), (int) first.schema(), first.content(), type,
                        creation.call());
        if (differs || !codec.hasNameHash((int) first.name())) {
            throw new RequestConflictException("The request id was used before to create a " + creation.type().name()
                    + " with other content. To retry that request, send it unchanged");
        }
        return new UUID(first.high(), first.low());
    }

    /** The call locks the key of the receipt even if there is none, so only one of two equal requests can write it. */
    private static KeyEntry.@Nullable Keep receipt(UUID digest, Creator creator) {
        try {
            long[] kept = (long[]) Objects
                    .requireNonNull(creator.call(new KeyAddress<>(KeyEntry.class, digest), new KeyEntry.Read()));
            return new KeyEntry.Keep(kept[0], kept[1], kept[2], kept[3], kept[4]);
        } catch (NoSuchInstanceException _) {
            return null;
        }
    }

    /** The limit on the calls of a transaction bounds the tries. */
    private UUID spawn(Creation creation, Creator creator) {
        UUID key;
        do {
            key = creator.draw(creation);
        } while (!trySpawn(creation, key, creator));
        return key;
    }

    private boolean trySpawn(Creation creation, UUID key, Creator creator) {
        Object birth = creation.birth(Creation.key(creation.keyClass(), key));
        Object call = !creation.isNumbered() ? birth
                : new Invocation.Drawn(birth, numbers(creation).isOfFirstBlock(key.getLeastSignificantBits()));
        try {
            if (creator.call(call, null) instanceof Outcome.Spent(long limit)) {
                numbers(creation).skipThrough(limit);
                return false;
            }
        } catch (KeyTakenException _) {
            note(creation, key, true);
            return false;
        } catch (RefusedException refusal) {
            note(creation, key, false);
            throw refusal;
        }
        note(creation, key, false);
        if (!(creation.call() instanceof KeyedSpawning)) {
            var _ = creator.call(birth, creation.call());
        }
        return true;
    }

    private void note(Creation creation, UUID key, boolean taken) {
        if (creation.isNumbered() && taken) {
            numbers(creation).taken(key.getLeastSignificantBits());
        } else if (creation.isNumbered()) {
            numbers(creation).free(key.getLeastSignificantBits());
        }
    }

    public KeyNumbers numbers(Creation creation) {
        return numbers.computeIfAbsent(creation.type().name(), type -> new KeyNumbers(creation.from(),
                reserve -> counters.ask(new KeyEntry.Open(KeyEntry.digestOf(type, "")), reserve)));
    }

    @Override
    public Setback setback(Creation creation) {
        return numbers(creation).setback(creation.type().name());
    }

    @Override
    public @Nullable UUID draw(Creation creation, Executor asking) {
        if (!creation.isNumbered()) { // a test must come to the same keys each time that it runs with a seed
            return !time.isVirtual() ? UUID.randomUUID()
                    : UUID.nameUUIDFromBytes((start + " " + registry.domain() + " " + simulated.incrementAndGet())
                            .getBytes(StandardCharsets.UTF_8));
        }
        KeyNumbers reserved = numbers(creation);
        long number = reserved.draw();
        boolean isInt = creation.keyClass() == Integer.class;
        if (number > Creation.highest(creation.keyClass())) {
            throw new IllegalStateException("The generated keys of " + creation.type().name() + " are used up at "
                    + number + (isInt ? "; make the key a long" : "; give further instances their keys by of(key)"));
        }
        var _ = reserved.refill(asking);
        return number == KeyNumbers.NONE ? null : new UUID(0, number);
    }
}
