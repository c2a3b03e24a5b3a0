package io.kay.cluster;

import java.util.List;

import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.placement.ShardKey;

/** Holds pieces of one item, and lies with the other bins of its depot. */
@ActorType
class Bin {

    record Code(String item, @ShardKey int depot) {}

    record Level(int pieces) {}

    private World world;
    @Key private Code code;
    private int pieces;

    public int add(int more) {
        if (pieces + more < 0) {
            throw new RefusedException(code + " has only " + pieces + " pieces");
        }
        pieces += more;
        world.emit(new Level(pieces));
        return pieces;
    }

    public void move(Code to, int moved) {
        world.of(Bin.class, to).add(moved);
        add(-moved);
    }

    public int pieces() { return pieces; }

    public List<Level> level() { return List.of(new Level(pieces)); }
}
