package io.kay.internal.timer;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.Registry;

/**
 * Keeps each name to one timer. A named timer lies in the partition of its recipient like any other, so a name is
 * sought in all partitions that have had names. In a cluster its home is the domain to which a key with its hash goes
 * first. That stays the same when machines join. Any thread.
 */
final class NamedTimers {

    private final TimerHomes homes;
    private final Registry registry;
    /** Names that were cancelled before this domain knew their homes. Under the lock of this object. */
    private final Set<String> cancelledEarly = new LinkedHashSet<>();

    NamedTimers(Registry registry, TimerHomes homes) {
        this.homes = homes;
        this.registry = registry;
    }

    /** The domain that has the timer with a name; this one until it knows the others. */
    int home(String name) {
        int placed = TimerNames.placeOf(name);
        if (placed >= 0) {
            return placed;
        }
        if (TimerNames.isGenerated(name)) {
            TimerNames.Generated generated = TimerNames.Generated.parse(name);
            return generated == null || generated.domain() >= Id.HERE || OtherDomains.isGuest(generated.domain())
                    ? registry.domain()
                    : generated.domain();
        }
        return knowsHomes() ? registry.homes().first(TimerNames.hash(name)) : registry.domain();
    }

    private boolean knowsHomes() {
        return registry.homes().isShared() || !registry.holdsInstances();
    }

    /** The lane to the home of a command's name; {@link Registry#lanes} if the command is to be applied here. */
    synchronized int route(TimerCommand command) {
        int home = home(command.name());
        int lane = home == registry.domain() ? registry.lanes() : registry.userLaneAway(Id.bits(home, 0, 0, 1));
        if (command.kind() == Envelope.CANCEL_NAMED_TIMER && !registry.isAlone() && !knowsHomes()) {
            cancelledEarly.add(command.name());
        } else {
            cancelledEarly.remove(command.name());
        }
        return lane;
    }

    synchronized List<String> cancelledEarly() {
        return List.copyOf(cancelledEarly);
    }

    /** The timer with a chosen or generated name in this domain. One with a generated name may have ended. */
    synchronized @Nullable TimerHandle find(String name) {
        if (TimerNames.isGenerated(name) && TimerNames.placeOf(name) < 0) {
            TimerNames.Generated at = TimerNames.Generated.parse(name);
            PartitionTimers home = at == null ? null : homes.of(at.type(), at.partition());
            return at == null || home == null || at.domain() != registry.domain()
                    || PartitionTimers.tableOf(at.number()) == PartitionTimers.NAMED ? null
                            : new TimerHandle(home, at.number(), 0);
        }
        int hash = (int) TimerNames.hash(name);
        for (PartitionTimers partition : homes.partitions) {
            TimerHandle found = partition.find(name, hash);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /**
     * Applies a command in this domain. If it throws, the former timer stays.
     *
     * @param journaled whether the command is replayed from a journal
     * @return the new timer, which must be started; null if there is none
     */
    synchronized @Nullable TimerHandle apply(TimerCommand command, boolean journaled) {
        TimerHandle former = find(command.name());
        TimerHandle added = null;
        if (command.kind() == Envelope.SET_NAMED_TIMER) {
            TimerSpec before = former == null ? null : former.home().spec(former);
            if (before != null && before.isSameAs(command.spec(), registry.messages())) {
                return null;
            }
            added = homes.homeOf(command.spec().to(), null).add(command.spec(), command.due());
        }
        if (former != null) {
            former.home().cancel(former, journaled);
        }
        return added;
    }
}
