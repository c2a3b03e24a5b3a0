package io.kay.demo.city;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.demo.map.Squares;

/**
 * Looks at the tiles that somebody watches, four times a second, and tells each of them who is there. That takes one question
 * to all road users, and none if nobody watches. Any thread may use it.
 */
@Component
public class Lookout {

    private static final Logger log = LoggerFactory.getLogger(Lookout.class);
    private static final int PERIOD_MILLIS = 250;

    private final ActorSystem system;
    private final Watched watched;
    private final Squares squares;
    private final View view;
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    private int frames;

    Lookout(ActorSystem system, Watched watched, View view) {
        this.system = system;
        this.watched = watched;
        this.squares = watched.squares();
        this.view = view;
    }

    /** Opens the tiles of a new city. One thread does that, so they have the first slots in order. */
    void open() {
        IntStream.range(0, squares.all().size()).forEach(tile -> system.spawn(new Tile.Open(tile)));
        system.spawn(new Visitors.Open());
    }

    /** The squares of the tiles, by their numbers. */
    public List<Squares.Square> squares() {
        return squares.all();
    }

    /** The tile of a square. */
    public Id<Tile> tile(int number) {
        return City.instance(system, Tile.class, number);
    }

    /** Whom visitors tell where they point. */
    public Id<Visitors> visitors() {
        return City.instance(system, Visitors.class, 0);
    }

    /** A panic may have paused the tiles. Then pages ask {@link View}. */
    @Scheduled(fixedRate = PERIOD_MILLIS)
    synchronized void look() {
        int[] wanted = watched.now();
        int oneIn = Arrays.stream(wanted).min().orElseThrow();
        if (oneIn == Watched.BY_NOBODY || !last.isDone() || system.isPanicked()) {
            return;
        }
        int frame = ++frames;
        last = view.users(squares.roads(square -> wanted[square] != Watched.BY_NOBODY), oneIn)
                .thenAccept(places -> system.together(() -> tell(wanted, frame, places)))
                .exceptionally(reason -> {
                    log.debug("The road users cannot be seen now", reason);
                    return null;
                });
    }

    private void tell(int[] wanted, int frame, long[] places) {
        @Nullable
        LongList[] byTile = new @Nullable LongList[wanted.length];
        for (int tile = 0; tile < wanted.length; tile++) {
            byTile[tile] = wanted[tile] == Watched.BY_NOBODY ? null : new LongList();
        }
        for (long place : places) {
            for (int level = 0; level < squares.levels(); level++) {
                LongList tile = byTile[squares.of(level, Place.road(place))];
                if (tile != null) {
                    tile.add(place);
                }
            }
        }
        for (int tile = 0; tile < wanted.length; tile++) {
            LongList shown = byTile[tile];
            if (shown != null) {
                system.send(tile(tile), new Tile.Show(frame, shown.toArray()));
            }
        }
    }
}
