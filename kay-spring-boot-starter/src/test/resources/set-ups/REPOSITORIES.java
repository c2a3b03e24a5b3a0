package auctions;

import io.kay.repository.KayRepository;
import org.springframework.boot.CommandLineRunner;
import org.springframework.stereotype.Component;

@Component
record Use(Auctions auctions) implements CommandLineRunner {

    @Override
    public void run(String... args) {
        System.out.println("auctions at 500: " + auctions.countByHighest(500));
    }
}

interface Auctions extends KayRepository<Auction, String> {
    long countByHighest(long cents);
}
