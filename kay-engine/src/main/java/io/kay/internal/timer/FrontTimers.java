package io.kay.internal.timer;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import io.kay.Id;
import io.kay.NamedTimer;
import io.kay.Timer;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.OtherDomains;

/** Sets the timers of a front in domains that keep them. Any thread. */
public final class FrontTimers extends TimerSetter {

    private final OutsideTimers own;
    private final List<Timers> local;

    /** @param local the timers of the domains that run on this machine, as they come and go */
    public FrontTimers(Timers own, List<Timers> local) {
        super(own.system, own.homes, own.names);
        this.own = own.outside();
        this.local = local;
    }

    /** A worker must not wait for a commit, which waits for it. So its own domain takes the change. */
    private OutsideTimers ofCaller() {
        return local.stream()
                .filter(timers -> timers.system.ingress.isOnWorker())
                .findFirst()
                .map(Timers::outside)
                .orElse(own);
    }

    @Override
    EncodedMessage encode(Object message, byte[] key) {
        return ofCaller().encode(message, key);
    }

    /** The domain for an unnamed timer: that of its recipient, whose death then ends it. */
    int domainFor(TimerSpec spec) {
        int domain = Id.domain(spec.to());
        if (domain == Id.HERE || domain == system.registry.domain()) {
            throw new IllegalArgumentException("With kay.cluster.domains, a timer cannot be set to here(...) from"
                    + " outside, as it outlives this machine and domains move. Use all(...), or set it in a handler");
        }
        return domain < OtherDomains.FIRST_GUEST && !system.registry.fronts().contains(domain) ? domain
                : system.registry.homes().first(ThreadLocalRandom.current().nextLong());
    }

    @Override
    Timer set(TimerSpec spec) {
        int domain = domainFor(spec);
        if (spec.name() != null) {
            return ofCaller().set(spec);
        }
        String name = TimerNames.placedIn(domain);
        ofCaller().set(new TimerSpec(name, spec.repeat(), spec.interval(), spec.to(), spec.tag(), spec.payload()));
        return timer(name);
    }

    @Override
    void cancel(String name) {
        ofCaller().cancel(name);
    }

    @Override
    TimerSetter keeperOf(String name) {
        int home = names.home(name);
        return local.stream()
                .filter(timers -> timers.system.registry.domain() == home && timers.system.lifeCycle.accepting())
                .findFirst()
                .map(Timers::outside)
                .orElse(own);
    }

    /** The timers of this machine's domains, by handles that stay valid when these move. */
    public List<NamedTimer> list() {
        return local.stream()
                .filter(timers -> timers.system.lifeCycle.accepting())
                .flatMap(timers -> timers.list().stream())
                .map(found -> timer(found.name()))
                .sorted(Comparator.comparing(found -> TimerNames.isGenerated(found.name())))
                .toList();
    }
}
