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
record DeviceController(ActorSystem system, Actors<Device> devices, Actors<Site> sites,
        Sinks.Many<Site.Notice> notices) {

    /** Paths with other serial numbers are not found. */
    private static final String SERIAL = "{serial:" + Device.SERIAL + "}";

    record Celsius(double celsius) {

        Celsius {
            Temperatures.check(celsius);
        }
    }

    /** Installs a device with a limit of its own. If it is there already, only the limit changes. */
    @PutMapping("/devices/" + SERIAL)
    Device.Twin install(@PathVariable String serial, @RequestBody Celsius limit) {
        system.send(Device.installed(serial), devices.message(device -> device.limit(limit.celsius())));
        return device(serial);
    }

    /** A device that nobody has installed is installed by its first reading. */
    @PostMapping("/devices/" + SERIAL + "/readings")
    Device.Twin reading(@PathVariable String serial, @RequestBody Celsius measured) {
        system.send(Device.installed(serial), devices.message(device -> device.reading(measured.celsius())));
        return device(serial); // its answer includes the reading
    }

    @GetMapping("/devices/" + SERIAL)
    Device.Twin device(@PathVariable String serial) {
        return devices.of(serial).read();
    }

    /** Asks all devices: how many have an alert and how many have none, and how hot they are. */
    @GetMapping("/summary")
    CompletableFuture<Map<Boolean, DoubleSummaryStatistics>> summary() {
        return system.collect(devices.all(), devices.question(Device::read),
                Collectors.partitioningBy(Device.Twin::alert, Collectors.summarizingDouble(Device.Twin::celsius)));
    }

    /** Gives all devices a new limit. */
    @PutMapping("/limit")
    void limit(@RequestBody Celsius limit) {
        devices.send(devices.all(), device -> device.limit(limit.celsius()));
    }

    @GetMapping("/sites/{name}")
    Site.Overview site(@PathVariable String name) {
        return sites.existing(name).read();
    }

    @ExceptionHandler
    ProblemDetail unreadable(HttpMessageNotReadableException e) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, "The body must be JSON; " + Temperatures.RULE);
    }

    /** A listener that is too slow misses the oldest alerts. */
    @GetMapping(path = "/alerts", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    Flux<Site.Notice> alerts() {
        return notices.asFlux().onBackpressureBuffer(1000, BufferOverflowStrategy.DROP_OLDEST);
    }
}
