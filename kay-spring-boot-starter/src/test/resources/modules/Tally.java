package library;

import io.kay.*;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

@ActorType
public abstract class Tally implements Actor<Tally> {

    public record Start(int value) implements Spawning<Tally> {}
    public record Add(int amount) implements Message<Tally> {}
    public record Read() implements Question<Tally, Integer> {}

    protected abstract int value();
    protected abstract void value(int value);

    @Spawn void start(Start start) { value(start.value()); }
    @Receive void add(Add add) { value(value() + add.amount()); }
    @Receive int read(Read question) { return value(); }
}
