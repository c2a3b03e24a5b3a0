package io.kay.spring.boot.actuate.endpoint;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.KayException;
import io.kay.NamedTimer;
import io.kay.internal.guard.StoredName;

/** Lists and cancels the timers of one domain for {@link KayEndpoint}. */
final class TimerOperations {

    private final ActorSystem system;
    private final StateSanitizer sanitizer;

    TimerOperations(ActorSystem system, StateSanitizer sanitizer) {
        this.system = system;
        this.sanitizer = sanitizer;
    }

    TimersDescriptor page(@Nullable String cursor, @Nullable Integer limit, boolean showUnsanitized) {
        int most = NumberParameter.LIMIT.orDefault(limit, KayEndpoint.DEFAULT_LIMIT);
        if (cursor != null && !cursor.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException("cursor must be the value of next in the page before");
        }
        synchronized (TimerOperations.class) { // the list takes heap for each timer, so one request at a time
            List<NamedTimer> all = available(system::timers);
            int from = Math.min(cursor == null ? 0 : Integer.parseInt(cursor), all.size());
            int to = Math.min(from + most, all.size());
            List<TimerDescriptor> page =
                    all.subList(from, to).stream().flatMap(timer -> describe(timer, showUnsanitized).stream()).toList();
            return new TimersDescriptor(all.size(), page, to < all.size() ? String.valueOf(to) : null);
        }
    }

    TimerDescriptor one(String name, boolean showUnsanitized) {
        return describe(system.timer(name), showUnsanitized).orElseThrow(() -> KayEndpointException.notFound(
                "No timer with this name is set here; see timers, or in a cluster cluster/timers for its domain"));
    }

    /** Returns what the timer was set to do. */
    TimerDescriptor cancel(String name) {
        TimerDescriptor before = one(name, false);
        return available(() -> {
            system.timer(name).cancel();
            return before;
        });
    }

    private Optional<TimerDescriptor> describe(NamedTimer timer, boolean showUnsanitized) {
        return available(timer::pending).map(set -> new TimerDescriptor(
                sanitizer.timerName(timer.name(), showUnsanitized), set.due(),
                set.period().isZero() ? null : set.period(), set.recipient(), StoredName.of(set.message())));
    }

    private static <T> T available(Supplier<T> call) {
        try {
            return call.get();
        } catch (KayException e) { // the system has stopped, or its commits cannot be written
            throw KayEndpointException.unavailable(String.valueOf(e.getMessage()));
        }
    }
}
