package io.kay.internal.timer;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystemStoppedException;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.MessageTooLargeException;
import io.kay.NamedTimer;
import io.kay.Timer;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.KeyedRecipient;

/** Who sets and cancels timers: a handler, or an external thread. */
public abstract class TimerSetter {

    static final byte[] NO_KEY = {};
    static final Timer NOT_SET = () -> {
    };

    final TimerHost system;
    final TimerHomes homes;
    final NamedTimers names;

    TimerSetter(TimerHost system, TimerHomes homes, NamedTimers names) {
        this.system = system;
        this.homes = homes;
        this.names = names;
    }

    /** The message as it is now, followed by a key. Runs user code. */
    abstract EncodedMessage encode(Object message, byte[] key);

    abstract Timer set(TimerSpec spec);

    abstract void cancel(String name);

    /** In whose domain to look for the timer with a name. */
    TimerSetter keeperOf(String name) {
        return this;
    }

    /** Sets a timer, with a name unless that is null. */
    public final Timer set(@Nullable String name, Repeat repeat, Duration interval, Id<?> to, Object message) {
        return set(name, repeat, interval, to.bits(), NO_KEY, message);
    }

    /** The same by key. */
    public final Timer set(@Nullable String name, Repeat repeat, Duration interval, KeyAddress<?> to, Object message) {
        KeyedRecipient recipient = system.registry.recipient(to);
        return set(name, repeat, interval, recipient.to(), recipient.suffix(), message);
    }

    private Timer set(@Nullable String name, Repeat repeat, Duration interval, long to, byte[] key, Object message) {
        long nanos = repeat.nanos(interval);
        if (name != null && TimerNames.isGenerated(name)) {
            throw new IllegalArgumentException("A timer whose name begins with # can only be cancelled, as such names"
                    + " are generated; choose another name");
        }
        try {
            EncodedMessage encoded = encode(message, key);
            if (encoded.size() > BlockPool.MAX_MESSAGE_BYTES - Envelope.size(Envelope.SET_NAMED_TIMER)) {
                throw new MessageTooLargeException("The message of a timer takes " + encoded.size() + " bytes; with"
                        + " its envelope, at most " + BlockPool.MAX_MESSAGE_BYTES + " (64 MiB) are possible");
            }
            if (!system.registry.reaches(to, encoded.type()) || (key.length == 0 && name != null
                    && KeySuffix.isNamedBy(to))) {
                system.registry.calls()
                        .whenKept(
                                () -> system.ingress.routing().unrouted().unrouted(to, encoded.type(), () -> message));
                return NOT_SET;
            }
            // A named timer may fire in another domain, where "here" means something else.
            long pinned = name == null || Id.domain(to) != Id.HERE || system.registry.isAlone() ? to
                    : Id.bits(system.registry.domain(), Id.type(to), Id.slot(to), Id.version(to));
            return set(new TimerSpec(name, repeat, nanos, pinned, encoded.type().tag(), encoded.payload()));
        } catch (ActorSystemStoppedException e) {
            if (name != null) {
                throw e;
            }
            system.ingress.durability().timerAfterStop(e);
            return NOT_SET; // as all timers of a stopped system, it never sends
        }
    }

    /** The timer with a name. */
    public final NamedTimer timer(String name) {
        return new TimerByName(this, TimerNames.checked(name));
    }
}
