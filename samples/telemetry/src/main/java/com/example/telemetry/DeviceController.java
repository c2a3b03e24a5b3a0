package com.example.telemetry;

import java.util.DoubleSummaryStatistics;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.bind.annotation.*;
import reactor.core.publisher.*;

import io.kay.*;

@RestController
class DeviceController {

    /** Paths with other serial numbers are not found. */
    private static final String SERIAL = "{serial:" + Device.SERIAL + "}";

    record Celsius(double celsius) {

        Celsius {
            Temperatures.check(celsius);
        }
    }

    private final ActorSystem system;
    private final Actors<Device> devices;
    private final Sinks.Many<Site.Alert> alerts;

    DeviceController(ActorSystem system, Actors<Device> devices, Sinks.Many<Site.Alert> alerts) {
        this.system = system;
        this.devices = devices;
        this.alerts = alerts;
    }

    /** Installs a device with a limit of its own. If it is there already, only the limit changes. */
    @PutMapping("/devices/" + SERIAL)
    CompletableFuture<Device.Twin> install(@PathVariable String serial, @RequestBody Celsius limit) {
        system.send(new Device.Install(serial), new Device.Limit(limit.celsius()));
        return device(serial);
    }

    /** A device that nobody has installed is installed by its first reading. */
    @PostMapping("/devices/" + SERIAL + "/readings")
    CompletableFuture<Device.Twin> reading(@PathVariable String serial, @RequestBody Celsius measured) {
        system.send(new Device.Install(serial), new Device.Reading(measured.celsius()));
        return device(serial); // its answer includes the reading
    }

    @GetMapping("/devices/" + SERIAL)
    CompletableFuture<Device.Twin> device(@PathVariable String serial) {
        return system.ask(devices.key(serial), new Device.Read());
    }

    /** Asks all devices: how many have an alert and how many have none, and how hot they are. */
    @GetMapping("/summary")
    CompletableFuture<Map<Boolean, DoubleSummaryStatistics>> summary() {
        return system.collect(devices.all(), new Device.Read(),
                Collectors.partitioningBy(Device.Twin::alert, Collectors.summarizingDouble(Device.Twin::celsius)));
    }

    /** Gives all devices a new limit. */
    @PutMapping("/limit")
    void limit(@RequestBody Celsius limit) {
        system.send(devices.all(), new Device.Limit(limit.celsius()));
    }

    @GetMapping("/sites/{name}")
    CompletableFuture<Site.Overview> site(@PathVariable("name") KeyAddress<Site> site) {
        return system.ask(site, new Site.Read());
    }

    @ExceptionHandler
    ProblemDetail unreadable(HttpMessageNotReadableException e) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, "The body must be JSON; " + Temperatures.RULE);
    }

    /** A listener that is too slow misses the oldest alerts. */
    @GetMapping(path = "/alerts", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    Flux<Site.Alert> alerts() {
        return alerts.asFlux().onBackpressureBuffer(1000, BufferOverflowStrategy.DROP_OLDEST);
    }
}
