package auctions;

import io.kay.imports.Imports;
import java.io.ByteArrayInputStream;
import org.springframework.boot.CommandLineRunner;
import org.springframework.stereotype.Component;

@Component
record Use(Imports imports) implements CommandLineRunner {

    @Override
    public void run(String... args) {
        System.out.println(imports.into(Auction.class).from(new ByteArrayInputStream("item\nvase\nrug\n".getBytes())));
    }
}
