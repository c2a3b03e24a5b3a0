package com.example.telemetry;

import java.util.List;
import java.util.stream.IntStream;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Sinks;

import io.kay.*;

@SpringBootApplication
public class TelemetryApplication {

    private static final List<String> SITES = List.of("BERLIN", "LIMA", "OSLO", "TOKYO");

    public static void main(String[] args) {
        SpringApplication.run(TelemetryApplication.class, args);
    }

    /** Takes alerts from the sites to all who listen. */
    @Bean
    Sinks.Many<Site.Notice> alerts() {
        return Sinks.many().multicast().directBestEffort();
    }

    /** The first start installs the devices, while requests are answered already. They survive a restart. */
    @Bean
    ApplicationRunner fleet(ActorSystem system, Actors<Device> devices, @Value("${telemetry.devices}") int size) {
        return _ -> {
            if (devices.count() < size) {
                system.together(() -> IntStream.range(0, size) // waits for the disk once at most
                        .forEach(i -> system.send(Device.installed(SITES.get(i % SITES.size()) + "-" + i),
                                devices.message(device -> device.reading(i % 50)))));
            }
        };
    }
}
