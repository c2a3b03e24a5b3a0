package io.kay.city;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.kay.fixtures.FreePorts;

/** Three cities, each a web application with a port of its own, that are the machines of one cluster. */
public final class RunningCluster implements AutoCloseable {

    private static final int MACHINES = 3;

    private final List<RunningCity> cities = new ArrayList<>();

    /**
     * Starts them at once, as each waits for the others.
     *
     * @param directory where they keep what they have agreed
     */
    public RunningCluster(Path directory, String... properties) {
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < MACHINES; i++) {
            ports.add(FreePorts.two());
        }
        String seeds = String.join(",", ports.stream().map(port -> "127.0.0.1:" + (port + 1)).toList());
        List<CompletableFuture<RunningCity>> starting = IntStream.range(0, MACHINES)
                .mapToObj(i -> Stream.concat(Stream.of("kay.cluster.enabled=true", "kay.cluster.machine=city-" + i,
                        "kay.cluster.voters=city-0,city-1,city-2", "kay.cluster.port=" + ports.get(i),
                        "kay.cluster.discovery.seeds=" + seeds, "kay.cluster.directory=" + directory, "kay.workers=1"),
                        Stream.of(properties)).toArray(String[]::new))
                .map(all -> CompletableFuture.supplyAsync(() -> new RunningCity(all), task -> new Thread(task).start()))
                .toList();
        CompletableFuture<Void> failure = new CompletableFuture<>(); // of the first one, as the others then wait in vain
        starting.forEach(city -> city.exceptionally(e -> {
            failure.completeExceptionally(e);
            return null;
        }));
        try {
            CompletableFuture.anyOf(failure, CompletableFuture.allOf(starting.toArray(CompletableFuture[]::new)))
                    .join();
            starting.forEach(city -> cities.add(city.join()));
        } catch (RuntimeException e) {
            starting.forEach(city -> city.handle((running, _) -> running).thenAccept(RunningCluster::close));
            throw e;
        }
    }

    private static void close(RunningCity city) {
        if (city != null) {
            city.close();
        }
    }

    public List<RunningCity> cities() {
        return List.copyOf(cities);
    }

    @Override
    public void close() {
        cities.reversed().forEach(RunningCity::close);
    }
}
