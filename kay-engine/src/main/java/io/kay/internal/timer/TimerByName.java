package io.kay.internal.timer;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Message;
import io.kay.NamedTimer;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;

/** A name, and who sets or cancels its timer. */
record TimerByName(TimerSetter setter, String name) implements NamedTimer {

    @Override
    public <A> NamedTimer sendAfter(Duration delay, Id<A> to, Message<? super A> message) {
        setter.set(name, Repeat.ONCE, delay, to, message);
        return this;
    }

    @Override
    public <A> NamedTimer sendAfter(Duration delay, KeyAddress<A> to, Message<? super A> message) {
        setter.set(name, Repeat.ONCE, delay, to, message);
        return this;
    }

    @Override
    public <A> NamedTimer sendEvery(Duration period, Id<A> to, Message<? super A> message) {
        setter.set(name, Repeat.SKIPPING, period, to, message);
        return this;
    }

    @Override
    public <A> NamedTimer sendEvery(Duration period, KeyAddress<A> to, Message<? super A> message) {
        setter.set(name, Repeat.SKIPPING, period, to, message);
        return this;
    }

    @Override
    public <A> NamedTimer sendAtFixedRate(Duration period, Id<A> to, Message<? super A> message) {
        setter.set(name, Repeat.CATCHING_UP, period, to, message);
        return this;
    }

    @Override
    public <A> NamedTimer sendAtFixedRate(Duration period, KeyAddress<A> to, Message<? super A> message) {
        setter.set(name, Repeat.CATCHING_UP, period, to, message);
        return this;
    }

    @Override
    public void cancel() {
        setter.cancel(name);
    }

    @Override
    public Optional<Pending> pending() {
        TimerSetter keeper = setter.keeperOf(name);
        return keeper.system.lifeCycle.whileRunning(() -> Optional.ofNullable(keeper.names.find(name))
                .map(timer -> timer.home().read(timer))
                .map(timer -> describe(timer, keeper.system)));
    }

    static Pending describe(StoredTimer timer, TimerHost system) {
        TimerSpec spec = timer.spec();
        SystemTime time = system.ticks().time();
        Registry registry = system.registry;
        Instant due = Instant.ofEpochSecond(0, timer.due() - timer.lag())
                .plusNanos(spec.name() != null ? 0 : time.now() - time.uptime());
        RegisteredType<?> type = registry.typeAnywhere(spec.to());
        String recipient = type == null || Id.version(spec.to()) != 0 ? new Id<>(spec.to()).toString()
                : KeySuffix.isNamedBy(spec.to()) ? type.name() + " by key" : "all " + type.name();
        return new Pending(due, Duration.ofNanos(spec.repeat() == Repeat.ONCE ? 0 : spec.interval()), recipient,
                registry.messages().of(spec.tag()).codec().type());
    }

    @Override
    public String toString() {
        return name;
    }
}
