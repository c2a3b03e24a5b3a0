package com.example.telemetry;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.failure.*;

/** What the database does not know yet of a device. It lives until that is written, however long that takes. */
@ActorType
@OnFailure(value = FailurePolicy.UNDO, keepOrder = true) // a retried update must not overwrite a newer one
public abstract class Change implements Actor<Change> {

    public record Begin(@Key String serial) implements KeyedSpawning<Change> {}

    public record Update(long readings, double celsius, boolean alert) implements Message<Change> {}

    public record Read() implements Question<Change, Row> {}

    /** @param updates how many updates the row contains */
    public record Row(String serial, long readings, double celsius, boolean alert, int updates) {}

    public record Written(int updates) implements Message<Change> {}

    protected abstract @Key @MaxLength(16) String serial();

    protected abstract long readings();
    protected abstract void readings(long value);

    protected abstract double celsius();
    protected abstract void celsius(double value);

    protected abstract boolean alert();
    protected abstract void alert(boolean value);

    protected abstract int updates();
    protected abstract void updates(int value);

    @Spawn
    void begin(Begin begin) {}

    @Receive
    void update(Update update) {
        readings(update.readings());
        celsius(update.celsius());
        alert(update.alert());
        updates(updates() + 1);
    }

    @Receive
    Row read(Read question) {
        return new Row(serial(), readings(), celsius(), alert(), updates());
    }

    /** If there was an update since, it must be written too. */
    @Receive
    Fate written(Written written) {
        return written.updates() == updates() ? Fate.DIE : Fate.LIVE;
    }
}
