package com.example.telemetry;

import org.springframework.beans.factory.annotation.Value;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.failure.*;

/** The twin of a thermometer: what it measured, and whether that is too hot. */
@ActorType
@OnFailure(value = FailurePolicy.UNDO, keepOrder = true) // a retried reading must not overwrite a newer one
public abstract class Device implements Actor<Device> {

    /** A site and a number, never longer than the key. */
    static final String SERIAL = "[A-Z]{2,8}-[0-9]{1,7}";

    public record Install(@Key String serial) implements KeyedSpawning<Device> {}

    public record Reading(double celsius) implements Message<Device> {}

    public record Limit(double celsius) implements Message<Device> {}

    public record Read() implements Question<Device, Twin> {}

    public record Twin(String serial, double limit, long readings, double celsius, boolean alert) {}

    private final boolean readModel;

    /** Spring supplies the property. */
    protected Device(@Value("${telemetry.read-model}") boolean readModel) {
        this.readModel = readModel;
    }

    protected abstract @Key @MaxLength(16) String serial();

    protected abstract double limit();
    protected abstract void limit(double value);

    protected abstract long readings();
    protected abstract void readings(long value);

    protected abstract double celsius();
    protected abstract void celsius(double value);

    protected abstract boolean alert();
    protected abstract void alert(boolean value);

    @Spawn
    void install(Install install, World world) {
        limit(60);
        world.send(site(), new Site.Joined());
    }

    @Receive
    void reading(Reading reading, World world) {
        readings(readings() + 1);
        celsius(reading.celsius());
        judge(world);
        tellReadModel(world);
    }

    @Receive
    void limit(Limit change, World world) {
        limit(change.celsius());
        judge(world);
        tellReadModel(world);
    }

    @Receive
    Twin read(Read question) {
        return new Twin(serial(), limit(), readings(), celsius(), alert());
    }

    /** An alert begins above the limit, and ends two degrees below it. */
    private void judge(World world) {
        boolean hot = celsius() > (alert() ? limit() - 2 : limit());
        if (hot != alert()) {
            alert(hot);
            world.send(site(), new Site.Alert(serial(), celsius(), hot));
        }
    }

    /** A change waits as an actor of its own until the database has it. */
    private void tellReadModel(World world) {
        if (readModel) {
            world.send(new Change.Begin(serial()), new Change.Update(readings(), celsius(), alert()));
        }
    }

    /** The first device or alert of a site brings it to life. */
    private Site.Open site() {
        return new Site.Open(serial().substring(0, serial().indexOf('-')));
    }
}
