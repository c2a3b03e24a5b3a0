package io.kay.internal.storage.parking;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.Fate;
import io.kay.World;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.dispatch.SingleCalls;
import io.kay.internal.row.AlarmClock;
import io.kay.internal.turn.SetAsideException;

/**
 * Throws a {@link SetAsideException} in the place of some handlers of a type. An alarm has no message to park, so it
 * stays set and is postponed. Owner only.
 */
final class SetAsideCalls extends SingleCalls {

    private static final long POSTPONED_MICROS = 60_000_000;

    private final List<SetAside.Rule> rules;
    private @Nullable AlarmClock clock;

    SetAsideCalls(ActorTypeDefinition<?> type, Dispatcher generated, List<SetAside.Rule> rules) {
        super(type, generated);
        this.rules = rules;
    }

    private SetAside.@Nullable Rule find(int handler) {
        for (SetAside.Rule rule : rules) {
            if (rule.covers(handler, id())) {
                return rule;
            }
        }
        return null;
    }

    @Override
    protected void beforeCall(int handler) {
        SetAside.Rule rule = find(handler);
        if (rule != null) {
            throw rule.noted() == null ? new SetAsideException(rule.entry()) : SetAsideException.stuck();
        }
    }

    @Override
    public Fate alarm(int alarm, World world) {
        if (find(type.handled().size() + alarm) == null) {
            return handlers.alarm(alarm, world);
        }
        AlarmClock alarms = Objects.requireNonNull(clock);
        long due = alarms.now() - (type.alarms().get(alarm).idle() ? alarms.expiryLag() : 0) + POSTPONED_MICROS;
        alarms.dueEarlier(id(), due);
        handlers.setAlarm(alarm, due);
        return Fate.LIVE;
    }

    @Override
    public void alarmClock(AlarmClock alarms) {
        clock = alarms;
        super.alarmClock(alarms);
    }
}
