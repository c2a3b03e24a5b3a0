package io.kay.internal.timer;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.NamedTimer;
import io.kay.Timer;
import io.kay.World;
import io.kay.internal.route.EncodedMessage;

/**
 * The timers of {@code ActorSystem}. Each change joins the handler or lambda of its thread, whenever its handle was
 * made. Any thread.
 */
public final class JoiningTimers extends TimerSetter {

    private final TimerSetter outside;
    private final Supplier<? extends @Nullable Work> open;

    /** A handler or lambda that may be undone. */
    public interface Work {

        /** Throws if timers cannot join it. */
        TimerSetter timers();

        /** The domain that carries out its commands, of which the next is for a recipient. */
        int domainOfTimers(long to);
    }

    public JoiningTimers(TimerSetter outside, Supplier<? extends @Nullable Work> open) {
        super(outside.system, outside.homes, outside.names);
        this.outside = outside;
        this.open = open;
    }

    /** What stands behind the timers of a handler's world. */
    public static TimerSetter of(World world) {
        return ((TimerByName) world.timer("any")).setter();
    }

    @Override
    EncodedMessage encode(Object message, byte[] key) {
        return outside.encode(message, key);
    }

    @Override
    Timer set(TimerSpec spec) {
        Work work = open.get();
        if (work == null) {
            Timer set = outside.set(spec);
            return set instanceof NamedTimer named ? timer(named.name()) : set;
        }
        TimerSetter joined = work.timers();
        int beside = outside instanceof FrontTimers front ? front.domainFor(spec) : -1;
        if (spec.name() != null || (joined instanceof HandlerTimers && beside < 0)) {
            return joined.set(spec);
        }
        // The timer does not exist before the commit, so only a name can cancel it later. One that repeats stays beside
        // its recipient, whose death ends it. Any other is set by the commit itself, which no cancellation overtakes.
        long to = spec.to();
        String name =
                TimerNames.placedIn(beside >= 0 && spec.repeat() != Repeat.ONCE ? beside : work.domainOfTimers(to));
        long pinned = Id.domain(to) != Id.HERE ? to
                : Id.bits(system.registry.domain(), Id.type(to), Id.slot(to), Id.version(to));
        var _ = joined.set(new TimerSpec(name, spec.repeat(), spec.interval(), pinned, spec.tag(), spec.payload()));
        return timer(name);
    }

    @Override
    void cancel(String name) {
        Work work = open.get();
        (work == null ? outside : work.timers()).cancel(name);
    }

    @Override
    TimerSetter keeperOf(String name) {
        return outside.keeperOf(name);
    }

    /** A view of timers whose handles join. */
    public List<NamedTimer> viewOf(List<NamedTimer> timers) {
        return new AbstractList<>() {
            @Override
            public NamedTimer get(int index) {
                return timer(timers.get(index).name());
            }

            @Override
            public int size() {
                return timers.size();
            }
        };
    }

    /** Handles with one name are equal, whichever of these objects has made them. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JoiningTimers timers && outside.equals(timers.outside);
    }

    @Override
    public int hashCode() {
        return outside.hashCode();
    }
}
