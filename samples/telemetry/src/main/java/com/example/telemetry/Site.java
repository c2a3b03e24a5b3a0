package com.example.telemetry;

import static reactor.core.publisher.Sinks.EmitFailureHandler.busyLooping;

import java.time.Duration;

import reactor.core.publisher.Sinks;

import io.kay.annotation.*;

/** A place with devices, whose serial numbers begin with its name. It knows how many there are without asking them. */
@ActorType
public class Site {

    public record Notice(String serial, double celsius, boolean hot) {}

    public record Overview(String name, int devices, int alerts) {}

    private final Sinks.Many<Notice> listeners;
    @Key @MaxLength(8) private String name;
    private int devices;
    private int alerts;

    /** Spring supplies the bean. */
    Site(Sinks.Many<Notice> listeners) {
        this.listeners = listeners;
    }

    public void joined() {
        devices++;
    }

    public void alert(String serial, double celsius, boolean hot) {
        alerts += hot ? 1 : -1;
        // It tries again while another site emits.
        listeners.emitNext(new Notice(serial, celsius, hot), busyLooping(Duration.ofSeconds(1)));
    }

    public Overview read() {
        return new Overview(name, devices, alerts);
    }
}
