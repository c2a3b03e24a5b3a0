package auctions;

import io.kay.Actors;
import io.kay.annotation.RequestId;
import org.springframework.boot.CommandLineRunner;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
record Use(Bidder bidder) implements CommandLineRunner {

    @Override
    public void run(String... args) {
        System.out.println("the pair costs " + bidder.bid("a") + " and again " + bidder.bid("a"));
    }
}

@Component
class Bidder {

    private final Actors<Auction> auctions;

    Bidder(Actors<Auction> auctions) { this.auctions = auctions; }

    @Transactional("kay")
    long bid(@RequestId String request) {
        return auctions.of("left shoe").bid(3) + auctions.of("right shoe").bid(4);
    }
}
