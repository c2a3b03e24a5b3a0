package io.kay.reactive;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

import io.kay.Alarm;
import io.kay.Fate;
import io.kay.KeyAddress;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.hidden.Hidden;

/** What the tests of watched queries watch. */
@ActorType(partitions = 2)
public class Trip {

    /** How many lines were made. Each run makes one for each row. */
    static final AtomicInteger LINES = new AtomicInteger();
    /** No line can be made of so many kilometres. */
    static final int TOO_FAR = 666;

    record Line(int number, int km) {
        Line {
            LINES.incrementAndGet();
            if (km == TOO_FAR) {
                throw new IllegalArgumentException("too far");
            }
        }
    }

    @ActorType
    public static class Driver {
        @Key private String login;
        private String name = "";

        public void rename(String name) {
            this.name = name;
        }
    }

    private World world;
    @Key private int number;
    private int km;
    @Hidden private String rider = "";
    private @Nullable KeyAddress<Driver> driver;
    private List<String> stops;
    private byte[] photo = {};
    private Alarm reset;

    public void drive(int distance) {
        km += distance;
    }

    public int driveAndTell(int distance) {
        km += distance;
        return km;
    }

    public int km() {
        return km;
    }

    public void book(@Hidden String rider) {
        this.rider = rider;
    }

    public void assign(String login) {
        driver = new KeyAddress<>(Driver.class, login);
    }

    public void stop(String place, byte[] photo) {
        stops.add(place);
        this.photo = photo;
    }

    public void handOver(int to, int distance) {
        km -= distance;
        world.of(Trip.class, to).drive(distance);
    }

    public void crash() {
        km = -1;
        throw new IllegalStateException("crashed");
    }

    public void resetLater() {
        reset.after(Duration.ofMinutes(1));
    }

    @OnAlarm("reset")
    void reset() {
        km = 0;
    }

    public Fate end() {
        return Fate.DIE;
    }
}
