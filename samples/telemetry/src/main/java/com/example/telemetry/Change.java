package com.example.telemetry;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.failure.*;

/** What the database does not know yet of a device. It lives until that is written, however long that takes. */
@ActorType
@OnFailure(value = FailurePolicy.UNDO, keepOrder = true) // a retried update must not overwrite a newer one
public class Change {

    /** @param updates how many updates the row contains */
    public record Row(String serial, long readings, double celsius, boolean alert, int updates) {}

    @Key @MaxLength(16) private String serial;
    private long readings;
    private double celsius;
    private boolean alert;
    private int updates;

    @Spawn
    public void begin() {}

    public void update(long readings, double celsius, boolean alert) {
        this.readings = readings;
        this.celsius = celsius;
        this.alert = alert;
        updates++;
    }

    public Row read() {
        return new Row(serial, readings, celsius, alert, updates);
    }

    /** If there was an update since, it must be written too. */
    public Fate written(int updates) {
        return updates == this.updates ? Fate.DIE : Fate.LIVE;
    }
}
