package com.example.telemetry;

import org.springframework.beans.factory.annotation.Value;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.failure.*;
import io.kay.plain.Calls;

/** The twin of a thermometer: what it measured, and whether that is too hot. */
@ActorType
@OnFailure(value = FailurePolicy.UNDO, keepOrder = true) // a retried reading must not overwrite a newer one
public class Device {

    /** A site and a number, never longer than the key. */
    static final String SERIAL = "[A-Z]{2,8}-[0-9]{1,7}";

    public record Twin(String serial, double limit, long readings, double celsius, boolean alert) {}

    private final boolean readModel;
    private World world;
    @Key @MaxLength(16) private String serial;
    private double limit = 60;
    private long readings;
    private double celsius;
    private boolean alert;

    /** Spring supplies the property. */
    Device(@Value("${telemetry.read-model}") boolean readModel) {
        this.readModel = readModel;
    }

    /** As the recipient of a message, this installs the device first if there is none. */
    static KeyedSpawning<Device> installed(String serial) {
        return Calls.birth(Device.class, serial, Device::install);
    }

    @Spawn
    public void install() {
        world.send(Site.class, site(), Site::joined);
    }

    public void reading(double celsius) {
        readings++;
        this.celsius = celsius;
        judge();
        tellReadModel();
    }

    public void limit(double celsius) {
        limit = celsius;
        judge();
        tellReadModel();
    }

    public Twin read() {
        return new Twin(serial, limit, readings, celsius, alert);
    }

    /** An alert begins above the limit, and ends two degrees below it. */
    private void judge() {
        boolean hot = celsius > (alert ? limit - 2 : limit);
        if (hot != alert) {
            alert = hot;
            world.send(Site.class, site(), site -> site.alert(serial, celsius, hot));
        }
    }

    /** A change waits as an actor of its own until the database has it. */
    private void tellReadModel() {
        if (readModel) {
            world.send(Calls.birth(Change.class, serial, Change::begin),
                    world.message(Change.class, change -> change.update(readings, celsius, alert)));
        }
    }

    /** The first device or alert of a site brings it to life. */
    private String site() {
        return serial.substring(0, serial.indexOf('-'));
    }
}
