package auctions;

import io.kay.*;
import io.kay.engine.ActorSystemBuilder;
import java.nio.file.Path;
import java.time.Duration;

public class AuctionApplication {

    public static void main(String[] args) throws InterruptedException {
        ActorSystem system = new ActorSystemBuilder().actorType(Auction.class)
                .snapshots(SnapshotSettings.in(Path.of("data")))
                .commits(true)
                .askTimeout(Duration.ofMinutes(1))
                .start();
        var bid = system.actors(Auction.class).ask("lamp", auction -> auction.bid(Long.getLong("bid")));
        System.out.println("answer: " + bid.handle((cents, refusal) -> refusal == null ? cents : refusal).join());
        Thread.currentThread().join(); // until the kill
    }
}
