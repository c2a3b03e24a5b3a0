package io.kay.demo.city;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

import io.kay.ActorSystem;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusteredSystem;

/** Tells the other machines every second how this one's district is. Any thread may ask for the sum of all. */
@Component
public class Reporter {

    private static final Logger log = LoggerFactory.getLogger(Reporter.class);

    private final ActorSystem system;
    private final Census census;
    private final Population population;
    private final Ticker ticker;
    private final Pulse pulse;
    private final Borders borders;
    private final Neighbours neighbours;
    private final ObjectProvider<Cluster> cluster;
    private final ObjectProvider<ClusteredSystem> clustered;
    private final String host;
    private volatile String page = "";
    /** Of the last count. */
    private long number;

    Reporter(ActorSystem system, Census census, Population population, Ticker ticker, Pulse pulse, Borders borders,
            Neighbours neighbours, ObjectProvider<Cluster> cluster, ObjectProvider<ClusteredSystem> clustered,
            @Value("${server.address:localhost}") String host) {
        this.system = system;
        this.census = census;
        this.population = population;
        this.ticker = ticker;
        this.pulse = pulse;
        this.borders = borders;
        this.neighbours = neighbours;
        this.cluster = cluster;
        this.clustered = clustered;
        this.host = host;
    }

    @EventListener
    void started(WebServerInitializedEvent event) {
        if (event.getApplicationContext().getServerNamespace() == null) { // else it is that of actuator
            page = "http://" + host + ":" + event.getWebServer().getPort() + "/";
        }
    }

    /** The conservation law, by the last count that all machines have made that are neither missing nor paused. */
    public CompletableFuture<Conservation> conservation() {
        if (borders.areNone()) {
            return census.count().thenApply(count -> Conservation.of(List.of(report(0, count)), List.of()));
        }
        List<Report> counted = neighbours.count();
        if (counted.isEmpty()) {
            throw new CityBusyException("The machines have not counted together yet");
        }
        List<Report> absent = IntStream.range(0, borders.machines().size())
                .filter(district -> counted.stream().noneMatch(report -> report.district() == district))
                .mapToObj(this::lastOf)
                .toList();
        return CompletableFuture.completedFuture(Conservation.of(counted, absent));
    }

    private Report lastOf(int district) {
        return neighbours.last(district)
                .orElseThrow(() -> new CityBusyException(borders.machines().get(district)
                        + " has not reported since this machine started, so its cars are unknown"));
    }

    /** How a district is; empty if its machine is missing, which this one never is. */
    public Optional<Report> newest(int district) {
        return district == borders.home() ? Optional.of(uncounted(new District.Books(0, 0, List.of())))
                : neighbours.there(district);
    }

    private Report report(long number, Census.Count count) {
        return report(number, count.users(), count.usersOnRoads(), count.books(), false);
    }

    private Report uncounted(District.Books books) {
        return report(0, population.users(), 0, books, ticker.isPaused());
    }

    private Report report(long number, long users, long usersOnRoads, District.Books books, boolean paused) {
        return new Report(number, borders.home(), borders.machines().get(borders.home()), page, borders.gate(),
                books.session(), users, usersOnRoads, books, pulse.rates().ticksPerSecond(), paused, links());
    }

    private List<Report.Link> links() {
        return clustered.stream()
                .flatMap(machine -> machine.links().stream())
                .map(link -> new Report.Link(link.machine(), link.connected(),
                        TimeUnit.NANOSECONDS.toMicros(link.roundTripNanos()), link.bytesSent()))
                .toList();
    }

    /** On the full second, so that all machines count at about the same time: until then, who crosses a border waits. */
    @Scheduled(cron = "* * * * * *")
    synchronized void tellAll() {
        if (borders.areNone()) {
            return;
        }
        neighbours.look();
        number = Math.max(number + 1, Math.max(neighbours.number(), Instant.now().getEpochSecond()));
        long next = number;
        CompletableFuture<Report> report = ticker.isPaused()
                ? system.ask(borders.gate(), new District.Read()).thenApply(this::uncounted)
                : census.count(next).thenApply(count -> report(next, count));
        var _ = report.thenAccept(this::tell).exceptionally(reason -> {
            log.debug("The district cannot be counted now", reason);
            return null;
        });
    }

    /** Tells each domain on its own, as a question to all would fail for all while one is missing. */
    private void tell(Report report) {
        for (ClusterDomain domain : cluster.getObject().domains()) {
            var _ = system.collect(system.all(District.class).in(domain.number()), new District.Tell(report),
                    Collectors.counting());
        }
    }
}
