package io.kay.demo.city;

import static io.kay.demo.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.demo.map.GeneratedCity;
import io.kay.demo.map.Squares;
import io.kay.dispatch.Dependencies;
import io.kay.domain.DomainListener;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.route.GuestType;

/** One tile, and visitors whose pages are not there: what they would get becomes dead letters. */
@Slow
class TileTest {

    private static final int PAGE = 8192;
    private static final int TILE = 3;

    private final Watched watched = new Watched(Squares.of(GeneratedCity.of(1), 3));
    private final List<Visitor.Frame> frames = new CopyOnWriteArrayList<>();
    private final ActorSystem system = new ActorSystemBuilder()
            .actorType(ActorTypeDefinitions.of(Tile.class), new Dependencies() {

                @Override
                public <T> T get(int index, Class<T> type) {
                    return type.cast(watched);
                }
            })
            .guests(List.of(GuestType.of(Visitor.class)))
            .deadLetters(letter -> frames.add((Visitor.Frame) letter.message()))
            .start();
    private final Id<Tile> tile = system.spawn(new Tile.Open(TILE));

    @AfterEach
    void close() {
        system.close();
    }

    private Id<Visitor> visitor(int page) {
        return new Id<>(Id.bits(page, Id.type(system.all(Visitor.class).bits()), 1, 1));
    }

    private static long[] cars(int count) {
        return LongStream.range(0, count)
                .map(slot -> Place.pack(new Id<>(Id.bits(0, 1, (int) slot, 1)), RoadUser.Kind.CAR, Flow.FREE, 5, 0.5f))
                .toArray();
    }

    private void watch(int page, int oneIn) {
        system.send(tile, new Tile.Watch(visitor(page), oneIn));
    }

    private void awaitWatched(int oneIn) {
        await().until(() -> watched.now()[TILE] == oneIn);
    }

    @Test
    void eachWatcherGetsAsManyCarsAsItWants() {
        watch(PAGE, 4);
        watch(PAGE + 1, 1);
        awaitWatched(1);

        system.send(tile, new Tile.Show(7, cars(1000)));

        await().until(() -> frames.size() == 2);
        assertThat(frames).allMatch(frame -> frame.number() == 7 && frame.tile() == TILE);
        assertThat(frames).filteredOn(frame -> frame.oneIn() == 1)
                .singleElement()
                .satisfies(frame -> assertThat(frame.places()).containsExactly(cars(1000)));
        assertThat(frames).filteredOn(frame -> frame.oneIn() == 4)
                .singleElement()
                .satisfies(frame -> assertThat(LongStream.of(frame.places())).hasSizeBetween(200, 300)
                        .isSubsetOf(LongStream.of(cars(1000)).boxed().toList()));
    }

    @Test
    void whoWatchesNoLongerCostsNothing() {
        watch(PAGE, 2);
        watch(PAGE + 1, 8);
        awaitWatched(2);

        watch(PAGE, 0);
        awaitWatched(8);
        system.send(system.all(DomainListener.class), new DomainListener.DomainGone(PAGE + 1, PAGE + 1, 0, 1));

        awaitWatched(Watched.BY_NOBODY);
    }

    @Test
    void aPageWatchesATileOnce() {
        watch(PAGE, 2);
        system.send(tile, new Tile.Watch(new Id<>(visitor(PAGE).bits() + 1), 16));

        awaitWatched(16);
    }
}
