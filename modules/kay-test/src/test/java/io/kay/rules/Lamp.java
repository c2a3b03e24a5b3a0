package io.kay.rules;

import io.kay.Fate;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Key;

/** What the queries of a {@link RuleRun} read. Its first call creates it, and gives it a level above 0. */
@ActorType(partitions = 2)
public class Lamp {

    private World world;
    @Key private int number;
    private int level;
    private int steps;

    public void raise(int to) {
        level = Math.max(level, to);
    }

    @Essential
    public void flash(int to) {
        raise(to);
    }

    public void raiseBoth(int to, int other) {
        raise(to);
        world.of(Lamp.class, other).raise(to);
    }

    public void raiseAndSend(int to, int other) {
        if (level < to) { // a repetition could come after the other lamp's death
            level = to;
            world.send(Lamp.class, other, lamp -> lamp.raise(to));
        }
    }

    public Fate putOut() {
        return Fate.DIE;
    }

    public void step() {
        steps++;
    }

    public int level() {
        return level;
    }
}
