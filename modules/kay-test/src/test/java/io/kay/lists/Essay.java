package io.kay.lists;

import io.kay.Fate;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.index.OrderedIndex;

@ActorType(partitions = 8)
public class Essay {

    @Key private int number;
    @OrderedIndex private int day;
    private boolean withdrawn;
    private String text = "";

    public void write(int on, int letters) {
        day = on;
        text = "x".repeat(letters);
    }

    public void withdraw() {
        withdrawn = true;
        text = "withdrawn";
    }

    public void spoil() {
        text = "half";
        throw new AssertionError("spoiled");
    }

    public Fate erase() {
        return Fate.DIE;
    }
}
