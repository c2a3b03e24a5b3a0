package io.kay.demo.city;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.stereotype.Component;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.Question;
import io.kay.demo.map.Bounds;
import io.kay.demo.map.CityMap;
import io.kay.demo.map.RoadSet;

/**
 * Looks at a part of the city between two ticks. It sends only essential messages, so it also works after a panic. It asks
 * the districts of other machines at the same time, without waiting for their ticks. Any thread may use it.
 */
@Component
public class View {

    private static final int MAX_ONE_IN = 1 << 24;
    /** How long another machine may take; then its district is left out. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final ActorSystem system;
    private final CityMap map;
    private final Borders borders;
    private final Neighbours neighbours;
    private final Ticker ticker;

    View(ActorSystem system, CityMap map, Borders borders, Neighbours neighbours, Ticker ticker) {
        this.system = system;
        this.map = map;
        this.borders = borders;
        this.neighbours = neighbours;
        this.ticker = ticker;
    }

    /**
     * Road users in a part of the city.
     *
     * @param tick number of the last tick
     * @param oneIn one of this number of users is shown
     * @param places as {@link Place} packs them
     */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares frames
    public record Frame(long tick, int oneIn, long[] places) {}

    /** Shows about {@code limit} users at most, a fair sample if there are more. */
    public CompletableFuture<Frame> frame(Bounds part, int limit) {
        RoadSet roads = map.roadsIn(part);
        return collect(Road.class, new Road.HowMany(roads), Collectors.summingLong(Integer::longValue))
                .thenCompose(users -> {
                    int oneIn = oneIn(users.stream().mapToLong(Long::longValue).sum(), limit);
                    return users(roads, oneIn).thenApply(places -> new Frame(ticker.beat().ticks(), oneIn, places));
                });
    }

    /**
     * Shows users on some roads, as {@link Place} packs them.
     *
     * @param oneIn a power of two: one of this number of users is shown
     */
    CompletableFuture<long[]> users(RoadSet roads, int oneIn) {
        return collect(RoadUser.class, new RoadUser.Show(roads, oneIn), shown())
                .thenApply(places -> places.stream().flatMapToLong(Arrays::stream).toArray());
    }

    /** The smallest power of two that reduces the users to the limit. */
    private static int oneIn(long users, int limit) {
        int oneIn = 1;
        while (users > (long) oneIn * limit && oneIn < MAX_ONE_IN) {
            oneIn *= 2;
        }
        return oneIn;
    }

    private static Collector<Long, ?, long[]> shown() {
        return Collector.of(LongList::new, (list, place) -> {
            if (place != Place.NOT_SHOWN) {
                list.add(place);
            }
        }, LongList::addAll, LongList::toArray);
    }

    /** The user nearest to a point, if there is one within the given distance in metres. */
    public CompletableFuture<Optional<RoadUser.Sighting>> nearest(double x, double y, double radius) {
        RoadSet roads = map.roadsIn(new Bounds(x - radius, y - radius, x + radius, y + radius));
        return collect(RoadUser.class, new RoadUser.HowFar(roads, x, y),
                Collectors.reducing(RoadUser.Sighting.NOBODY, RoadUser.Sighting::nearer))
                .thenApply(nearest -> nearest.stream()
                        .reduce(RoadUser.Sighting::nearer)
                        .filter(sighting -> sighting.metres() <= radius));
    }

    /** One result for each district that answers. */
    private <A, R, T> CompletableFuture<List<T>> collect(Class<A> type, Question<? super A, R> question,
            Collector<? super R, ?, T> collector) {
        CompletableFuture<T> here = ticker
                .betweenTicks(() -> Ticker.await(system.collect(system.here(type), question, collector)));
        List<CompletableFuture<Optional<T>>> others = neighbours.there()
                .stream()
                .filter(report -> report.district() != borders.home())
                .map(report -> system.all(type).in(Id.domain(report.gate().bits())))
                .map(all -> system.collect(all, question, collector)
                        .orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                        .thenApply(Optional::of)
                        .exceptionally(_ -> Optional.empty()))
                .toList();
        return others.stream()
                .map(other -> other.thenApply(Optional::stream))
                .reduce(here.thenApply(Stream::of), (one, other) -> one.thenCombine(other, Stream::concat))
                .thenApply(Stream::toList);
    }
}
