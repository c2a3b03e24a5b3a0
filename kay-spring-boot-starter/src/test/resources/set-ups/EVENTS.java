package auctions;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.events.*;
import org.springframework.boot.CommandLineRunner;
import org.springframework.stereotype.Component;

/** The first process is killed before its listener has returned, so the second must get the event. */
@Component
public record Use(ActorSystem system) implements CommandLineRunner {

    public record Ring(long bid) implements Spawning<Bell> {}
    public record Rung(long bid) {}

    @ActorType
    @Publishes(Rung.class)
    public abstract static class Bell implements Actor<Bell> {
        @Spawn void ring(Ring ring, World world) { world.publish(new Rung(ring.bid())); }
    }

    @Override
    public void run(String... args) {
        system.trySpawn(new Ring(Long.getLong("bid"))).join();
    }

    @KayListener("ear")
    void hear(Rung rung) throws InterruptedException {
        if (Long.getLong("bid") == 500) {
            Thread.currentThread().join();
        }
        System.out.println("heard " + rung);
    }
}
