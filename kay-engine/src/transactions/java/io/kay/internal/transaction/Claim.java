package io.kay.internal.transaction;

import java.util.UUID;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.Id;
import io.kay.IdList;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.hidden.Hidden;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/**
 * The built-in actor type that lists the owners of one unique value. There are several only if they had the value before
 * it became unique, or if one has ended without a handler. It decides nothing; see {@link UniqueValues}.
 */
@OnFailure(FailurePolicy.UNDO)
@ActorType(name = Claim.NAME)
public abstract class Claim implements Actor<Claim> {

    public static final String NAME = "KayUniqueValue";
    public static final ActorTypeDefinition<Claim> TYPE = ActorTypeDefinitions.of(Claim.class);

    /** Stands for the owners of a blank or zero that are too many to list. Nobody knows when they are gone, so it stays. */
    public static final long UNLISTED = Id.none().bits();

    Claim() {}

    /** The digest of an e-mail address can be found by trying addresses. */
    @Key
    @Hidden
    abstract UUID digest();

    abstract IdList<Object> owners();

    public record Open(@Key @Hidden UUID digest) implements KeyedSpawning<Claim> {}

    /** Answers with at most one other owner. A claim without owners dies. */
    public record Update(long owner, boolean owns) implements Question<Claim, long[]> {}

    public record Owners() implements Question<Claim, long[]> {}

    @Spawn
    void open(Open open) {}

    /** Only a handler that takes a handle can both answer and die. */
    @Receive
    Fate update(Update update, Answer<long[]> answer, World world) {
        IdList<Object> owners = owners();
        int index = owners.indexOf(new Id<>(update.owner));
        int other = index == 0 ? 1 : 0;
        world.answer(answer, other < owners.size() ? new long[] {owners.get(other).bits()} : new long[0]);
        if (update.owns && index < 0) {
            owners.add(new Id<>(update.owner));
        } else if (!update.owns && index >= 0) {
            var _ = owners.removeAt(index);
        }
        return owners.isEmpty() ? Fate.DIE : Fate.LIVE;
    }

    @Receive
    long[] read(Owners question) {
        long[] bits = new long[owners().size()];
        for (int i = 0; i < bits.length; i++) {
            bits[i] = owners().get(i).bits();
        }
        return bits;
    }

    public static KeyAddress<Claim> at(UUID digest) {
        return new KeyAddress<>(Claim.class, digest);
    }
}
