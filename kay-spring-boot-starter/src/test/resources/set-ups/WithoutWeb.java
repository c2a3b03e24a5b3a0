package auctions;

import io.kay.ActorSystem;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
public class AuctionApplication {

    public static void main(String[] args) throws InterruptedException {
        ActorSystem system = SpringApplication.run(AuctionApplication.class, args).getBean(ActorSystem.class);
        var bid = system.actors(Auction.class).ask("lamp", auction -> auction.bid(Long.getLong("bid")));
        System.out.println("answer: " + bid.handle((cents, refusal) -> refusal == null ? cents : refusal).join());
        Thread.currentThread().join(); // until the kill
    }
}
