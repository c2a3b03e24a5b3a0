package io.kay.internal.door.outside;

import io.kay.Actor;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Remembers how it was switched. Its message has a byte that can be wrong. */
@ActorType(partitions = 4)
abstract class Lamp implements Actor<Lamp> {

    record Install() implements Spawning<Lamp> {}

    record Switch(boolean on) implements Message<Lamp> {}

    record History() implements Question<Lamp, String> {}

    protected abstract String history();

    protected abstract void history(String value);

    @Spawn
    void install(Install install) {}

    @Receive
    void change(Switch change) {
        history(history() + (change.on() ? '1' : '0'));
    }

    @Receive
    String tell(History question) {
        return history();
    }
}
