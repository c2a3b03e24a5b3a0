package io.kay.unique;

import java.time.Duration;
import java.util.UUID;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.api.Internal;
import io.kay.api.UsesReserve;
import io.kay.unique.Owner.Verdict;

/**
 * Names the only instance that may have a value. Whether it does, only that instance knows. So a claim gives way, or
 * dies, only after that instance has disowned the claim's ticket or was found dead.
 *
 * <p>Its key is the digest of the value. An owner's "no" and its death are both final, so no hook for deaths is needed.
 * Removing a former claim only frees memory.
 */
@Internal
@ActorType(name = "KayClaim")
@UsesReserve
@SuppressWarnings("doclint:missing") // public only for generated code
public abstract class Claim implements Actor<Claim> {

    static final UUID NO_KEY = new UUID(0, 0);
    static final long NO_TICKET = 0;

    /** Until a check is repeated. A domain that joins is known everywhere long before. */
    private static final Duration SECOND_LOOK = Duration.ofSeconds(30);

    /** An owner, and the ticket by which it knows the value. */
    public record Holder(Id<Owner> owner, long ticket) {}

    record Open(@Key UUID key) implements KeyedSpawning<Claim> {}

    /** Writes the holder in, if the claim is new or has the ticket {@code replacing}. */
    record Take(Holder holder, long replacing, long change, int weeks) implements Message<Claim> {}

    /** A reason to check now. It proves nothing: with a journal, it leaves even if its handler is rolled back. */
    record Doubt(long ticket) implements Message<Claim> {}

    record Checked(long ticket, Verdict verdict, int weeks, boolean secondLook) implements Message<Claim> {}

    record Who() implements Question<Claim, Holder> {}

    @Key
    abstract UUID key();

    abstract Id<Owner> owner();

    abstract void owner(Id<Owner> value);

    abstract long ticket();

    abstract void ticket(long value);

    /** Whether the last check found that the owner's domain is unknown. */
    abstract boolean missing();

    abstract void missing(boolean value);

    abstract Alarm check();

    static KeyAddress<Claim> at(UUID key) {
        return new KeyAddress<>(Claim.class, key);
    }

    @Spawn
    void open(Open open) {
        check().after(SECOND_LOOK); // in case its take is dropped
    }

    @Receive
    void take(Take take, World world) {
        Holder holder = take.holder();
        if (ticket() == NO_TICKET || ticket() == take.replacing()) {
            owner(holder.owner());
            ticket(holder.ticket());
            missing(false);
            check().at(Checks.next(owner(), take.weeks(), world.now()));
        }
        world.send(holder.owner(), new Owner.Registered(take.change(), key(), new Holder(owner(), ticket())));
    }

    @Receive
    Holder who(Who who) {
        return new Holder(owner(), ticket());
    }

    @Receive
    void doubt(Doubt doubt, World world) {
        if (doubt.ticket() == ticket() && !missing()) {
            askOwner(world);
            check().after(SECOND_LOOK); // a crash loses the reply
        }
    }

    @OnAlarm(value = "check", every = "7d")
    Fate checkIsDue(World world) {
        if (ticket() == NO_TICKET) {
            return Fate.DIE;
        }
        askOwner(world);
        return Fate.LIVE;
    }

    private void askOwner(World world) {
        long ticket = ticket();
        boolean secondLook = missing();
        world.ask(owner(), new Owner.Has(ticket, true))
                .thenSend(id(), standing -> new Checked(ticket, Checks.ofAnswer(standing), standing.weeks(), false))
                .orElseSend(id(), failure -> new Checked(ticket, Checks.ofFailure(failure), 0, secondLook));
    }

    @Receive
    Fate checked(Checked checked, World world) {
        if (checked.ticket() != ticket()) {
            return Fate.LIVE;
        }
        Verdict verdict = checked.verdict();
        missing(verdict == Verdict.UNKNOWN_DOMAIN);
        if (verdict == Verdict.HAS) {
            check().at(Checks.next(owner(), checked.weeks(), world.now()));
        } else if (missing()) {
            check().after(SECOND_LOOK);
        }
        return verdict == Verdict.GONE || (missing() && checked.secondLook()) ? Fate.DIE : Fate.LIVE;
    }
}
