package io.kay.demo.city;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;

import io.kay.demo.map.CityMap;
import io.kay.demo.map.GeneratedCity;
import io.kay.demo.map.OsmReader;
import io.kay.demo.map.Routes;
import io.kay.demo.map.Squares;

/** The map and the ways through it; and that beans may do something every second. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class CityConfiguration {

    private static final int TILE_LEVELS = 6;

    @Bean
    CityMap cityMap(CityProperties properties) {
        return properties.map().isBlank() ? GeneratedCity.of(properties.seed()) : OsmReader.read(file(properties));
    }

    private static Path file(CityProperties properties) {
        try {
            return Path.of(properties.map());
        } catch (InvalidPathException e) {
            throw new InvalidConfigurationPropertyValueException("city.map", properties.map(),
                    "It is not a path of a file: " + e.getReason() + ".");
        }
    }

    /**
     * The machines that share the city.
     *
     * @param names from west to east
     * @param home which of them this one is
     */
    record Machines(List<String> names, int home) {}

    /** The voters of the cluster are known before any of them is there. */
    @Bean
    Machines machines(Environment environment) {
        if (!environment.getProperty("kay.cluster.enabled", Boolean.class, false)) {
            return new Machines(List.of(""), 0);
        }
        List<String> voters = Binder.get(environment)
                .bind("kay.cluster.voters", Bindable.listOf(String.class))
                .orElse(List.of());
        String machine = environment.getProperty("kay.cluster.machine", "");
        if (!voters.contains(machine)) {
            throw new InvalidConfigurationPropertyValueException("kay.cluster.machine", machine,
                    "It must be one of kay.cluster.voters: each of them owns a district.");
        }
        if (voters.size() > 1 && !environment.getProperty("kay.commits.enabled", Boolean.class, false)) {
            throw new InvalidConfigurationPropertyValueException("kay.commits.enabled", false,
                    "Without commits, a machine that is killed loses or doubles the cars that have crossed its border."
                            + " Set kay.storage to file: and a directory for each machine.");
        }
        return new Machines(voters, voters.indexOf(machine));
    }

    @Bean
    Routes routes(CityMap map, CityProperties properties) {
        return Routes.on(map, properties.seed());
    }

    @Bean
    Neighbours neighbours(Machines machines) {
        return new Neighbours(machines.names().size(), machines.home(), System::nanoTime);
    }

    @Bean
    Borders borders(CityMap map, Machines machines, Neighbours neighbours) {
        return new Borders(map, machines.names(), machines.home(), neighbours);
    }

    @Bean
    Watched watched(CityMap map) {
        return new Watched(Squares.of(map, TILE_LEVELS));
    }

    @Bean
    Streets streets(CityMap map, Routes routes, CityProperties properties) {
        return new Streets(map, routes, properties.cars() + properties.buses());
    }
}
