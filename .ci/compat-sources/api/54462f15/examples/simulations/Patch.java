package simulations;

import io.kay.*;
import io.kay.annotation.*;

@ActorType
public class Patch {

    private World world;
    @Key private int cell;
    private int bare;               // the steps until the grass has grown again
    private Id<Sheep> winner = Id.none();
    private long highest;

    public void enter(Id<Sheep> sheep, long ticket) {
        if (winner.isNone() || ticket > highest) {
            winner = sheep;
            highest = ticket;
        }
    }

    public void feed() {
        if (bare > 0) {
            bare--;
        } else if (!winner.isNone()) {
            world.send(Sheep.class, winner, Sheep::eat);
            bare = 25;
        }
        winner = Id.none();
    }
}
